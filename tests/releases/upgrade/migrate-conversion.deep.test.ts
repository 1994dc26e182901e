/** Tests how `migrate` converts format 1, including when it's interrupted. */
import { type MigrationProgress, migrate } from '@mtaio/distributed'
import { describe, expect, it } from 'vitest'
import { interceptCommands, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import type { SimulatedNode } from '#kit/simulated/virtual-time.js'
import { makeVersion } from '../../../packages/distributed/src/redis/format/version.js'
import { contentOf, KEY } from './old-data.js'
import {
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
  NEEDS_MIGRATION,
  ONE_SERVER,
  REPLICAS,
  simulate,
  staleValueOf,
  TAGGED,
  type Upgrade,
} from './simulated/upgrade.js'

const NOTHING = { converted: 0, removed: 0, discarded: 0, cleaned: 0 }
const PHASES = ['converting', 'verifying', 'cleaning'] as const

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
      const { node, nodes, newClient, sleep } = upgrade
      await writeOldData(upgrade)
      const running = newClient()
      await expect(running.get('kept')).rejects.toMatchObject(NEEDS_MIGRATION)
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
      expect(stateOn(node)).toBe('migrating')
      await expect(newClient().get('kept')).rejects.toMatchObject(NEEDS_MIGRATION)
      await migrate(newClient())
      expect([stateOn(node), nodes.flatMap(oldKeysOn)]).toEqual(['current', []])
      await expectOldData(newClient())
    }),
  )

  it('loses nothing and revives nothing if it stops after any number of commands, and is run again', async () => {
    let isFinished = false
    for (let allowed = 0; !isFinished; allowed++) {
      await simulate(topology, async (upgrade) => {
        const { nodes, newClient } = upgrade
        await writeOldData(upgrade)
        const first = newClient()
        await expect(first.get('kept')).rejects.toMatchObject(NEEDS_MIGRATION)
        let sent = 0
        const cuts = nodes.map((node) => rejectCommands(node, () => ++sent > allowed, NOPERM))
        await migrate(first).catch(() => undefined)
        isFinished = sent <= allowed
        await first.close()
        for (const cut of cuts) cut.stop()

        const waiting = newClient()
        const refusal = await waiting.get('kept').then(
          () => undefined,
          (error) => error,
        )
        if (refusal === undefined) await expectOldData(waiting)
        else expect(refusal).toMatchObject(NEEDS_MIGRATION)
        await migrate(newClient())
        await expectOldData(waiting)
        expect(nodes.flatMap(oldKeysOn)).toEqual([])
      })
    }
  })

  it('gives the same result if two migrations overlap', () =>
    simulate(topology, async (upgrade) => {
      const { nodes, newClient } = upgrade
      await writeOldData(upgrade)
      await Promise.all([migrate(newClient()), migrate(newClient())])
      await expectOldData(newClient())
      expect(nodes.flatMap(oldKeysOn)).toEqual([])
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
      await migrate(newClient(), { keep: true })
      expect(await newClient().get('key')).toBe(1)
    }))
})

