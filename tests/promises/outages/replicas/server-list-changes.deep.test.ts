/**
 * The server list only changes on request. Meanwhile, no read is stale, each race has one winner, and no session is lost.
 */
import { CacheConnectionError } from '@mtaio/exceptions'
import { describe, expect, it, vi } from 'vitest'
import { type DeployClient, DeployTraffic } from '#kit/clients/deploy-traffic.js'
import { openCacheWithFixedIds } from '#kit/clients/open-cache.js'
import { allowUnconfirmed } from '#kit/clients/unconfirmed.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { ALL_BYSTANDERS, countBystanders } from '#kit/simulated/bystanders.js'
import { delayCommands, interceptCommands, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import { recordEvents } from '#kit/simulated/events.js'
import { entriesOn, manyEntries, notesOn, onStandalone, recordOn } from '#kit/simulated/standalone.js'
import { inVirtualTime, type SimulatedNode, type Testbed } from '#kit/simulated/virtual-time.js'
import { isSameList } from '../../../../packages/distributed/src/redis/format/server-list.js'
import { repair } from '../../../../packages/distributed/src/redis/replication/repair/repair.js'

/** The numbers of the servers, and the `replicationFactor` unless it's the default. */
type List = readonly [servers: string, replicationFactor?: number]

const idsOf = ([servers]: List): string[] => [...servers].map((number) => `n${number}:1`)

function start(testbed: Testbed, list: List) {
  const [, replicationFactor] = list
  const settings = { defaultTtl: '1d', ...(replicationFactor && { replicationFactor }) }
  const client = testbed.client('client', settings, { nodes: idsOf(list) })
  return { ...client, usedIds: () => client.set.all.map(({ id }) => id) }
}

/** Starts a process that has the servers in `whole`, and asks for those in `kept`, like `mtaio repair --remove`. */
function startRemoving(
  testbed: Testbed,
  whole: readonly string[],
  kept: readonly string[],
  replicationFactor?: number,
) {
  const client = testbed.client('operator', replicationFactor ? { replicationFactor } : {}, { nodes: whole })
  for (const id of whole) if (!kept.includes(id)) client.set.removeNode(id)
  return client
}

/** Switches to a list in a process that then exits. */
async function switchTo(testbed: Testbed, whole: List, kept: List = whole): Promise<void> {
  const { set, process } = startRemoving(testbed, idsOf(whole), idsOf(kept), kept[1])
  await repair(set)
  process.die()
}

/** Removes a server from a cache that uses all servers, and closes before the resync. */
async function removeWithoutResync(testbed: Testbed, removed: SimulatedNode): Promise<void> {
  const whole = testbed.nodes.map(({ id }) => id)
  const { cache, set } = startRemoving(
    testbed,
    whole,
    whole.filter((id) => id !== removed.id),
  )
  await cache.start()
  while (set.lists.stored!.list.ids.includes(removed.id)) {
    set.lists.refresh()
    set.lists.follow()
    await testbed.sleep(200)
  }
  await cache.close()
}

async function runFor(testbed: Testbed, traffic: DeployTraffic, caches: DeployClient[], seconds: number, pause = 900) {
  for (const end = testbed.time.now + seconds * 1000; testbed.time.now < end; await testbed.sleep(pause))
    await traffic.round(caches)
}

describe.each<[string, before: List, whole: List, after?: List]>([
  ['adds a server', ['12'], ['123']],
  ['adds two servers', ['12'], ['1234']],
  ['adds a second server', ['1'], ['12']],
  ['adds a second server without replication', ['1'], ['12', 1]],
  ['adds a server without replication', ['12', 1], ['123', 1]],
  ['removes a server', ['123'], ['123'], ['12']],
  ['removes two servers', ['1234'], ['1234'], ['12']],
  ['removes one of two servers', ['12'], ['12'], ['2']],
  ['removes a server without replication', ['123', 1], ['123', 1], ['12', 1]],
  ['replaces a server', ['123'], ['1234'], ['124']],
  ['replaces one of two servers', ['12'], ['123'], ['13']],
  ['raises the replication factor', ['123', 1], ['123', 2]],
  ['lowers the replication factor', ['123', 3], ['123', 2]],
])('an operator who %s', (_, before, whole, after = whole) => {
  it('changes nothing by deploying, and keeps all promises while repair() switches the list', () =>
    inVirtualTime({ servers: 4 }, async (testbed) => {
      const traffic = new DeployTraffic()
      const old = start(testbed, before)
      await traffic.begin(old.cache)
      const listBefore = old.set.lists.wanted
      const fleet = [start(testbed, whole), start(testbed, whole)]
      const caches = fleet.map(({ cache }) => cache)
      await runFor(testbed, traffic, [old.cache, ...caches], 10, 300)
      await runFor(testbed, traffic, [old.cache, ...caches], 120, 8000)
      await old.cache.close()
      await runFor(testbed, traffic, caches, 120, 8000)
      const { set, usedIds } = fleet[0]!
      expect(set.lists.stored!.list).toEqual(listBefore)

      let isOver = false
      const switching = switchTo(testbed, whole, after).finally(() => (isOver = true))
      while (!isOver) await runFor(testbed, traffic, caches, 1, 700)
      await switching
      // Processes that still have a removed server don't bring it back.
      await runFor(testbed, traffic, caches, 120, 8000)
      const final = start(testbed, after)
      expect([usedIds(), set.deps.quorums.replicationFactor]).toEqual([idsOf(after), final.set.wantedFactor])
      expect(traffic.rejections).toBe(0)
      await testbed.sleep(600_000)
      await traffic.end(final.cache)
    }))
})

it("reordering the servers isn't a change", () =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const traffic = new DeployTraffic()
    const caches = [start(testbed, ['123']).cache, start(testbed, ['312']).cache]
    const { errors } = recordEvents(caches[1]!)
    await traffic.begin(caches[0]!)
    await runFor(testbed, traffic, caches, 3)
    expect([traffic.rejections, errors]).toEqual([0, []])
  }))

