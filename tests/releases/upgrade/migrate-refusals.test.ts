/** Tests that `migrate` waits or stops if continuing would cause silent damage. */
import { type MigrateOptions, type MigrationProgress, migrate } from '@mtaio/distributed'
import { describe, expect, it, vi } from 'vitest'
import { interceptCommands, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import type { SimulatedNode } from '#kit/simulated/virtual-time.js'
import { contentOf } from './old-data.js'
import { GUARD, MINUTE, NOPERM, oldKeysOn, PRESENCE, STATE, stateOn, storeOn, textOn } from './simulated/servers.js'
import { ONE_SERVER, REPLICAS, simulate, TAGGED } from './simulated/upgrade.js'

const MIB = 2 ** 20
const OLD_CLIENTS = { name: 'CacheConfigError', code: 'OLD_CLIENTS' }

/** Makes `CLIENT LIST` show these connections in addition to the caller's. */
function listConnections(node: SimulatedNode, ...lines: string[]): void {
  const own = 'id=1 addr=self:1 age=999 idle=0 flags=N cmd=client|list user=default'
  interceptCommands(node, /^CLIENT LIST/, () => Buffer.from(`${[own, ...lines].join('\n')}\n`))
}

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

describe('if an old client announced itself 40 seconds ago, migrate', () => {
  it.each<[number, string, (node: SimulatedNode) => unknown]>([
    [25, 'CLIENT LIST is forbidden', (node) => rejectCommands(node, /^CLIENT/, NOPERM)],
    [110, 'PTTL is forbidden too', (node) => rejectCommands(node, /^(CLIENT|PTTL)/, NOPERM)],
    [25, 'a connection is old enough to be that client', (node) => listConnections(node, 'age=99 idle=0 cmd=get')],
    [0, 'all connections are newer', (node) => listConnections(node, 'age=30 idle=0 cmd=get')],
    [
      0,
      'only replicas and Sentinels are connected',
      (node) => listConnections(node, 'age=99 flags=S', 'age=99 name=sentinel-1'),
    ],
  ])('waits %i seconds if %s', (seconds, _, prepare) =>
    simulate(ONE_SERVER, async ({ testbed, node, old, newClient, sleep }) => {
      old.announce()
      old.set('key', 1)
      await sleep(40_000)
      prepare(node)
      const onProgress = vi.fn(() => stateOn(node))
      expect(await migrate(newClient(), { onProgress })).toMatchObject({ converted: 1 })
      // The migration itself takes three seconds.
      expect(Math.floor(testbed.time.now / 1000) - 43).toBe(seconds)
      const reports = onProgress.mock.results.filter(({ value }) => value === 'mixed')
      expect(reports.length).toBeCloseTo(2 * seconds, -1)
    }),
  )

  it.each(['announce', 'clear'] as const)(
    'rejects with OLD_CLIENTS and changes nothing if the client calls %s during the wait',
    (method) =>
      simulate(REPLICAS, async ({ node, nodes, old, newClient, sleep }) => {
        old.announce()
        old.set('key', 1)
        await sleep(40_000)
        const act = () => old.on(nodes[1]).namespace('n')[method]()
        await expect(migrate(newClient(), onceWhile('waiting', act))).rejects.toMatchObject({
          ...OLD_CLIENTS,
          node: nodes[1].id,
        })
        expect([stateOn(node), old.get('key')]).toEqual(['mixed', 1])
      }),
  )

  it('rejects with OLD_CLIENTS if PTTL is forbidden and the announcement outlasts its TTL', () =>
    simulate(ONE_SERVER, async ({ testbed, node, old, newClient, sleep }) => {
      old.announce()
      await sleep(40_000)
      rejectCommands(node, /^(CLIENT|PTTL)/, NOPERM)
      await expect(migrate(newClient(), { onProgress: () => old.announce() })).rejects.toMatchObject(OLD_CLIENTS)
      expect(Math.floor(testbed.time.now / 1000)).toBe(40 + 150)
    }))

  it("doesn't wait with force", () =>
    simulate(ONE_SERVER, async ({ testbed, node, old, newClient, sleep }) => {
      old.announce()
      await sleep(40_000)
      await migrate(newClient(), { force: true })
      expect([Math.floor(testbed.time.now / 1000), stateOn(node)]).toEqual([43, 'current'])
    }))
})

describe('migrate', () => {
  it('rejects with OLD_CLIENTS while idle connections may be old clients, and lists their addresses', () =>
    simulate(ONE_SERVER, async ({ node, old, newClient }) => {
      old.set('key', 1)
      const harmless = [
        'addr=new:1 age=147 idle=147 cmd=get',
        'addr=active:1 age=999 idle=87 cmd=get',
        'addr=other:1 age=999 idle=999 cmd=blpop',
      ]
      listConnections(node, ...harmless, ...[1, 2, 3, 4].map((port) => `addr=idle:${port} age=148 idle=88 cmd=mget`))
      const message = expect.stringContaining('(4, such as from idle:1, idle:2, idle:3)')
      await expect(migrate(newClient())).rejects.toMatchObject({ ...OLD_CLIENTS, message })
      expect(old.get('key')).toBe(1)
      listConnections(node, ...harmless)
      expect(await migrate(newClient())).toMatchObject({ converted: 1 })
    }))

  it.each(['waiting', 'converting', 'verifying', 'cleaning'] as const)(
    "stops with OLD_CLIENTS if an old client connects while it's %s",
    (phase) =>
      simulate(ONE_SERVER, async ({ node, old, newClient, minutesLater }) => {
        old.set('deleted', 1, TAGGED)
        old.set('kept', 2)
        old.deleteByTag('tag')
        await minutesLater()
        await expect(
          migrate(
            newClient(),
            onceWhile(phase, () => old.announce()),
          ),
        ).rejects.toMatchObject(OLD_CLIENTS)
        expect([stateOn(node), await contentOf(newClient())]).toEqual(['mixed', { kept: 2 }])
        expect(oldKeysOn(node)).toContainEqual(expect.stringContaining('//tag/'))
      }),
  )

  it("keeps an old client's invalidation that arrives after the last scan, even if the guard hides it", () =>
    simulate(ONE_SERVER, async ({ node, nodes, old, newClient }) => {
      old.set('key', 1, TAGGED)
      const invalidate = () => {
        old.deleteByTag('tag')
        storeOn(nodes, GUARD, 'format 2')
      }
      await expect(migrate(newClient(), onceWhile('cleaning', invalidate))).rejects.toMatchObject(OLD_CLIENTS)
      expect([stateOn(node), await newClient().get('key')]).toEqual(['mixed', undefined])
    }))

  it('gives up with OLD_CLIENTS after ten scans if old entries keep appearing', () =>
    simulate(ONE_SERVER, async ({ old, newClient }) => {
      old.set('key', 0)
      let scans = 0
      const onProgress = ({ phase }: MigrationProgress) => phase !== 'waiting' && old.set('key', ++scans)
      await expect(migrate(newClient(), { onProgress })).rejects.toMatchObject(OLD_CLIENTS)
      expect(await newClient().get('key')).toBe(10)
    }))

  it.each(['waiting', 'converting'] as const)(
    "leaves the rest to another migration that finishes while it's %s",
    (phase) =>
      simulate(ONE_SERVER, async ({ node, nodes, old, newClient }) => {
        old.set('key', 1)
        const report = await migrate(
          newClient(),
          onceWhile(phase, () => storeOn(nodes, STATE, 'current 9000000000000')),
        )
        expect([report.converted, textOn(node, STATE)]).toEqual([phase === 'waiting' ? 0 : 1, 'current 9000000000000'])
      }),
  )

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
      expect([stateOn(node), old.get('key')]).toEqual(['mixed', 1])
    }))

  it('rejects if the cache is closed while it runs', () =>
    simulate(ONE_SERVER, async ({ old, newClient }) => {
      old.set('key', 1)
      const cache = newClient()
      await expect(
        migrate(
          cache,
          onceWhile('waiting', () => cache.close()),
        ),
      ).rejects.toThrow('closed during its migration')
      expect(await newClient().get('key')).toBe(1)
    }))

  it.each<object>([
    { onProgress: 1 },
    { signal: {} },
    { force: 'yes' },
    { discard: 1 },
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
      expect(stateOn(node)).toBe('mixed')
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
          onceWhile('waiting', () => Object.assign(fields, { evicted_keys: 9 })),
        ),
      ).rejects.toThrow('has evicted 2 keys')
      expect(old.get('key')).toBe(1)
    }))

  it('keeps an entry if the server has no room for its larger replacement', () =>
    simulate(ONE_SERVER, async ({ node, old, newClient }) => {
      old.set('key', 1)
      const fillUp = () => {
        node.refusal = 'OOM'
      }
      await expect(migrate(newClient(), onceWhile('waiting', fillUp))).rejects.toMatchObject({ code: 'OOM' })
      node.heal()
      expect(await newClient().get('key')).toBe(1)
    }))
})
