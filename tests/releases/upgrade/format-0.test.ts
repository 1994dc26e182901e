/** Tests how `migrate` converts the format of release 0.1. */
import { type MigrationProgress, migrate } from '@mtaio/distributed'
import { describe, expect, it, vi } from 'vitest'
import { makeVersion } from '../../../packages/distributed/src/redis/format/version.js'
import {
  COMPRESSIBLE,
  payloadsOfFormat,
  sampleValues,
} from '../../../packages/distributed/test-support/sample-values.js'
import { contentOf, KEY } from './old-data.js'
import { STALE_WINDOW } from './simulated/format-0-client.js'
import { HOUR, MINUTE, oldKeysOn, storeOn, ttlOn } from './simulated/servers.js'
import {
  CLUSTER,
  type CurrentClient,
  NEEDS_MIGRATION,
  ONE_SERVER,
  REPLICAS,
  simulate,
  staleValueOf,
  TAGGED,
  type Upgrade,
} from './simulated/upgrade.js'

const PAYLOADS = payloadsOfFormat(0)
const JSON_TEXT = Buffer.from('{"a":1}')
const JSON_PAYLOAD = { codec: 3, compressed: false, payload: JSON_TEXT }

/** Runs `check` with a client that has refused the cache until its migration. */
async function afterMigration(
  { newClient, nodes }: Upgrade,
  check: (cache: CurrentClient) => Promise<void>,
  settings = {},
) {
  const cache = newClient(settings)
  await expect(cache.get('absent')).rejects.toMatchObject(NEEDS_MIGRATION)
  await migrate(newClient(settings))
  expect(nodes.flatMap(oldKeysOn)).toEqual([])
  await check(cache)
}

describe.each([REPLICAS, CLUSTER])('format 0 on $name', (topology) => {
  it('clear applies to earlier entries in its namespace and nested ones', () =>
    simulate(topology, async (upgrade) => {
      const { oldest } = upgrade
      const cleared = oldest.namespace('n')
      for (const client of [oldest, cleared, cleared.namespace('inner')]) client.set('before', 1)
      cleared.clear()
      cleared.set('after', 2)
      await afterMigration(upgrade, async (cache) => {
        const spaces = [cache, cache.namespace('n'), cache.namespace('n').namespace('inner')]
        expect(await Promise.all(spaces.map(contentOf))).toEqual([{ before: 1 }, { after: 2 }, {}])
      })
    }))

  it('deleteByPrefix applies only to earlier matching entries in its own namespace', () =>
    simulate(topology, async (upgrade) => {
      const { oldest } = upgrade
      for (const key of ['a:1', 'b:1', 'c:1']) oldest.set(key, 1)
      oldest.namespace('n').set('a:1', 1)
      oldest.deleteByPrefix('a:')
      oldest.set('a:2', 2)
      oldest.deleteByPrefix('b:')
      await afterMigration(upgrade, async (cache) => {
        expect(await cache.get('c:1')).toBe(1)
        expect(await contentOf(cache)).toEqual({ 'a:2': 2, 'c:1': 1 })
        expect(await contentOf(cache.namespace('n'))).toEqual({ 'a:1': 1 })
      })
    }))

  it('deleteByTag removes entries, and expireByTag leaves their stale values', () =>
    simulate(topology, async (upgrade) => {
      const { oldest, sleep } = upgrade
      for (const key of ['deleted', 'expired', 'kept']) oldest.set(key, 1, { tags: [key], hasStaleWindow: true })
      oldest.deleteByTag('deleted')
      oldest.expireByTag('expired')
      await sleep(1000)
      await afterMigration(upgrade, async (cache) => {
        expect(await contentOf(cache)).toEqual({ kept: 1 })
        expect([await staleValueOf(cache, 'deleted'), await staleValueOf(cache, 'expired')]).toEqual([undefined, 1])
      })
    }))

  it("invalidations don't apply to later writes, although they're dated a minute ahead", () =>
    simulate(topology, async (upgrade) => {
      const { old, oldest, newClient } = upgrade
      oldest.set('p:deleted', 1)
      oldest.deleteByTag('tag')
      oldest.deleteByPrefix('p:')
      // Release 0.2 gave loaded values a version without a time.
      old.set('p:loaded by 0.2', 1, { ...TAGGED, version: makeVersion(0, 0, 1) })
      const writer = newClient()
      await migrate(writer)
      await writer.set('p:set', 2)
      await writer.getOrSet('p:loaded', () => 3, TAGGED)
      await writer.set('buffer', JSON_TEXT)
      expect(await contentOf(newClient())).toEqual({
        'p:loaded by 0.2': 1,
        'p:set': 2,
        'p:loaded': 3,
        buffer: JSON_TEXT,
      })
    }))

  it('increment continues a counter, unless it was cleared or deleted by prefix', () =>
    simulate(topology, async ({ oldest, newClient }) => {
      for (const key of ['kept', 'p:deleted']) oldest.set(key, 5)
      oldest.namespace('n').set('cleared', 5)
      oldest.namespace('n').clear()
      oldest.deleteByPrefix('p:')
      await expect(newClient().increment('kept')).rejects.toMatchObject(NEEDS_MIGRATION)
      await migrate(newClient())
      expect(await newClient().increment('kept')).toBe(6)
      expect(await newClient().increment('p:deleted')).toBe(1)
      expect(await newClient().namespace('n').increment('cleared')).toBe(1)
    }))
})

