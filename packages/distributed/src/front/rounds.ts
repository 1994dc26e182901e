/**
 * Combines the calls of one kind that wait for the same key. While one round is with the store, the next calls gather and then
 * share one turn. So 300 changes of a key at once cost two rounds, and not 300 round trips.
 */
import { withTimeout } from '@mtaio/core/engine'
import { CacheTimeoutError } from '@mtaio/exceptions'
import type { StoreCall } from '../store/cache-store.js'
import type { Entries } from './entries.js'
import type { ChangeTurn, Footprint } from './order/key-order.js'

/** One call in a round. */
export interface Step extends Footprint {
  /** An asynchronous check of the call's value. The call has its place in the order meanwhile, and drops out if this rejects. */
  readonly validation?: Promise<unknown> | undefined
  /** Returns true if the old value must go even though the call has failed with this error. */
  readonly removesOn?: ((error: unknown) => boolean) | undefined
}

/** The results of a round's steps, in their order. */
export type StepResults = readonly PromiseSettledResult<unknown>[]

interface Round<S> {
  readonly steps: S[]
  readonly call: StoreCall
  readonly turn: ChangeTurn
  readonly results: Promise<StepResults>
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

  #join(key: string, step: S, call: StoreCall): Round<S> | undefined {
    const round = this.#gathering.size === 0 ? undefined : this.#gathering.get(key)
    if (round === undefined) return undefined
    const { timeout, consistency, deadline } = round.call
    const isAlike = timeout === call.timeout && consistency === call.consistency
    if (!isAlike || call.deadline - deadline > timeout * MAX_LOST_FRACTION) return undefined
    if (!this.entries.join(round.turn, step)) return undefined
    round.steps.push(step)
    return round
  }

  #open(key: string, first: S, call: StoreCall): Round<S> {
    const steps = [first]
    let isGathering = true
    const close = (): void => {
      isGathering = false
      if (this.#gathering.size !== 0 && this.#gathering.get(key)?.steps === steps) this.#gathering.delete(key)
    }
    const begin = (): Promise<StepResults> => {
      close()
      return steps.some(isValidating) ? this.#applyValid(key, steps, call) : this.apply(key, steps, call)
    }
    const turn = this.entries.reserve([key], first)
    const results = this.entries.run(turn, call, begin, (error) => {
      close()
      return steps.some((step) => step.removesOn?.(error)) ? turn.keys : []
    })
    const round = { steps, call, turn, results }
    if (isGathering) this.#gathering.set(key, round)
    return round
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

function isValidating({ validation }: Step): boolean {
  return validation !== undefined
}

export function fulfilled(value: unknown): PromiseSettledResult<unknown> {
  return { status: 'fulfilled', value }
}
