/** If an entry expires during a call, the call must see it as either live or expired. */
import * as fc from 'fast-check'
import { it } from 'vitest'
import type { Cache, Clock, GetOrSetOptions } from '../../../../packages/core/src/index.js'
import { TTLCache } from '../../../../packages/core/src/local/ttl-cache.js'
import { answerOf, anyCall, KEYS } from '../../../../packages/core/test-support/cache-calls.js'
import { expectBeforeOrAfter } from '../../../../packages/core/test-support/moving-clock.js'

/** When an entry, or its stale window, ends, in ms. */
const DEADLINE = 2000
const ENTRIES: readonly GetOrSetOptions[] = [
  { ttl: 2 },
  { ttl: 2, staleIfError: 60, tags: ['t'] },
  { ttl: 1, staleIfError: 1 },
  { ttl: 60, sliding: 2, fingerprint: 'one' },
]

class WithHooks extends TTLCache {
  protected override async preSet(): Promise<void> {}
}

interface Call {
  readonly name: keyof Cache
  readonly args: readonly unknown[]
}

async function expectAtomic(Type: typeof TTLCache, { name, args }: Call): Promise<void> {
  // Only one key expires, because a call on several keys may read each at a different time.
  const key = KEYS.find((each) => JSON.stringify(args).includes(each)) ?? KEYS[0]!
  for (const entry of ENTRIES) {
    const prepare = async (clock: Clock) => {
      const cache: Cache = new Type({ clock })
      await cache.getOrSet(key, () => 50, entry)
      const look = async () => ({
        before: entry,
        stale: await answerOf(cache, 'getOrSet', [key, 'fail', { staleIfError: 600 }], 0),
        entry: await answerOf(cache, 'getEntry', [key], 0),
      })
      return { call: () => answerOf(cache, name, args, 7), look }
    }
    // A transaction may also fail because an entry that it read has expired.
    await expectBeforeOrAfter(DEADLINE, prepare, (seen) => seen.includes('CONFLICT'))
  }
}

it('every call acts as if it ran wholly before or wholly after a deadline', () =>
  fc.assert(fc.property(fc.constantFrom(TTLCache, WithHooks), anyCall, expectAtomic), { numRuns: 1200 }))

// The few random cases of a quick run rarely include these calls, which use an entry after they've found it.
it.each<Call>([
  { name: 'ttl', args: [KEYS[0]] },
  { name: 'increment', args: [KEYS[0], 1, { ttl: 5, entry: true }] },
  { name: 'transaction', args: [[['get', KEYS[0]]]] },
  { name: 'transaction', args: [[['touch', KEYS[0], 5]]] },
])('$name with $args acts as if it ran wholly before or wholly after a deadline', (call) =>
  expectAtomic(TTLCache, call),
)
