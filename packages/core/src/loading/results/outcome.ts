/** The possible outcomes for a caller that's waiting for a load. */
import type { MaybePromise } from '../../async/maybe-promise.js'

/**
 * The value or error that a load gives its callers. If the caller is another loader, it uses `tags` for tag
 * inheritance, and `isStale` to avoid caching a result built from stale data.
 */
export type Answer<T> = ({ readonly value: T } | { readonly error: unknown }) & {
  readonly tags?: readonly string[] | undefined
  readonly isStale?: boolean | undefined
  readonly exclusive?: Exclusive<T> | undefined
}

export type Failure<T> = Answer<T> & { readonly error: unknown }

/** Marks an answer that callers must not share: a value in a cache whose hits are copies, or a reply to one visitor. */
export interface Exclusive<T> {
  /** The only `LoadRequest` that may receive the original. */
  readonly requester: object | undefined
  /** Copies a value for another caller. Without it, as for a reply or stream, those callers load alone. */
  readonly copy?: (() => MaybePromise<T>) | undefined
}

/**
 * Tells callers that joined an already invalidated load to load again. They share this object, so that only the first
 * one rereads the key.
 */
export interface LoadAgain<Found> {
  found: MaybePromise<Found> | undefined
}

/**
 * What a caller receives instead of a value if the load that it shared may be outdated. `LoadAgain` tells it to reload.
 * A function means that the store must be asked first, and takes the caller's original lookup result.
 */
export type NoAnswerYet<T, Found> = LoadAgain<Found> | ((found: Found) => MaybePromise<LoadOutcome<T, Found>>)

export type LoadOutcome<T, Found> = Answer<T> | NoAnswerYet<T, Found>

export function isAnswer<T, Found>(outcome: LoadOutcome<T, Found>): outcome is Answer<T> {
  return typeof outcome !== 'function' && !('found' in outcome)
}