describe('format 0 invalidations', () => {
  it.each(['lost', 'corrupt', 'outdated'])('delete the whole namespace if its list of prefixes is %s', (damage) =>
    simulate(ONE_SERVER, async (upgrade) => {
      const { node, nodes, oldest, evict } = upgrade
      for (const key of ['b:1', 'c:1']) oldest.set(key, 1)
      oldest.deleteByPrefix('a:')
      const outdated = node.engine.peek('!prefixes:mtaio')!
      oldest.deleteByPrefix('b:')
      oldest.set('later', 2)
      evict('!prefixes:mtaio', '!newest:mtaio')
      if (damage !== 'lost') storeOn(nodes, '!prefixes:mtaio', damage === 'corrupt' ? 'garbage' : outdated)
      await afterMigration(upgrade, async (cache) => expect(await contentOf(cache)).toEqual({ later: 2 }))
    }),
  )

  it('are found and removed by migrate even if `!newest` was evicted, unlike those of other caches', () =>
    simulate(ONE_SERVER, async ({ node, nodes, oldest, newClient, evict }) => {
      oldest.set('key', 1, TAGGED)
      oldest.deleteByTag('tag')
      evict('!newest:mtaio')
      const foreign = ['!cleared:mtaio2', '!other:mtaio', '!tag:other:mtaio']
      for (const key of foreign) storeOn(nodes, key, 'kept')
      const onProgress = vi.fn()
      expect(await migrate(newClient(), { onProgress })).toEqual({ converted: 0, removed: 1, discarded: 0, cleaned: 1 })
      expect(onProgress.mock.lastCall).toMatchObject([{ phase: 'cleaning', cleaned: 1 }])
      expect(
        node.engine
          .keys()
          .filter((key) => key.startsWith('!'))
          .sort(),
      ).toEqual(foreign)
    }))
})

describe('format 0 values', () => {
  it.each([
    { name: 'plain', secret: undefined, settings: {} },
    { name: 'encrypted', secret: KEY, settings: { encryption: [Buffer.alloc(32, 8), KEY] } },
  ])("of every type are readable if they're $name, and compressed ones stay compressed", ({ secret, settings }) =>
    simulate(ONE_SERVER, async (upgrade) => {
      const { node, oldest } = upgrade
      const values = { ...sampleValues(), 'deflate msgpack': COMPRESSIBLE, 'brotli json': COMPRESSIBLE }
      for (const name of Object.keys(values)) oldest.set(name, PAYLOADS[name], { secret })
      await afterMigration(upgrade, async (cache) => expect(await contentOf(cache)).toEqual(values), settings)
      expect(node.engine.peek('mtaio:brotli json')!.length).toBeLessThan(500)
    }),
  )

  it('keep their stale window, even if they could also be in format 1', () =>
    simulate(ONE_SERVER, async ({ node, oldest, newClient }) => {
      oldest.set('either format', 1, { hasStaleWindow: true })
      oldest.set('format 0', PAYLOADS.map, { hasStaleWindow: true })
      await migrate(newClient())
      const minutes = (HOUR + STALE_WINDOW.ms) / MINUTE
      for (const key of ['mtaio:either format', 'mtaio:format 0']) expect(ttlOn(node, key, MINUTE)).toBe(minutes)
    }))

  it('from a codec with its own ID block migrate until it gets that ID', () =>
    simulate(ONE_SERVER, async ({ oldest, newClient }) => {
      const codec = {
        encode: (value: unknown) => Buffer.from(JSON.stringify(value)),
        decode: (bytes: Uint8Array) => JSON.parse(Buffer.from(bytes).toString()),
      }
      oldest.set('own', PAYLOADS.custom)
      oldest.set('default', PAYLOADS['deflate custom'])
      const cache = newClient({ codec })
      await expect(migrate(cache)).rejects.toThrow('`codecId`')
      await migrate(cache, { codecId: 9 })
      expect(await contentOf(cache)).toEqual({ own: { a: 1 }, default: COMPRESSIBLE })
    }))

  it("that are circular block migrate until they're discarded", () =>
    simulate(ONE_SERVER, async ({ oldest, newClient }) => {
      oldest.set('cycle', PAYLOADS.cycles)
      const cache = newClient()
      await expect(migrate(cache)).rejects.toThrow('those that contain themselves')
      expect(await migrate(cache, { discard: true })).toMatchObject({ discarded: 1 })
    }))
})

