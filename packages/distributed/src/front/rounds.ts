/**
 * Combines the calls of one kind that wait for the same key. While one round is with the store, the next calls gather and then
 * share one turn. So 300 changes of a key at once cost two rounds, and not 300 round trips.
 *
 * Kinds do not mix: a store may send a `set` again after a lost answer, which must not repeat an `add` or an `increment`.
 */
import { withTimeout } from '@mtaio/core/engine'
import { CacheTimeoutError } from '@mtaio/exceptions'
import type { StoreCall } from '../store/cache-store.js'
import { type ChangeKind, outdatesOldValue } from './clean-up.js'
import type { Entries } from './entries.js'
import type { ChangeTurn, Footprint } from './order/key-order.js'

/** One call in a round. */
export interface Step extends Footprint {
  /** An asynchronous check of the call's value. The call has its place in the order meanwhile, and drops out if this rejects. */
  readonly validation?: Promise<unknown> | undefined
  /** Decides whether the old value is deleted if the call fails. @defaultValue `'original'` */
  readonly kind?: ChangeKind | undefined
}

/** The results of a round's steps, in their order. */
export type StepResults = readonly PromiseSettledResult<unknown>[]

interface Round<S> {
  readonly steps: S[]
  readonly call: StoreCall
  readonly turn: ChangeTurn
  readonly results: Promise<StepResults>
  readonly chain: Chain<S>
}

/** How a round is linked to the other rounds that wait for its key. */
interface Chain<S> {
  /** The round whose turn comes right after this one's. */
  next: Round<S> | undefined
  /** Set once an earlier round has taken this one's steps along. */
  earlyResults: (() => Promise<StepResults>) | undefined
}

/** A round ends with the deadline of its first call. A later call joins only if that costs it at most this fraction of its timeout. */
const MAX_LOST_FRACTION = 1 / 4

export class Rounds<S extends Step> {
  /** The round of each key that has not begun. */
  readonly #gathering = new Map<string, Round<S>>()

  /** @param apply - applies steps to a key in their order. If it rejects, all steps fail */
  constructor(
    private readonly entries: Pick<Entries<unknown>, 'client' | 'reserve' | 'join' | 'run'>,
    private readonly apply: (key: string, steps: readonly S[], call: StoreCall) => Promise<StepResults>,
  ) {}

  /** Calls `onResult` with the step's result when its round has ended. */
  run<V, R>(key: string, step: S, call: StoreCall, onResult: (value: V) => R): Promise<R> {
    // The validation may fail before the round looks at it.
    step.validation?.catch(() => undefined)
    const round = this.#join(key, step, call) ?? this.#open(key, step, call)
    const index = round.steps.length - 1
    return round.results.then((results) => {
      const result = results[index]!
      if (result.status === 'rejected') throw result.reason
      return onResult(result.value as V)
    })
  }

  #gatheringAt(key: string): Round<S> | undefined {
    return this.#gathering.size === 0 ? undefined : this.#gathering.get(key)
  }

  #join(key: string, step: S, call: StoreCall): Round<S> | undefined {
    const round = this.#gatheringAt(key)
    if (round === undefined || !hasLimitsFor(round, call) || !this.entries.join(round.turn, step)) return undefined
    round.steps.push(step)
    return round
  }

  #open(key: string, first: S, call: StoreCall): Round<S> {
    const steps = [first]
    const chain: Chain<S> = { next: undefined, earlyResults: undefined }
    let isGathering = true
    const close = (): void => {
      isGathering = false
      if (this.#gatheringAt(key)?.steps === steps) this.#gathering.delete(key)
    }
    const begin = (): Promise<StepResults> => {
      close()
      if (chain.earlyResults !== undefined) return chain.earlyResults()
      return chain.next === undefined ? this.#apply(key, steps, call) : this.#applyWithVoidWrites(key, round)
    }
    const turn = this.entries.reserve([key], first)
    const results = this.entries.run(turn, call, begin, (error) => {
      close()
      return steps.some(({ kind = 'original' }) => outdatesOldValue(kind, call, error)) ? turn.keys : []
    })
    const round = { steps, call, turn, results, chain }
    if (!isGathering) return round
    const previous = this.#gatheringAt(key)
    // Any other turn of the key in between, such as a read's, would have added to the depth.
    if (previous?.turn.depth === turn.depth - 1) previous.chain.next = round
    this.#gathering.set(key, round)
    return round
  }

  /** Takes along the rounds that come next and that an invalidation has made void. They would otherwise take a round trip each. */
  #applyWithVoidWrites(key: string, first: Round<S>): Promise<StepResults> {
    const steps = [...first.steps]
    for (let round = first.chain.next; round !== undefined && canGoWith(first, round); round = round.chain.next) {
      const start = steps.length
      for (const step of round.steps) steps.push(step)
      const end = steps.length
      round.chain.earlyResults = async () => (await results).slice(start, end)
    }
    const results = this.#apply(key, steps, first.call)
    return results
  }

  #apply(key: string, steps: readonly S[], call: StoreCall): Promise<StepResults> {
    return steps.some(isValidating) ? this.#applyValid(key, steps, call) : this.apply(key, steps, call)
  }

  async #applyValid(key: string, steps: readonly S[], call: StoreCall): Promise<StepResults> {
    const { client } = this.entries
    const late = (): Error => new CacheTimeoutError(`the schema has not checked the value of '${key}' in time`, { key })
    const validated = Promise.allSettled(steps.map(({ validation }) => validation))
    const checks = await withTimeout(client.store.clock, validated, call.timeout, late)
    const valid = steps.filter((_, index) => checks[index]?.status === 'fulfilled')
    const results = valid.length === 0 ? [] : await this.apply(key, valid, call)
    let next = 0
    return checks.map((check) => (check.status === 'rejected' ? check : results[next++]!))
  }
}

function hasLimitsFor({ call: first }: Round<Step>, { timeout, consistency, deadline }: StoreCall): boolean {
  const isAlike = timeout === first.timeout && consistency === first.consistency
  return isAlike && deadline - first.deadline <= timeout * MAX_LOST_FRACTION
}

function canGoWith(first: Round<Step>, { turn, steps, call }: Round<Step>): boolean {
  return turn.isVoid && hasLimitsFor(first, call) && !steps.some(isValidating)
}

function isValidating({ validation }: Step): boolean {
  return validation !== undefined
}

export function fulfilled(value: unknown): PromiseSettledResult<unknown> {
  return { status: 'fulfilled', value }
}