describe('migrate', () => {
  it('reports its progress, and only checks a cache that has been migrated', () =>
    simulate(ONE_SERVER, async (upgrade) => {
      const { node, newClient } = upgrade
      await writeOldData(upgrade)
      const steps = new Set<string>()
      const onProgress = ({ phase, scanned }: MigrationProgress) => steps.add(`${stateOn(node)}: ${phase} ${scanned}`)
      await migrate(newClient(), { onProgress })
      expect([...steps]).toEqual(['migrating: converting 6', 'migrating: verifying 4', 'migrating: cleaning 3'])
      steps.clear()
      expect(await migrate(newClient(), { onProgress })).toEqual(NOTHING)
      expect([...steps]).toEqual(['current: checking 4', 'current: cleaning 0'])
    }))

  it('converts large values, and checks format 2 entries with long lists of tags', () =>
    simulate(ONE_SERVER, async ({ old, newClient, runningClient }) => {
      const tags = Array.from({ length: 30 }, (_, i) => `${i}`.padEnd(200, '-'))
      await (await runningClient()).set('many tags', 1, { tags })
      const large = Object.fromEntries(Array.from({ length: 10 }, (_, i) => [`large ${i}`, `${i}`.repeat(5000)]))
      for (const [key, value] of Object.entries(large)) old.set(key, value)
      old.deleteByTag(tags[29])
      expect(await migrate(newClient(), { keep: true })).toMatchObject({ converted: 10, removed: 1 })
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
    simulate(ONE_SERVER, async ({ node, old, newClient, sleep }) => {
      old.set('key', 1, { expiresAt: timeOn(node) + 1000 })
      node.engine.execute(['PEXPIRE', 'mtaio:key', String(HOUR)])
      await sleep(2000)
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
      const cache = await runningClient()
      await cache.getOrSet('expired', () => 1, { ...TAGGED, staleIfError: '1h' })
      await cache.expireByTag('tag')
      await cache.delete('deleted')
      storeOn(nodes, STATE, 'migrating 1')
      const writes = recordCommands(node, /^EVALSHA.* mtaio:/)
      expect([await migrate(cache), writes]).toEqual([NOTHING, []])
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
    simulate(REPLICAS, async ({ nodes, old, newClient }) => {
      old.set('deleted', 1, TAGGED)
      old.set('kept', 2)
      old.on(nodes[index]).deleteByTag('tag')
      await migrate(newClient())
      expect(await contentOf(newClient())).toEqual({ kept: 2 })
    }),
  )

  it("doesn't return an old entry that reappears after its timestamp is gone", () =>
    simulate(ONE_SERVER, async ({ node, nodes, old, newClient, runningClient }) => {
      await runningClient()
      old.set('key', 1, TAGGED)
      const backup = node.engine.peek('mtaio:key')!
      old.deleteByTag('tag')
      await migrate(newClient(), { force: true })
      storeOn(nodes, 'mtaio:key', backup)
      await expect(newClient().get('key')).rejects.toMatchObject(NEEDS_MIGRATION)
      await expect(migrate(newClient())).rejects.toMatchObject({ code: 'UNCONVERTIBLE' })
    }))
})

describe.each([
  ['storing the state', /^SET mtaio#\/\/format migrating/],
  ['reading an entry', /^GETRANGE mtaio:kept 0 4095/],
  ['converting an entry', /^EVALSHA.* mtaio:kept/],
  ['removing an entry', /^EVALSHA.* mtaio:invalidated/],
  ['storing the guard', /^SET mtaio\/\/latest/],
  ['removing a timestamp', /^DEL mtaio\/\/tag/],
])('if a server fails while migrate is %s', (_, pattern) => {
  it('the migration rejects without losing data, and the next one finishes', () =>
    simulate(ONE_SERVER, async (upgrade) => {
      const { node, newClient } = upgrade
      await writeOldData(upgrade)
      const failure = rejectCommands(node, pattern, NOPERM)
      await expect(migrate(newClient())).rejects.toMatchObject({ code: 'NOPERM' })
      failure.stop()
      await expect(newClient().get('kept')).rejects.toMatchObject(NEEDS_MIGRATION)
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

it("migrate doesn't restore an expired format 2 entry that's replaced just before its write", () =>
  simulate(ONE_SERVER, async ({ node, old, newClient, runningClient }) => {
    await (await runningClient()).getOrSet('key', () => 'stale', { ...TAGGED, staleIfError: '1h' })
    old.expireByTag('tag')
    before(node, /^EVALSHA.* mtaio:key/, () => old.set('key', 'fresh'))
    await migrate(newClient(), { keep: true })
    expect([await newClient().get('key'), oldKeysOn(node)]).toEqual(['fresh', []])
  }))
