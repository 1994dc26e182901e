/** Calls for many keys, each of which may fail by itself. */
import { type MaybePromise, quoted } from '@mtaio/core/engine'
import { CacheBatchError } from '@mtaio/exceptions'

/**
 * Runs a call for many keys at once.
 *
 * @throws CacheBatchError naming the keys that failed and those that did not; if there was only one key, that key's error
 */
export async function inBatch<R>(
  operation: string,
  keys: readonly string[],
  run: (key: string) => MaybePromise<R>,
): Promise<Map<string, R>> {
  const results = new Map<string, R>()
  const failed = new Map<string, unknown>()
  const outcomes = await Promise.allSettled(keys.map(run))
  for (const [i, outcome] of outcomes.entries()) {
    if (outcome.status === 'fulfilled') results.set(keys[i]!, outcome.value)
    else failed.set(keys[i]!, outcome.reason)
  }
  if (failed.size === 0) return results
  const [key, cause] = failed.entries().next().value!
  if (keys.length === 1) throw cause
  const text = `${operation}: ${failed.size} of ${keys.length} keys failed, the first was ${quoted(key)}: ${(cause as Error)?.message}`
  throw new CacheBatchError(text, { succeeded: [...results.keys()], failed, cause })
}
