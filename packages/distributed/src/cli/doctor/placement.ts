/**
 * Checks that the server puts an entry in the same hash slot as its invalidation markers, because a single script has
 * to update them together.
 */
import type { CacheError } from '@mtaio/exceptions'
import { KeySpace } from '../../redis/format/keys.js'
import { type CheckResult, note, ok, problem } from './finding.js'
import type { Attempt } from './permissions.js'

export interface Placement {
  /** The keys in `SAMPLES` that the server rejected with CROSSSLOT. */
  readonly apart: readonly string[]
  /** The first CROSSSLOT error or, if there was none, any error that prevented the check. */
  readonly error: CacheError | undefined
}

/**
 * Test keys that cover braces, which hashing policies treat differently. The second has the form that `withCache`
 * generates.
 */
const SAMPLES = ['user:7', '({}{"id":7})', 'query{user{id}}', '{cart}:7']

/**
 * Runs a no-op script with the keys that writing each sample would use, to see whether the server accepts them
 * together.
 *
 * @param slotOf - Returns a key's expected hash slot. Pass `undefined` if the server isn't expected to use slots.
 */
export async function findPlacement(
  attempt: Attempt,
  root: string,
  slotOf: ((key: string) => number) | undefined,
): Promise<Placement> {
  const space = new KeySpace(root)
  const errors = await Promise.all(
    SAMPLES.map((name) => {
      const key = space.keyOf(name)
      const [marker] = slotOf === undefined ? space.markers : space.markersIn(slotOf(key))
      return attempt(['EVAL', 'return 1', '2', marker!, key])
    }),
  )
  const isApart = (error: CacheError | undefined): boolean => error?.code === 'CROSSSLOT'
  return {
    apart: SAMPLES.filter((_, i) => isApart(errors[i])),
    error: errors.find(isApart) ?? errors.find((error) => error !== undefined),
  }
}

export function judgePlacement({ apart, error }: Placement): CheckResult {
  if (error === undefined) return ok('the server places keys as the cache expects')
  if (apart.length === 0) {
    return note(`key placement could not be checked: ${error.message}`, 'fix the other findings first')
  }
  const which =
    apart.length === SAMPLES.length ? 'all writes fail' : `writes of keys such as ${apart.join(' and ')} fail`
  return problem(
    `${which}: ${error.message}`,
    'remove any braces from the namespace option, or create a new database for the cache',
  )
}
