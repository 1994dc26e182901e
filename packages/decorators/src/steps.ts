/** Changes to the cache after a write to the source. Each change that is skipped would leave an old result behind. */

/**
 * Begins all steps at once, so that in an outage each is queued and none waits for the timeout of another.
 *
 * @throws the error of the first step that has failed, once all steps are over
 */
export async function takeAllSteps(steps: readonly (() => unknown)[]): Promise<void> {
  const outcomes = await Promise.allSettled(steps.map(async (step) => step()))
  const failure = outcomes.find((outcome) => outcome.status === 'rejected')
  if (failure !== undefined) throw failure.reason
}