it('a client with a longer list follows a long-running client of one server, and reports the difference once', () =>
  inVirtualTime({ servers: 2 }, async (testbed) => {
    const entries = manyEntries(30)
    const readFor = async (duration: number, caches: DeployClient[]): Promise<void> => {
      for (let seconds = 0; seconds < duration; seconds += 20) {
        for (const cache of caches) expect(await cache.getMany(entries.keys())).toEqual(entries)
        await testbed.sleep(20_000)
      }
    }
    const old = start(testbed, ['1']).cache
    const oldEvents = recordEvents(old)
    await old.setMany(entries)
    // By then, the server only shows that it's used alone if the client has renewed that sign.
    await readFor(160, [old])
    const { cache } = start(testbed, ['12', 1])
    const { errors } = recordEvents(cache)
    await readFor(240, [cache, old])
    const message = expect.stringMatching(/uses the nodes n1:1 with .* was given n1:1, n2:1 with/)
    expect([errors, oldEvents.errors]).toMatchObject([[{ code: 'OTHER_NODES', message }], []])
  }))

it.each<[string, List, List]>([
  ['an added server', ['12'], ['123']],
  ['a removed server', ['123'], ['12']],
])("rolling back %s doesn't revive its old copies, even if every process exits after one round", (_, before, after) =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const traffic = new DeployTraffic()
    const job = async (list: List, work: (cache: DeployClient) => Promise<unknown>): Promise<string[]> => {
      const { cache, process, usedIds } = start(testbed, list)
      await work(cache)
      await testbed.sleep(50)
      process.die()
      await testbed.sleep(400_000)
      return usedIds()
    }
    await job(before, (cache) => traffic.begin(cache))
    for (const list of [after, before]) {
      // Each of these processes only makes the request. The next one finds the step due, and completes it.
      for (let requests = 0; requests < 2; requests++) {
        const { cache, set, process } = startRemoving(testbed, idsOf(['123']), idsOf(list))
        set.lists.requestChange()
        await cache.start()
        await testbed.sleep(50)
        process.die()
        await testbed.sleep(400_000)
      }
      for (let jobs = 0; jobs < 5; jobs++) await job(list, (cache) => traffic.round([cache]))
      expect(await job(list, (cache) => traffic.end(cache))).toEqual(idsOf(list))
    }
  }),
)