describe('a value that could be JSON from 0.1 or a Buffer from 0.2', () => {
  it.each<[string, (upgrade: Upgrade) => void, unknown]>([
    ['JSON, given an invalidation by 0.1', ({ oldest }) => oldest.deleteByTag('tag'), { a: 1 }],
    ['JSON, given another value from 0.1', ({ oldest }) => oldest.set('map', PAYLOADS.map), { a: 1 }],
    ['JSON, given a stale window from 0.1', ({ oldest }) => oldest.set('n', 1, { hasStaleWindow: true }), { a: 1 }],
    ['a Buffer, given an invalidation by 0.2', ({ old }) => old.deleteByTag('tag'), JSON_TEXT],
    ['a Buffer, given another value from 0.2', ({ old }) => old.set('bytes', Buffer.of(0)), JSON_TEXT],
    ['a Buffer, given a recent 0.2 client', ({ old }) => old.announce(), JSON_TEXT],
  ])('is migrated as %s, even with discard', (_, leaveEvidence, expected) =>
    simulate(ONE_SERVER, async (upgrade) => {
      const { oldest, newClient, sleep } = upgrade
      oldest.set('key', JSON_PAYLOAD)
      leaveEvidence(upgrade)
      await sleep(2 * MINUTE)
      await migrate(newClient(), { discard: true })
      expect(await newClient().get('key')).toEqual(expected)
    }),
  )

  it('is migrated as JSON by a cache with the JSON codec', () =>
    simulate(ONE_SERVER, async ({ oldest, newClient }) => {
      oldest.set('key', JSON_PAYLOAD)
      const cache = newClient({ codec: 'json' })
      await migrate(cache)
      expect(await cache.get('key')).toEqual({ a: 1 })
    }))

  it('is migrated as JSON by a second run, after the first has converted the only evidence', () =>
    simulate(ONE_SERVER, async ({ oldest, newClient }) => {
      oldest.set('key', JSON_PAYLOAD)
      oldest.set('map', PAYLOADS.map)
      const stop = new AbortController()
      const onProgress = ({ converted }: MigrationProgress) => converted > 0 && stop.abort(new Error('enough'))
      await expect(migrate(newClient(), { onProgress, signal: stop.signal })).rejects.toThrow('enough')
      await migrate(newClient())
      expect(await newClient().get('key')).toEqual({ a: 1 })
    }))

  it.each([
    { evidence: 'neither release', ambiguous: 'json', expected: { a: 1 } } as const,
    { evidence: 'both releases', ambiguous: 'buffer', expected: JSON_TEXT } as const,
  ])("needs the ambiguous option if there's evidence of $evidence", ({ evidence, ambiguous, expected }) =>
    simulate(ONE_SERVER, async ({ old, oldest, newClient, minutesLater }) => {
      oldest.set('key', JSON_PAYLOAD)
      if (evidence === 'both releases') for (const client of [old, oldest]) client.deleteByTag('tag')
      await minutesLater()
      await expect(migrate(newClient())).rejects.toThrow('say which with `ambiguous`')
      await migrate(newClient(), { ambiguous })
      expect(await newClient().get('key')).toEqual(expected)
    }),
  )
})

it('a format 0 value with an unknown encryption key makes migrate reject, and is kept', () =>
  simulate(ONE_SERVER, async ({ oldest, newClient }) => {
    oldest.set('key', 1, { secret: KEY })
    const cache = newClient({ encryption: Buffer.alloc(32, 8) })
    await expect(migrate(cache)).rejects.toMatchObject({ code: 'UNCONVERTIBLE' })
    await migrate(newClient({ encryption: KEY }))
    expect(await newClient({ encryption: KEY }).get('key')).toBe(1)
  }))
