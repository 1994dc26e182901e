/** Tests how `migrate` converts format 1, including when it's interrupted or other clients keep working. */
import { type MigrationProgress, migrate } from '@mtaio/distributed'
import { describe, expect, it } from 'vitest'
import { interceptCommands, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import type { SimulatedNode } from '#kit/simulated/virtual-time.js'
import { makeVersion } from '../../../packages/distributed/src/redis/format/version.js'
import { contentOf, KEY } from './old-data.js'
import {
  crowd,
  formatOn,
  GUARD,
  HOUR,
  LOADING,
  MINUTE,
  NOPERM,
  oldKeysOn,
  STATE,
  stateOn,
  storeOn,
  textOn,
  timeOn,
  ttlOn,
} from './simulated/servers.js'
import {
  CLUSTER,
  type CurrentClient,
  ONE_SERVER,
  REPLICAS,
  simulate,
  staleValueOf,
  TAGGED,
  type Upgrade,
} from './simulated/upgrade.js'

const NOTHING = { converted: 0, removed: 0, discarded: 0, cleaned: 0 }
const PHASES = ['waiting', 'converting', 'verifying', 'cleaning'] as const

/** Leaves three entries to convert, two to remove, three timestamps, and a tombstone. */
async function writeOldData({ old, minutesLater }: Upgrade): Promise<void> {
  old.set('forever', 1, { expiresAt: 0 })
  for (const key of ['kept', 'expired', 'invalidated']) old.set(key, key, { tags: [key], grace: 60 })
  old.delete('deleted')
  old.namespace('n').set('cleared', 1)
  old.namespace('n').clear()
  old.deleteByTag('invalidated')
  old.expireByTag('expired')
  await minutesLater()
}

async function expectOldData(cache: CurrentClient): Promise<void> {
  expect([await contentOf(cache), await contentOf(cache.namespace('n'))]).toEqual([{ forever: 1, kept: 'kept' }, {}])
  expect([await staleValueOf(cache, 'expired'), await staleValueOf(cache, 'invalidated')]).toEqual([
    'expired',
    undefined,
  ])
}

/** Runs `act` just before the server executes the first matching command. */
function before(node: SimulatedNode, pattern: RegExp, act: () => void): void {
  interceptCommands(
    node,
    pattern,
    (command, execute) => {
      act()
      return execute(command)
    },
    { times: 1 },
  )
}

describe.each([REPLICAS, CLUSTER])('migrate on $name', (topology) => {
  it('keeps values, TTLs, tags, and invalidations, and leaves nothing in format 1', () =>
    simulate(topology, async (upgrade) => {
      const { node, nodes, newClient, runningClient, sleep } = upgrade
      await writeOldData(upgrade)
      const running = await runningClient()
      const copies = nodes.length
      expect(await migrate(newClient())).toEqual({
        converted: 3 * copies,
        removed: 2,
        discarded: 0,
        cleaned: 3 * copies,
      })
      for (const server of nodes) {
        expect([stateOn(server), textOn(server, GUARD), oldKeysOn(server)]).toEqual(['current', 'format 2', []])
        expect(['mtaio:kept', 'mtaio:expired'].map((key) => ttlOn(server, key, MINUTE))).toEqual([117, 117])
        expect([ttlOn(server, 'mtaio:forever', 1), formatOn(server, 'deleted')]).toEqual([-1, 2])
      }
      await expectOldData(running)
      await expectOldData(newClient())

      await running.deleteByTag('kept')
      await sleep(10)
      expect([await contentOf(newClient()), oldKeysOn(node)]).toEqual([{ forever: 1 }, []])
    }))

  it.each(PHASES)('can be aborted while %s, and resumed without losing data', (phase) =>
    simulate(topology, async (upgrade) => {
      const { node, nodes, newClient } = upgrade
      await writeOldData(upgrade)
      const stop = new AbortController()
      const onProgress = (progress: MigrationProgress) => progress.phase === phase && stop.abort(new Error('enough'))
      await expect(migrate(newClient(), { onProgress, signal: stop.signal })).rejects.toThrow('enough')
      expect(stateOn(node)).toBe(phase === 'cleaning' ? 'current' : 'migrating')
      await expectOldData(newClient())
      await migrate(newClient())
      expect([stateOn(node), nodes.flatMap(oldKeysOn)]).toEqual(['current', []])
      await expectOldData(newClient())
    }),
  )

  it("doesn't lose the writes of a running client, even if two migrations overlap", () =>
    simulate(topology, async ({ node, nodes, old, newClient, runningClient, sleep }) => {
      const keys = Array.from({ length: 20 }, (_, i) => `key ${i}`)
      for (const key of keys) old.set(key, 'old', { tags: [key] })
      const cache = await runningClient()
      const migrations = Promise.all([migrate(newClient()), sleep(300).then(() => migrate(newClient()))])
      for (const [i, key] of keys.entries()) {
        await (i % 2 === 0 ? cache.set(key, 'new') : cache.deleteByTag(key))
        await cache.increment('count')
        await sleep(200)
      }
      await migrations
      const written = keys.filter((_, i) => i % 2 === 0).map((key) => [key, 'new'])
      expect(await contentOf(newClient())).toEqual({ ...Object.fromEntries(written), count: keys.length })
      expect([stateOn(node), nodes.flatMap(oldKeysOn)]).toEqual(['current', []])
    }))

  it("applies an old client's invalidations to entries that are already in format 2", () =>
    simulate(topology, async ({ nodes, old, newClient, runningClient, sleep }) => {
      const settings = { encryption: KEY }
      const cache = await runningClient(settings)
      for (const key of ['kept', 'deleted', 'expired'])
        await cache.getOrSet(key, () => key, { tags: [key], staleIfError: '1h' })
      await newClient().namespace('n').increment('count', 5)
      await sleep(10)
      old.deleteByTag('deleted')
      old.expireByTag('expired')
      old.namespace('n').clear()
      await sleep(1000)
      await expect(migrate(newClient(), { force: true })).rejects.toMatchObject({
        code: 'UNCONVERTIBLE',
        key: 'mtaio:expired',
      })
      expect(await migrate(cache)).toMatchObject({ converted: nodes.length })

      const reader = newClient(settings)
      expect(await contentOf(reader)).toEqual({ kept: 'kept' })
      expect([await staleValueOf(reader, 'expired'), await staleValueOf(reader, 'deleted')]).toEqual([
        'expired',
        undefined,
      ])
      expect(await newClient().namespace('n').increment('count')).toBe(1)
    }))

  it('keeps a value that an old client loaded after its tag got a marker', () =>
    simulate(topology, async ({ nodes, old, newClient, runningClient, sleep }) => {
      await (await runningClient()).deleteByTag('tag')
      await sleep(1000)
      storeOn(nodes, STATE, 'mixed 1')
      old.set('key', 1, { ...TAGGED, version: makeVersion(0, 0, 1) })
      expect(await newClient().get('key')).toBe(1)
      await migrate(newClient())
      expect(await newClient().get('key')).toBe(1)
    }))
})

describe('migrate', () => {
  it('reports its progress, and gives running clients time to adopt each state', () =>
    simulate(ONE_SERVER, async (upgrade) => {
      const { node, newClient } = upgrade
      await writeOldData(upgrade)
      const steps: string[] = []
      const onProgress = ({ phase, scanned, secondsLeft }: MigrationProgress) => {
        const step = `${stateOn(node)}: ${phase} ${secondsLeft ?? scanned}`
        if (step !== steps.at(-1)) steps.push(step)
      }
      await migrate(newClient(), { onProgress })
      expect(steps.splice(0)).toEqual([
        'migrating: waiting 2',
        'migrating: waiting 1',
        'migrating: converting 6',
        'migrating: verifying 4',
        'current: waiting 2',
        'current: waiting 1',
        'current: cleaning 0',
        'current: cleaning 3',
      ])
      expect(await migrate(newClient(), { onProgress })).toEqual(NOTHING)
      expect(steps).toEqual(['current: verifying 4', 'current: cleaning 0'])
    }))

  it('converts large values, and checks format 2 entries with long lists of tags', () =>
    simulate(ONE_SERVER, async ({ old, newClient, runningClient }) => {
      const tags = Array.from({ length: 30 }, (_, i) => `${i}`.padEnd(200, '-'))
      await (await runningClient()).set('many tags', 1, { tags })
      const large = Object.fromEntries(Array.from({ length: 10 }, (_, i) => [`large ${i}`, `${i}`.repeat(5000)]))
      for (const [key, value] of Object.entries(large)) old.set(key, value)
      old.deleteByTag(tags[29])
      expect(await migrate(newClient(), { force: true })).toMatchObject({ converted: 10, removed: 1 })
      expect(await contentOf(newClient())).toEqual(large)
    }))

  it("leaves other applications' values alone, and doesn't download them", () =>
    simulate(ONE_SERVER, async ({ node, nodes, old, newClient }) => {
      old.set('key', 1)
      const foreign = {
        'mtaio:one': '\u0001\u0001 text',
        'mtaio:two': '\u0002 text',
        'mtaio:long': 'x'.repeat(5000),
        'mtaio:list': 'list',
      }
      for (const [key, value] of Object.entries(foreign)) storeOn(nodes, key, value)
      storeOn(nodes, 'mtaio/other//cleared', 'text')
      rejectCommands(node, /mtaio:list/, 'WRONGTYPE Operation against a key holding the wrong kind of value')
      const downloads = recordCommands(node, /^M?GET .*mtaio:(one|two|long)/)
      expect(await migrate(newClient(), { discard: true })).toEqual({ ...NOTHING, converted: 1 })
      expect(Object.keys(foreign).map((key) => textOn(node, key))).toEqual(Object.values(foreign))
      expect([downloads, textOn(node, 'mtaio/other//cleared')]).toEqual([[], 'text'])
    }))

  it('removes an expired entry that the server still has', () =>
    simulate(ONE_SERVER, async ({ node, old, newClient }) => {
      old.set('key', 1, { expiresAt: timeOn(node) + 1000 })
      node.engine.execute(['PEXPIRE', 'mtaio:key', String(HOUR)])
      expect(await migrate(newClient())).toEqual({ ...NOTHING, removed: 1 })
      expect(oldKeysOn(node)).toEqual([])
    }))

  it("doesn't make a stale value younger if its tag was expired after the entry itself", () =>
    simulate(ONE_SERVER, async ({ node, old, newClient, minutesLater }) => {
      old.set('key', 1, { ...TAGGED, expiresAt: timeOn(node) + 1000, grace: 60 })
      await minutesLater()
      old.expireByTag('tag')
      const cache = newClient()
      await migrate(cache, { force: true })
      expect([await staleValueOf(cache, 'key', 60), await staleValueOf(cache, 'key', 600)]).toEqual([undefined, 1])
    }))

  it("doesn't rewrite format 2 entries that a current client has expired or deleted", () =>
    simulate(ONE_SERVER, async ({ node, nodes, runningClient }) => {
      storeOn(nodes, STATE, 'migrating 1')
      const cache = await runningClient()
      await cache.getOrSet('expired', () => 1, { ...TAGGED, staleIfError: '1h' })
      await cache.expireByTag('tag')
      await cache.delete('deleted')
      const writes = recordCommands(node, /^EVALSHA.* mtaio:/)
      expect([await migrate(cache), writes]).toEqual([{ ...NOTHING, cleaned: 1 }, []])
      expect([await cache.get('expired'), await staleValueOf(cache, 'expired')]).toEqual([undefined, 1])
    }))

  it("doesn't overwrite a value that changes while it's being converted", () =>
    simulate(ONE_SERVER, async ({ node, old, newClient }) => {
      old.set('key', 'stale')
      before(node, /^EVALSHA.* mtaio:key/, () => old.set('key', 'fresh'))
      expect(await migrate(newClient())).toMatchObject({ converted: 1 })
      expect([await newClient().get('key'), oldKeysOn(node)]).toEqual(['fresh', []])
    }))

  it.each([0, 1])('honors an invalidation that only server %i has', (index) =>
    simulate(REPLICAS, async ({ nodes, old, newClient, runningClient, keepReading }) => {
      old.set('deleted', 1, TAGGED)
      old.set('kept', 2)
      const cache = await runningClient()
      await keepReading(cache, 1000)
      old.on(nodes[index]).deleteByTag('tag')
      await migrate(cache, { force: true })
      expect(await contentOf(newClient())).toEqual({ kept: 2 })
    }),
  )

  it("finds an old entry in a cache that's marked as current", () =>
    simulate(ONE_SERVER, async ({ old, runningClient }) => {
      const cache = await runningClient()
      old.set('key', 1)
      expect(await migrate(cache, { force: true })).toEqual({ ...NOTHING, converted: 1 })
    }))

  it('waits for an unfinished scan for old data instead of deleting the timestamps that it would find', () =>
    simulate(ONE_SERVER, async ({ node, old, newClient, runningClient, minutesLater }) => {
      await (await runningClient()).set('key', 1, TAGGED)
      old.deleteByTag('tag')
      await minutesLater()
      crowd(node, 150)
      expect(await migrate(newClient(), { force: true })).toMatchObject({ removed: 1 })
      expect(await newClient().get('key')).toBeUndefined()
    }))

  it('makes an old entry a miss if it reappears after its timestamp is gone', () =>
    simulate(ONE_SERVER, async ({ node, nodes, old, newClient, runningClient }) => {
      await runningClient()
      old.set('key', 1, TAGGED)
      const backup = node.engine.peek('mtaio:key')!
      old.deleteByTag('tag')
      await migrate(newClient(), { force: true })
      storeOn(nodes, 'mtaio:key', backup)
      expect(await newClient().get('key')).toBeUndefined()
    }))

  it("doesn't let a load or transaction that it overlaps store stale data, but later loads are cached", () =>
    simulate(ONE_SERVER, async ({ old, newClient, runningClient }) => {
      old.set('read', 1)
      const cache = await runningClient()
      const transaction = cache.transaction()
      await transaction.set('copy', await transaction.get('read'))
      const load = async () => {
        old.deleteByTag('tag')
        await migrate(newClient(), { force: true })
        return 'stale'
      }
      await cache.getOrSet('key', load, TAGGED)
      expect(await cache.get('key')).toBeUndefined()
      await expect(transaction.commit()).rejects.toMatchObject({ code: 'CONFLICT' })
      await cache.getOrSet('key', () => 'fresh', TAGGED)
      expect(await contentOf(newClient())).toEqual({ read: 1, key: 'fresh' })
    }))

  it("names three examples of entries that it can't decrypt, and only removes them with discard", () =>
    simulate(REPLICAS, async ({ node, old, newClient, runningClient }) => {
      old.set('plain', 1)
      const owner = await runningClient({ encryption: KEY })
      await owner.setMany({ a: 1, b: 2, c: 3, d: 4 })
      await expect(migrate(newClient())).rejects.toMatchObject({
        code: 'UNCONVERTIBLE',
        message: expect.stringMatching(/ 8, such as "mtaio:.", "mtaio:.", "mtaio:.": .*add it to `encryption`/),
      })
      expect([stateOn(node), await owner.get('a')]).toEqual(['migrating', 1])
      expect(await migrate(newClient(), { discard: true })).toEqual({ ...NOTHING, discarded: 4 })
      expect([await owner.get('a'), await newClient().get('plain')]).toEqual([undefined, 1])
    }))
})

describe.each([
  ['storing the state', /^SET mtaio#\/\/format migrating/],
  ['reading an entry', /^GETRANGE mtaio:kept 0 4095/],
  ['converting an entry', /^EVALSHA.* mtaio:kept/],
  ['removing an entry', /^EVALSHA.* mtaio:invalidated/],
  ['storing the guard', /^SET mtaio\/\/latest/],
  ['removing a timestamp', /^EVALSHA.* mtaio\/\/tag/],
])('if a server fails while migrate is %s', (_, pattern) => {
  it('the migration rejects without losing data, and the next one finishes', () =>
    simulate(ONE_SERVER, async (upgrade) => {
      const { node, newClient } = upgrade
      await writeOldData(upgrade)
      const failure = rejectCommands(node, pattern, NOPERM)
      await expect(migrate(newClient())).rejects.toMatchObject({ code: 'NOPERM' })
      failure.stop()
      await expectOldData(newClient())
      await migrate(newClient())
      expect(oldKeysOn(node)).toEqual([])
      await expectOldData(newClient())
    }))
})

it.each([/^GETRANGE mtaio:key 0 4095/, /^EVALSHA.* mtaio:key/])(
  'migrate retries %s after a temporary error',
  (pattern) =>
    simulate(ONE_SERVER, async ({ node, old, newClient }) => {
      old.set('key', 1)
      const failure = rejectCommands(node, pattern, LOADING, { times: 1 })
      expect([await migrate(newClient()), failure.count]).toEqual([{ ...NOTHING, converted: 1 }, 1])
    }),
)

it('migrate leaves the entries of a cache whose name starts with its own name and a colon', () =>
  simulate(ONE_SERVER, async ({ old, newClient, runningClient }) => {
    const neighbor = await runningClient({ namespace: 'mtaio:staging' })
    await neighbor.set('key', 1)
    old.clear()
    expect(await migrate(newClient(), { force: true })).toEqual({ ...NOTHING, cleaned: 1 })
    expect(await neighbor.get('key')).toBe(1)
  }))

it.each([/^MGET.* mtaio:key/, /^EVALSHA.* mtaio:key/])(
  "migrate doesn't restore an expired format 2 entry that's replaced just before %s",
  (pattern) =>
    simulate(ONE_SERVER, async ({ node, old, newClient, runningClient }) => {
      await (await runningClient()).getOrSet('key', () => 'stale', { ...TAGGED, staleIfError: '1h' })
      old.expireByTag('tag')
      before(node, pattern, () => old.set('key', 'fresh'))
      await migrate(newClient(), { force: true })
      expect([await newClient().get('key'), oldKeysOn(node)]).toEqual(['fresh', []])
    }),
)