it('a server that restarted while it was the only one keeps its entries when it gets a replica again', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, open, repair }) => {
    await cache.close()
    await removeWithoutResync(testbed, second)
    first.takeSnapshot()
    first.restartFromSnapshot()
    await repair()
    first.goDown()
    expect(await open().get('key')).toBe('old')
  }))

describe('a client that lacks a listed server', () => {
  it.each<[string, List, List]>([
    ['one of two servers', ['12'], ['1']],
    ['two of three servers', ['123'], ['12']],
    ['one of three servers', ['123'], ['1']],
    ['two of three shards', ['123', 1], ['12', 1]],
    ['a new server instead', ['12'], ['13']],
  ])('is refused, and changes nothing, if it has %s', (_, whole, short) =>
    inVirtualTime({ servers: 3 }, async (testbed) => {
      const entries = manyEntries(30)
      const application = start(testbed, whole).cache
      await application.setMany(entries, { tags: ['tag'] })
      await application.close()
      const listsOn = () => idsOf(whole).map((id) => testbed.node(id).engine.peek('mtaio#//{notes}servers'))
      const before = listsOn()

      const { cache, set } = start(testbed, short)
      const calls = [
        () => cache.start(),
        () => cache.get('entry 0'),
        () => cache.set('entry 1', 'stray'),
        () => cache.delete('entry 2'),
        () => cache.deleteByTag('tag'),
        () => cache.deleteByPrefix('entry'),
        () => cache.clear(),
        () => repair(set),
      ]
      const refusal = { name: 'CacheConfigError', code: 'OTHER_NODES', message: expect.stringContaining('--remove') }
      for (const call of calls) {
        await expect(call()).rejects.toMatchObject(refusal)
        await testbed.sleep(20_000)
      }
      await cache.close()
      expect([listsOn(), await start(testbed, whole).cache.getMany(entries.keys())]).toEqual([before, entries])
    }),
  )

  it('is refused even if one of its own servers is down', () =>
    onStandalone({ servers: 3 }, async ({ testbed }) => {
      testbed.node('n2:1').goDown()
      await expect(start(testbed, ['12']).cache.get('key')).rejects.toMatchObject({ code: 'OTHER_NODES' })
    }))

  it.each([2, 3])('recovers without a restart once that one of %i servers is removed', (servers) =>
    onStandalone({ servers }, async ({ testbed, cache: application }) => {
      await application.close()
      const whole: List = ['123'.slice(0, servers)]
      const short: List = [whole[0].slice(0, -1)]
      const { cache } = start(testbed, short)
      await expect(cache.get('key')).rejects.toMatchObject({ code: 'OTHER_NODES' })
      await switchTo(testbed, whole, short)
      expect(await cache.get('key')).toBe('old')
    }),
  )

  it('waits in start() for a removal that was announced by a process that has exited', () =>
    onStandalone({ servers: 3 }, async ({ testbed, client }) => {
      const operator = startRemoving(testbed, idsOf(['123']), idsOf(['12']))
      await operator.cache.start()
      await testbed.sleep(500)
      operator.process.die()
      const { cache } = start(testbed, ['12'])
      await expect(cache.get('key')).rejects.toMatchObject({ code: 'UNCONFIRMED' })
      expect(await cache.getOrSet('key', () => 'loaded')).toBe('loaded')
      await cache.start()
      await cache.set('key', 'new')
      expect(await client.cache.get('key')).toBe('new')
    }))
})

it("a server isn't removed while the remaining one has missed a delete", () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, open, keepBusy }) => {
    first.goDown()
    await cache.delete('key')
    await cache.close()
    first.comeBack()
    await testbed.sleep(600_000)
    await keepBusy(open(), 10)
    const alone = testbed.client('alone', {}, { nodes: [first.id] }).cache
    await removeWithoutResync(testbed, second)
    expect([await alone.get('key'), notesOn(first)]).toEqual([undefined, []])
    await keepBusy(alone, 100)
  }))

