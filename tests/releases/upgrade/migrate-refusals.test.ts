/** Tests that `migrate` waits or stops if continuing would cause silent damage. */
import { type MigrateOptions, type MigrationProgress, migrate } from '@mtaio/distributed'
import { describe, expect, it, vi } from 'vitest'
import { interceptCommands, recordCommands } from '#kit/simulated/commands.js'
import type { SimulatedNode } from '#kit/simulated/virtual-time.js'
import { PAGE } from '../../../packages/distributed/src/redis/migrate/run.js'
import { contentOf, KEY } from './old-data.js'
import { GUARD, MINUTE, PRESENCE, STATE, stateOn, storeOn } from './simulated/servers.js'
import {
  CLUSTER,
  type CurrentClient,
  NEEDS_MIGRATION,
  ONE_SERVER,
  REPLICAS,
  simulate,
  TAGGED,
  type Upgrade,
} from './simulated/upgrade.js'

const MIB = 2 ** 20
const OLD_CLIENTS = { name: 'CacheConfigError', code: 'OLD_CLIENTS' }
const IN_DOUBT = { code: 'UNCONVERTIBLE', message: expect.stringContaining('`keep`') }

/** Makes `INFO` show the current values of these fields. */
function reportMemory(node: SimulatedNode, fields: Record<string, unknown>): void {
  interceptCommands(node, /^INFO$/, () =>
    Buffer.from(
      Object.entries(fields)
        .map((field) => field.join(':'))
        .join('\r\n'),
    ),
  )
}

/** Returns options that run `act` when the migration first reports this phase. */
function onceWhile(phase: MigrationProgress['phase'], act: () => unknown): MigrateOptions {
  const once = vi.fn().mockImplementationOnce(act)
  return { onProgress: (progress) => progress.phase === phase && once() }
}

describe('if a 0.2 client announced itself 40 seconds ago, migrate', () => {
  it.each([
    { force: false, seconds: 110 },
    { force: true, seconds: 0 },
  ])('waits $seconds seconds with force: $force', ({ force, seconds }) =>
    simulate(ONE_SERVER, async ({ testbed, old, newClient, sleep }) => {
      old.announce()
      old.set('key', 1)
      await sleep(40_000)
      expect(await migrate(newClient(), { force })).toMatchObject({ converted: 1 })
      expect(Math.floor(testbed.time.now / 1000)).toBe(40 + seconds)
    }),
  )

  it('rejects with OLD_CLIENTS and converts nothing if the client announces itself again', () =>
    simulate(REPLICAS, async ({ old, newClient, sleep }) => {
      old.announce()
      old.set('key', 1)
      await sleep(40_000)
      const options = onceWhile('waiting', () => old.announce())
      await expect(migrate(newClient(), options)).rejects.toMatchObject(OLD_CLIENTS)
      expect(old.get('key')).toBe(1)
    }))
})

describe.each([ONE_SERVER, REPLICAS, CLUSTER])(
  'if a client has overlooked old entries on $name, migrate',
  (topology) => {
    /** Stores two old entries behind a running client's back, and has it invalidate one of them. */
    async function overlook({ old, runningClient, sleep }: Upgrade): Promise<void> {
      const cache = await runningClient()
      old.set('revoked', 1, TAGGED)
      old.set('other', 2)
      await sleep(10)
      await cache.deleteByTag('tag')
      await cache.close()
    }

    it.each([
      { evicted: [], minutes: 10 },
      { evicted: [STATE], minutes: 10 },
      { evicted: [GUARD], minutes: 10 },
      { evicted: [STATE, GUARD], minutes: 0 },
    ])('asks what to do $minutes minutes later, without the keys $evicted', ({ evicted, minutes }) =>
      simulate(topology, async (upgrade) => {
        const { newClient, evict, sleep } = upgrade
        await overlook(upgrade)
        await sleep(minutes * MINUTE)
        for (const key of evicted) evict(key)
        await expect(migrate(newClient())).rejects.toMatchObject(IN_DOUBT)
      }),
    )

    it.each([
      { choice: { keep: true }, entries: { revoked: 1, other: 2 } },
      { choice: { discard: true }, entries: {} },
    ])('keeps asking after all evidence is gone, until it gets $choice', ({ choice, entries }) =>
      simulate(topology, async (upgrade) => {
        const { newClient, evict, sleep } = upgrade
        await overlook(upgrade)
        await expect(migrate(newClient())).rejects.toMatchObject(IN_DOUBT)
        await sleep(10 * MINUTE)
        for (const key of [STATE, GUARD]) evict(key)
        await expect(migrate(newClient())).rejects.toMatchObject(IN_DOUBT)
        await migrate(newClient(), choice)
        expect(await contentOf(newClient())).toEqual(entries)
      }),
    )
  },
)

