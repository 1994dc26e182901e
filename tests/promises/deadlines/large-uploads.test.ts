/** A large write needs time for its upload, because a retry would only queue behind it. */
import type { Cache } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from '#kit/simulated/bystanders.js'
import { onLimitedLink } from '#kit/simulated/limited-link.js'

const TEN_MEGABITS = 10_000_000 / 8

const WRITES: Record<string, (cache: Cache, value: string) => Promise<unknown>> = {
  set: (cache, value) => cache.set('key', value),
  add: async (cache, value) => expect(await cache.add('key', value)).toBe(true),
  'a commit': (cache, value) => cache.transaction((txn) => txn.set('key', value)),
}

describe.each(Object.entries(WRITES))('%s', (_, write) => {
  it('sends 900 kB only once at 10 Mbit/s', () =>
    onLimitedLink(async (link) => {
      const cache = link.client()
      const value = 'x'.repeat(900_000)
      // The server now has the script, and the client knows that it can't rename large records.
      await cache.set('earlier', value)
      link.uploadBytesPerSecond = TEN_MEGABITS
      link.uploadedBytes = 0
      await write(cache, value)
      expect(Math.round(link.uploadedBytes / value.length)).toBe(1)
      expect((await link.client().get('key')) === value).toBe(true)
    }))
})

it('an add of 600 kB has time for a second attempt if its connection dies after the read', () =>
  onLimitedLink(async (link) => {
    const cache = link.client()
    const value = 'x'.repeat(600_000)
    await storeBystanders(cache as Cache<string>)
    link.roundTrip = 20
    const adding = cache.add('key', value)
    await link.testbed.sleep(10)
    link.forgetConnections()
    expect(await adding).toBe(true)
    const other = link.client()
    expect((await other.get('key')) === value).toBe(true)
    expect(await countBystanders(other as Cache<string>)).toEqual(ALL_BYSTANDERS)
  }))