it("adding a server waits while another has missed deletes, and doesn't revive them", () =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const entries = manyEntries(30)
    const deleted = [...manyEntries(15).keys()]
    const old = start(testbed, ['12']).cache
    await old.setMany(entries)
    await testbed.sleep(100)
    testbed.node('n1:1').goDown()
    await old.deleteMany(deleted)
    await old.close()
    await testbed.sleep(600_000)
    testbed.node('n1:1').comeBack()

    const { cache, set, usedIds } = start(testbed, ['123'])
    const expected = new Map([...entries].map(([key, value]) => [key, deleted.includes(key) ? undefined : value]))
    for (const id of idsOf(['12'])) rejectCommands(testbed.node(id), /^SCAN/, 'ERR try later')
    set.lists.requestChange()
    for (let seconds = 0; seconds < 60; seconds += 2) await Promise.all([cache.get('absent'), testbed.sleep(2000)])
    expect(usedIds()).toEqual(idsOf(['12']))
    testbed.endFailures()
    await repair(set)
    expect([usedIds(), await cache.getMany(entries.keys())]).toEqual([idsOf(['123']), expected])
  }))

describe('a removal while a remaining server awaits a resync', () => {
  const losesBystanders = 'only the removed server has some of them'

  it.each(['has exited', 'is running'])('proceeds if the server is dead, and the old client %s', (state) =>
    onStandalone({ servers: 3, losesBystanders }, async ({ testbed, cache, first, second, third, keepBusy }) => {
      third.goDown()
      first.restartEmpty()
      await keepBusy(cache, 3000)
      if (state === 'has exited') await cache.close()
      const { cache: next, set } = startRemoving(testbed, [first.id, second.id, third.id], [first.id, second.id])
      const { codes } = recordEvents(next)
      await Promise.all([repair(set), state === 'is running' && keepBusy(cache, 45_000)])
      expect([await next.get('key'), notesOn(first), notesOn(second)]).toEqual(['old', [], []])
      expect(codes).toContain('DISCARDED')
    }),
  )

  it('keeps waiting while another client reaches the server', () =>
    onStandalone({ servers: 3 }, async ({ testbed, client, cache, first, second, third, keepBusy }) => {
      first.goDown()
      await cache.set('key', 'new')
      const next = startRemoving(testbed, [first.id, second.id, third.id], [first.id, second.id]).cache
      testbed.network.cut('operator', third.id, 'both')
      const { codes } = recordEvents(next)
      await Promise.all([keepBusy(next, 40_000), keepBusy(cache, 40_000)])
      first.restartEmpty()
      first.comeBack()
      await Promise.all([keepBusy(next, 20_000), keepBusy(cache, 20_000)])
      expect(codes).not.toContain('DISCARDED')
      expect([await next.get('key'), client.set.all.length]).toEqual(['new', 2])
      await cache.close()
    }))

  it("doesn't revive a delete if the client then exits, and the server that has it goes down", () =>
    onStandalone({ servers: 3, losesBystanders }, async ({ testbed, cache, first, second, third }) => {
      first.goDown()
      await cache.delete('key')
      third.goDown()
      await cache.close()
      first.comeBack()
      const open = (name: string) => testbed.client(name, {}, { nodes: [first.id, second.id] }).cache
      await removeWithoutResync(testbed, third)
      second.goDown()
      expect(await open('reader').get('key')).toBeUndefined()
      second.comeBack()
    }))

  it.each([2, 3])("doesn't revive a delete that only the removed one of %i servers has", (servers) =>
    onStandalone({ servers, losesBystanders }, async ({ testbed, cache, first, second, open, keepBusy }) => {
      first.goDown()
      await cache.delete('key')
      await cache.close()
      // This client copies the note to the first server, but can't repair it.
      const witness = open()
      await keepBusy(witness, 3000)
      second.goDown()
      first.comeBack()
      await keepBusy(witness, 10_000)
      await witness.set('{key}later', 'kept')
      await witness.close()
      const nodes = testbed.nodes.filter((node) => node !== second).map(({ id }) => id)
      await removeWithoutResync(testbed, second)
      const next = testbed.client('next', {}, { nodes }).cache
      expect([await next.get('key'), await next.get('{key}later')]).toEqual([undefined, 'kept'])
    }),
  )
})