describe.each([ONE_SERVER, REPLICAS, CLUSTER])(
  "if its own client's sample misses the old entries on $name, migrate",
  (topology) => {
    /** Stores an old entry, and makes each sample find nothing, as it does among many other keys. */
    function hideOldEntry({ nodes, old }: Upgrade): void {
      old.set('key', 1, TAGGED)
      for (const node of nodes) {
        interceptCommands(node, /^SCAN /, (command, execute) =>
          String(command.at(-1)) === String(PAGE) ? execute(command) : [Buffer.from('0'), []],
        )
      }
    }

    async function interrupt(cache: CurrentClient, phase: MigrationProgress['phase']): Promise<void> {
      const stop = onceWhile(phase, () => {
        throw new Error('interrupted')
      })
      await expect(migrate(cache, stop)).rejects.toThrow('interrupted')
    }

    it('converts them without asking', () =>
      simulate(topology, async (upgrade) => {
        hideOldEntry(upgrade)
        const cache = upgrade.newClient()
        await migrate(cache)
        expect(await cache.get('key')).toBe(1)
      }))

    it('leaves a client that refuses the cache if it was interrupted', () =>
      simulate(topology, async (upgrade) => {
        hideOldEntry(upgrade)
        const cache = upgrade.newClient()
        await interrupt(cache, 'converting')
        await expect(cache.deleteByTag('tag')).rejects.toMatchObject(NEEDS_MIGRATION)
        await migrate(cache)
        expect(await cache.get('key')).toBe(1)
      }))

    it('asks what to do if that client invalidated entries after a run that found nothing', () =>
      simulate(topology, async (upgrade) => {
        const cache = upgrade.newClient()
        await interrupt(cache, 'checking')
        hideOldEntry(upgrade)
        await upgrade.sleep(10)
        await cache.deleteByTag('tag')
        await upgrade.sleep(10 * MINUTE)
        await expect(migrate(upgrade.newClient())).rejects.toMatchObject(IN_DOUBT)
      }))
  },
)

