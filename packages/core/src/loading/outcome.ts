/** How the wait for a load ends. */
import type { MaybePromise } from '../maybe-promise.js'

/** What a load gives its callers: a value or a failure, and what the loads around them have to know of it. */
export type Answer<T> = ({ readonly value: T } | { readonly error: unknown }) & {
  readonly tags?: readonly string[] | undefined
  readonly isStale?: boolean | undefined
}

/** One object for all callers that have to load again. The first of them reads the key again for all. */
export interface LoadAgain<Found> {
  found: MaybePromise<Found> | undefined
}

/** An answer, the need to load again, or a function that finds out which of both applies to a caller that has found `found`. */
export type LoadOutcome<T, Found> =
  | Answer<T>
  | LoadAgain<Found>
  | ((found: Found) => MaybePromise<LoadOutcome<T, Found>>)