it("a dead server is removed even if its successor isn't up yet", () =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const old = start(testbed, ['12']).cache
    await old.set('key', 'old')
    await old.close()
    testbed.node('n3:1').goDown()
    testbed.node('n2:1').goDown()
    const { cache, set } = startRemoving(testbed, idsOf(['123']), idsOf(['13']))
    for (let seconds = 0; seconds < 50; seconds++)
      await Promise.all([cache.get('absent').catch(allowUnconfirmed), testbed.sleep(1000)])
    expect([await cache.get('key'), set.all.map(({ id }) => id)]).toEqual(['old', ['n1:1']])
  }))

it("a cache's first client stores its list, even if it closes at once", () =>
  inVirtualTime({ servers: 2 }, async (testbed) => {
    for (const node of testbed.nodes) delayCommands(node, /^EVALSHA.*\{notes\}servers/, 100)
    const { cache, process } = start(testbed, ['12'])
    await cache.get('key')
    await cache.close()
    process.die()
    for (const { engine } of testbed.nodes) expect(engine.keys()).toContain('mtaio#//{notes}servers')
  }))

it("a replica that only a queued delete has reached isn't taken for the only server", () =>
  inVirtualTime({ servers: 2 }, async (testbed) => {
    const [reached, other] = [testbed.node('n1:1'), testbed.node('n2:1')]
    // Without INFO, the client stores neither the list nor a run ID. Only the other server's format check finishes,
    // which is enough to send the queued delete.
    delayCommands(reached, /^(INFO|SCAN)/, Number.POSITIVE_INFINITY)
    delayCommands(other, /^(INFO|EVAL)/, Number.POSITIVE_INFINITY)
    const early = start(testbed, ['12'])
    await expect(early.cache.deleteByTag('tag')).rejects.toBeInstanceOf(CacheConnectionError)
    await testbed.sleep(5000)
    early.process.die()
    expect([reached, other].map(({ engine }) => engine.keys().includes('mtaio#//space'))).toEqual([true, false])
    testbed.endFailures()

    const { cache } = start(testbed, ['12'])
    const { codes } = recordEvents(cache)
    await cache.set('key', 'new')
    await testbed.sleep(100)
    expect([recordOn(reached), recordOn(other), codes]).toEqual(['new', 'new', []])
  }))

it("a steady cache doesn't write its list again, and reads it only with the notes", () =>
  onStandalone({ servers: 2 }, async ({ cache, first, keepBusy }) => {
    const commands = recordCommands(first, /\{notes\}servers/)
    await keepBusy(cache, 20_000)
    expect(commands.length).toBeGreaterThan(10)
    expect(commands.filter((command) => !/^MGET.*stand-in/.test(String(command)))).toEqual([])
  }))

it.each([
  ['"n2:1"', '"n3:1"'],
  ['"generation":0', '"generation":1'],
])('a list in which %s arrives as %s is ignored', (intact, damaged) =>
  onStandalone({ servers: 2 }, async ({ client: { set }, cache, first, keepBusy }) => {
    await keepBusy(cache, 2000)
    const before = set.lists.stored
    let damagedReplies = 0
    const damage = (value: unknown): unknown => {
      if (Array.isArray(value)) return value.map(damage)
      const text = value instanceof Uint8Array ? Buffer.from(value).toString('latin1') : ''
      if (!text.includes('"wishedAt"') || !text.includes(intact) || damagedReplies++ > 0) return value
      return Buffer.from(text.replace(intact, damaged), 'latin1')
    }
    interceptCommands(first, /\{notes\}servers/, (command, execute) => damage(execute(command)) as any)
    await keepBusy(cache, 10_000)
    expect(damagedReplies).toBeGreaterThan(0)
    expect(set.lists.stored).toEqual(before)
    expect(set.all.map(({ id }) => id)).toEqual(['n1:1', 'n2:1'])
  }),
)