describe('migrate', () => {
  it('has no doubt if clients refused the cache, although one server had no old data', () =>
    simulate(REPLICAS, async ({ node, old, newClient }) => {
      old.on(node).set('key', 1, TAGGED)
      await expect(newClient().deleteByTag('tag')).rejects.toMatchObject(NEEDS_MIGRATION)
      expect(await migrate(newClient())).toMatchObject({ converted: 1 })
    }))

  it("names three examples of entries that it can't decrypt, and only removes them with discard", () =>
    simulate(REPLICAS, async ({ oldest, newClient }) => {
      oldest.set('plain', 1)
      for (const key of ['a', 'b', 'c', 'd']) oldest.set(key, 1, { secret: KEY })
      await expect(migrate(newClient())).rejects.toMatchObject({
        code: 'UNCONVERTIBLE',
        message: expect.stringMatching(/ 8, such as "mtaio:.", "mtaio:.", "mtaio:.": .*add it to `encryption`/),
      })
      expect(await migrate(newClient(), { discard: true })).toMatchObject({ converted: 0, discarded: 4 })
      expect(await contentOf(newClient())).toEqual({ plain: 1 })
    }))

  it('gives up with OLD_CLIENTS after ten scans if old entries keep appearing', () =>
    simulate(ONE_SERVER, async ({ old, newClient }) => {
      old.set('key', 0)
      let scans = 0
      const onProgress = ({ phase }: MigrationProgress) => phase !== 'checking' && old.set('key', ++scans)
      await expect(migrate(newClient(), { onProgress })).rejects.toMatchObject(OLD_CLIENTS)
      expect(old.get('key')).toBe(10)
    }))

  it.each([PRESENCE, 'mtaio#//nodes'])("rejects with OTHER_NODES if %s lists more servers, unless it's forced", (key) =>
    simulate(ONE_SERVER, async ({ nodes, old, newClient }) => {
      old.set('key', 1)
      storeOn(nodes, key, 'n1:1 n2:1', MINUTE)
      await expect(migrate(newClient())).rejects.toMatchObject({
        code: 'OTHER_NODES',
        message: expect.stringContaining('n1:1, n2:1'),
      })
      expect(await migrate(newClient(), { force: true })).toMatchObject({ converted: 1 })
    }),
  )

  it('rejects and changes nothing while a server is down', () =>
    simulate(REPLICAS, async ({ node, nodes, old, newClient }) => {
      old.set('key', 1)
      nodes[1].goDown()
      await expect(migrate(newClient())).rejects.toMatchObject({ name: 'CacheConnectionError' })
      expect([stateOn(node), old.get('key')]).toEqual([undefined, 1])
    }))

  it('rejects if the cache is closed while it runs', () =>
    simulate(ONE_SERVER, async ({ old, newClient }) => {
      old.set('key', 1)
      const cache = newClient()
      await expect(
        migrate(
          cache,
          onceWhile('converting', () => cache.close()),
        ),
      ).rejects.toThrow('closed during its migration')
      await migrate(newClient())
      expect(await newClient().get('key')).toBe(1)
    }))

  it.each<object>([
    { onProgress: 1 },
    { signal: {} },
    { force: 'yes' },
    { discard: 1 },
    { keep: 1 },
    { ambiguous: 'text' },
    { codecId: 7 },
    { codecId: 16 },
    { codecId: 8.5 },
    { dryRun: true },
  ])('rejects the invalid options %j before sending anything', (options) =>
    simulate(ONE_SERVER, async ({ node, newClient }) => {
      const commands = recordCommands(node)
      const message = expect.stringContaining(Object.keys(options)[0])
      await expect(migrate(newClient(), options)).rejects.toMatchObject({ name: 'CacheConfigError', message })
      expect(commands).toEqual([])
    }),
  )

  it.each([8, 15])('accepts the codecId %i', (codecId) =>
    simulate(ONE_SERVER, async ({ newClient }) => {
      expect(await migrate(newClient(), { codecId })).toMatchObject({ converted: 0 })
    }),
  )
})

describe('migrate on a server with limited memory', () => {
  const nearlyFull = { maxmemory: 100 * MIB, used_memory: 96 * MIB, maxmemory_policy: 'volatile-lru', evicted_keys: 7 }

  it("doesn't start if the server would evict entries, unless discard is set", () =>
    simulate(ONE_SERVER, async ({ node, old, newClient }) => {
      old.set('key', 1)
      reportMemory(node, nearlyFull)
      await expect(migrate(newClient())).rejects.toMatchObject({
        code: 'SERVER_FULL',
        message: expect.stringContaining('nearly full'),
      })
      expect(old.get('key')).toBe(1)
      expect(await migrate(newClient(), { discard: true })).toMatchObject({ converted: 1 })
    }))

  it.each([
    { used_memory: 95 * MIB },
    { mem_not_counted_for_evict: MIB },
    { maxmemory: 0 },
    { maxmemory_policy: 'noeviction' },
  ])('runs if INFO shows %j', (fields) =>
    simulate(ONE_SERVER, async ({ node, old, newClient }) => {
      old.set('key', 1)
      reportMemory(node, { ...nearlyFull, ...fields })
      expect(await migrate(newClient())).toMatchObject({ converted: 1 })
    }),
  )

  it('stops with SERVER_FULL once the server starts evicting', () =>
    simulate(ONE_SERVER, async ({ node, old, newClient }) => {
      old.set('key', 1)
      const fields = { evicted_keys: 7 }
      reportMemory(node, fields)
      await expect(
        migrate(
          newClient(),
          onceWhile('converting', () => Object.assign(fields, { evicted_keys: 9 })),
        ),
      ).rejects.toThrow('has evicted 2 keys')
    }))

  it('keeps an entry if the server has no room for its larger replacement', () =>
    simulate(ONE_SERVER, async ({ node, old, newClient }) => {
      old.set('key', 1)
      interceptCommands(
        node,
        /^EVALSHA.* mtaio:key/,
        (command, execute) => {
          node.refusal = 'OOM'
          return execute(command)
        },
        { times: 1 },
      )
      await expect(migrate(newClient())).rejects.toMatchObject({ code: 'OOM' })
      expect(old.get('key')).toBe(1)
      node.heal()
      await migrate(newClient())
      expect(await newClient().get('key')).toBe(1)
    }))
})
