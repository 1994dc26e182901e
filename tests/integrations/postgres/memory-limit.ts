import type { Cache } from '@mtaio/core'
import { expect } from 'vitest'

/** Writes 100 MB to a recipe's in-memory cache, and checks that it keeps at most the 64 MB that the recipes allow. */
export async function expectMemoryLimit(cache: Cache): Promise<void> {
  const megabyte = 'x'.repeat(2 ** 20)
  const keys = Array.from({ length: 100 }, (_, n) => `large:${n}`)
  for (const key of keys) await cache.set(key, megabyte)
  const kept = await Promise.all(keys.map((key) => cache.has(key)))
  expect(kept.filter(Boolean).length).toBeLessThanOrEqual(64)
}