it('a list that was stored without a checksum still places the entries', () =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const entries = manyEntries(30)
    const old = start(testbed, ['12', 1]).cache
    await old.setMany(entries)
    await old.close()
    for (const id of idsOf(['12'])) {
      const { engine } = testbed.node(id)
      const stored = Buffer.from(engine.peek('mtaio#//{notes}servers')!).toString('latin1')
      const unchecked = stored.replace(/,"checksum":-?\d+/, '')
      expect(unchecked).not.toBe(stored)
      engine.execute(['SET', 'mtaio#//{notes}servers', Buffer.from(unchecked, 'latin1')])
    }

    const { cache, set, usedIds } = start(testbed, ['123', 1])
    expect(await cache.getMany(entries.keys())).toEqual(entries)
    await repair(set)
    expect([usedIds(), await cache.getMany(entries.keys())]).toEqual([idsOf(['123']), entries])
  }))

describe('repair()', () => {
  it.each([1, 2])('completes addNode and removeNode with a replicationFactor of %i', (replicationFactor) =>
    inVirtualTime({ servers: 3 }, async (testbed) => {
      const { cache, set, usedIds } = start(testbed, ['12', replicationFactor])
      const entries = manyEntries(30)
      await cache.setMany(entries)
      set.addNode({ id: 'n3:1', host: 'n3', port: 1 })
      set.removeNode('n1:1')
      expect(await cache.getMany(entries.keys())).toEqual(entries)
      await repair(set)
      testbed.node('n1:1').goDown()
      expect([usedIds(), await cache.getMany(entries.keys())]).toEqual([['n2:1', 'n3:1'], entries])
      expect(testbed.nodes.slice(1).flatMap(entriesOn)).toHaveLength(30 * replicationFactor)
    }),
  )

  it('keeps two copies if one of two servers is removed before its successor is added', () =>
    inVirtualTime({ servers: 3 }, async (testbed) => {
      const { cache, set } = start(testbed, ['12'])
      await cache.setMany(manyEntries(30))
      set.removeNode('n2:1')
      await repair(set)
      set.addNode({ id: 'n3:1', host: 'n3', port: 1 })
      await repair(set)
      expect(idsOf(['13']).map((id) => entriesOn(testbed.node(id)).length)).toEqual([30, 30])
    }))

  it.each(['has resolved', 'was aborted'])("doesn't let its process change the list after it %s", (end) =>
    inVirtualTime({ servers: 3 }, async (testbed) => {
      await start(testbed, ['12']).cache.setMany(manyEntries(30))
      const { cache, set, usedIds } = start(testbed, ['123'])
      if (end === 'was aborted') await expect(repair(set, AbortSignal.abort())).rejects.toThrow('aborted')
      else await repair(set).then(() => switchTo(testbed, ['123'], ['12']))
      for (let seconds = 0; seconds < 120; seconds += 2) await Promise.all([cache.get('absent'), testbed.sleep(2000)])
      expect(usedIds()).toEqual(idsOf(['12']))
    }),
  )

  it('restores the second copies after a dead server is removed', () =>
    onStandalone({ servers: 3, losesBystanders: 'they are counted here' }, async (setup) => {
      const { client, first, third, openOnly } = setup
      first.goDown()
      client.set.removeNode(first.id)
      await repair(client.set)
      expect([recordOn(third), await countBystanders(openOnly(third))]).toEqual(['old', ALL_BYSTANDERS])
    }))

  it('rolls back an addition whose step was announced by a process that has exited', () =>
    onStandalone({ servers: 3, losesBystanders: 'they are counted here' }, async ({ testbed, cache, keepBusy }) => {
      await cache.close()
      await switchTo(testbed, ['123'], ['12'])
      const deployed = start(testbed, ['123'])
      deployed.set.lists.requestChange()
      while (deployed.set.lists.stored?.next === undefined) await keepBusy(deployed.cache, 500)
      await keepBusy(deployed.cache, 500)
      deployed.process.die()

      await switchTo(testbed, ['123'], ['12'])
      testbed.node('n3:1').goDown()
      await testbed.sleep(600_000)
      expect(await countBystanders(start(testbed, ['12']).cache)).toEqual(ALL_BYSTANDERS)
    }))

  it.each([1, 2])(
    "doesn't revive entries from their former servers after the tombstones have expired (replicationFactor %i)",
    (replicationFactor) =>
      inVirtualTime({ servers: 3 }, async (testbed) => {
        const keys = [...manyEntries(30).keys()]
        const old = start(testbed, ['12', replicationFactor]).cache
        await old.setMany(manyEntries(30))
        await old.close()
        const deployed = start(testbed, ['123', replicationFactor])
        const { lists } = deployed.set
        lists.requestChange()
        // Block the last step's resync, which would remove the former servers' copies.
        while (!isSameList(lists.stored?.list, lists.wanted)) {
          if (isSameList(lists.stored?.next?.list, lists.wanted))
            for (const node of testbed.nodes) rejectCommands(node, /^SCAN/, 'ERR try later')
          await Promise.all([deployed.cache.get('absent').catch(allowUnconfirmed), testbed.sleep(1000)])
        }
        await deployed.cache.deleteMany(keys)
        await deployed.cache.close()
        await testbed.sleep(600_000)
        testbed.endFailures()
        expect(testbed.nodes.flatMap(entriesOn)).not.toEqual([])

        const { cache, set } = start(testbed, ['123', replicationFactor])
        await repair(set)
        expect(new Set((await cache.getMany(keys)).values())).toEqual(new Set([undefined]))
      }),
  )

  it('rejects while a client with the old list is active', () =>
    inVirtualTime({ servers: 3 }, async (testbed) => {
      const traffic = new DeployTraffic()
      const { cache } = start(testbed, ['12'])
      await traffic.begin(cache)
      const repairing = expect(repair(start(testbed, ['123']).set)).rejects.toMatchObject({ code: 'OTHER_NODES' })
      await Promise.all([repairing, runFor(testbed, traffic, [cache], 70, 10_000)])
      expect([traffic.rejections, testbed.node('n3:1').engine.keys()]).toEqual([
        0,
        expect.not.arrayContaining(['mtaio#//space']),
      ])
    }))

  it('rejects if an added server is down, and leaves the entries where they are', () =>
    inVirtualTime({ servers: 3 }, async (testbed) => {
      await start(testbed, ['12', 1]).cache.setMany(manyEntries(30))
      testbed.node('n3:1').goDown()
      const { cache, set } = start(testbed, ['123', 1])
      await expect(repair(set)).rejects.toThrow('repair() could not finish')
      expect(await cache.getMany(manyEntries(30).keys())).toEqual(manyEntries(30))
    }))
})

