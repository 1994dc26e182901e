/**
 * Sends a key's queued conditional writes: loaded values and transaction commits. Those that read the key first are
 * sent concurrently, and the store picks the winner. Commits that didn't read the key are also sent concurrently,
 * except for the last one, which waits so that its value is final.
 */
import { leading, NO_TAGS, Round } from './round.js'
import type { ConditionalRequest, Step } from './step.js'

export class ConditionalRound extends Round {
  run(): Promise<unknown> {
    const { key, first, queue, context } = this
    const ahead = context.deleteAhead(key)
    if (ahead !== undefined) return this.wait(ahead)
    const steps = queue.steps.length === 1 && context.invalidations.isEmpty ? [first] : this.#sideBySide()
    if (steps.length === 0) return this.awaitInvalidations()
    this.hasAskedStore = false
    return steps.length === 1 ? this.#send(first) : Promise.all(steps.map((step) => this.#send(step)))
  }

  /** Returns the queued conditional writes that can be sent concurrently. */
  #sideBySide(): Step[] {
    const { invalidations } = this.context
    const { hasRead } = this.first.request as ConditionalRequest
    const changes = this.queue.steps.filter(({ request, isEnded }) => request.kind !== 'read' && !isEnded)
    const steps = leading(changes, ({ request, isReady, position }, index) => {
      // Skip over queued `add` and `touch` calls. If they leave the value unchanged, they can't cause a conflict, and
      // stopping at each would keep splitting the batch. Don't skip them while an invalidation is pending, because it
      // could wait for them while a commit in this batch waits for it.
      if (request.kind === 'update') return hasRead && !request.needsValue && invalidations.isEmpty
      if (request.kind !== 'conditional' || !isReady || request.hasRead !== hasRead) return false
      const next = changes[index + 1]?.position ?? Number.POSITIVE_INFINITY
      return invalidations.allowsWrite(this.key, request.tags ?? NO_TAGS, position, next)
    }).filter(({ request }) => request.kind === 'conditional')
    return hasRead || steps.length < 2 ? steps : steps.slice(0, -1)
  }

  async #send(step: Step): Promise<void> {
    const call = this.entries.client.admission.extended(step.call)
    step.sentUntil = call.deadline
    try {
      this.queue.end(step, { result: await (step.request as ConditionalRequest).send(call, step.calledAt) })
    } catch (error) {
      await this.failAll([step], call, error)
    }
  }
}
