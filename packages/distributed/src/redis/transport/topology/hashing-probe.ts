/**
 * Detects a server's hashing policy, which decides what part of a key determines its hash slot. For each policy in
 * turn, we send a no-op script whose keys share a slot under that policy but not under any later one.
 */
import type { HashingPolicy } from '../../format/slot.js'

/**
 * The known hashing policies, which differ in which `{…}` part of a key determines its slot. Each has a function that
 * generates distinct test key suffixes that share a slot under that policy.
 */
const SHARING_A_SLOT: readonly (readonly [HashingPolicy, (number: number) => string])[] = [
  ['redis', (number) => `{a}{${number}}`],
  ['last-braces', (number) => `{${number}}{a}`],
  ['outer-braces', (number) => `${number}{a}{b}`],
]

/**
 * Returns the server's hashing policy. An unrecognized policy is reported as `'redis'`, and writes to that server fail
 * with a `CROSSSLOT` error that explains the fix.
 *
 * @param crossesSlots - Sends the test script and resolves to whether the server returned `CROSSSLOT`.
 */
export async function findHashingPolicy(
  crossesSlots: (endOfKey: (number: number) => string) => Promise<boolean>,
): Promise<HashingPolicy> {
  for (const [policy, endOfKey] of SHARING_A_SLOT) if (!(await crossesSlots(endOfKey))) return policy
  return 'redis'
}
