/**
 * A round of fills and commits. Those that have read the key go side by side, and the store lets one of them win. So do commits that
 * have not read the key, except for the last one, whose value has to stay.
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

  /** Returns the steps that may be with the store at the same time. */
  #sideBySide(): Step[] {
    const { invalidations } = this.context
    const { hasRead } = this.first.request as ConditionalRequest
    const changes = this.queue.steps.filter(({ request, isEnded }) => request.kind !== 'read' && !isEnded)
    const steps = leading(changes, ({ request, isReady, position }, index) => {
      // An `add` or `touch` that leaves the value as it is refuses no write, so such calls would split the round again and again.
      // They are passed, unless an invalidation is open: it could wait for them while a commit of this round waits for it.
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
