/** Suggests a memoized call's key, because users expect `getUser(7)` to be stored as `user:7`, but it's `user:(7)`. */
import { CacheError } from '@mtaio/exceptions'
import { Entries } from '../../shared-cache/entries.js'
import { reportOn } from '../../shared-cache/explain/explain.js'
import { shellWord } from '../shell.js'
import type { OpenStore } from '../store/open-store.js'

/** Returns the key that `memoize` uses if the text after the last colon lists arguments other than a single string. */
export function memoizedKeyOf(key: string): string | undefined {
  const start = key.lastIndexOf(':') + 1
  return start === 0 || key.endsWith(')') ? undefined : `${key.slice(0, start)}(${key.slice(start)})`
}

/** Returns a hint if the memoized form of the key has an entry in this namespace. */
export async function memoizedKeyHint(
  { client }: OpenStore,
  names: readonly string[],
  key: string,
): Promise<string | undefined> {
  const memoized = memoizedKeyOf(key)
  if (memoized === undefined) return undefined
  try {
    const options = { withValue: false, withReplicas: false }
    const { state } = await reportOn(new Entries(client, names), memoized, options, client.optionalCall({}, 1))
    if (state !== 'live' && state !== 'stale') return undefined
    return `did you mean ${shellWord(memoized)}? Memoized functions put non-string arguments in parentheses`
  } catch (error) {
    // The other key may be too long, or on a server that's down. That must not fail the command.
    if (error instanceof CacheError) return undefined
    throw error
  }
}