it('addNode and removeNode reject a duplicate, an unknown server, and the only server', async () => {
  const nodes = await startNodes(3)
  const [used, other, unused] = nodes.map(({ port }, i) => ({ id: `server${i}`, host: '127.0.0.1', port }))
  const cache = openCacheWithFixedIds(nodes.slice(0, 2))
  expect(() => cache.addNode(used!)).toThrow('server0 is already a node')
  expect(() => cache.removeNode(unused!)).toThrow('server2 is not a node')
  cache.removeNode(used!)
  expect(() => cache.removeNode(other!)).toThrow('server1 cannot be removed, because it is the only node')
  cache.addNode(unused!)
  expect(cache.nodes).toEqual(['server1', 'server2'])
})

it("addNode logs in to the new server with the cache's password", async () => {
  const [used, added] = await startNodes(2, { password: 'secret' })
  const cache = openCacheWithFixedIds([used!], { password: 'secret', operationTimeout: 60 })
  recordEvents(cache)
  await cache.start()
  cache.addNode(added!.address)
  // This connects to the new server right away, but then waits for other clients to see the new list.
  const controller = new AbortController()
  const repairing = cache.repair({ signal: controller.signal }).catch(() => undefined)
  await vi.waitFor(() => expect(added!.getStats().items).toBeGreaterThan(0), { timeout: 20_000 })
  controller.abort()
  await repairing
})
