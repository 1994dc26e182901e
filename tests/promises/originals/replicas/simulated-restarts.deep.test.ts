/** Replicas with append-only files keep sessions through restarts, and never bring a deleted one back. */
import type { Cache } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { delayCommands, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import { recordEvents } from '#kit/simulated/events.js'
import { type Layout, MAJORITY, notesOn, onStandalone, type Standalone } from '#kit/simulated/standalone.js'
import type { SimulatedNode } from '#kit/simulated/virtual-time.js'
import { census, INTACT, KEPT, LOGGED_OUT, logIn, logOut, outcomesOf, sessionsOf } from './logins.js'

const TWO: Layout = { servers: 2 }
/** Long enough for tombstones to expire, in ms. */
const LATER = 600_000
const NONE_RETURN = INTACT.loggedOut

/** Runs a test after everyone has logged in, each server has been backed up, and half of them have logged out. */
function afterLogouts(layout: Layout, test: (setup: Standalone) => Promise<void>): Promise<void> {
  return onStandalone({ ...layout, losesBystanders: 'restarts discard reloadable entries' }, async (setup) => {
    const { testbed, cache } = setup
    await logIn(cache)
    await testbed.sleep(100)
    for (const node of testbed.nodes) {
      node.hasAppendOnlyFile = true
      node.takeSnapshot()
    }
    await logOut(cache)
    await testbed.sleep(LATER)
    await test(setup)
  })
}

function restartAll({ testbed }: Standalone): void {
  for (const node of testbed.nodes) node.restartWithAllData()
}

describe.each<[string, Layout]>([
  ['two servers', TWO],
  ['three servers', { servers: 3 }],
  ['three replicas', { servers: 3, replicationFactor: 3 }],
  ['majority quorums', MAJORITY],
])('with %s', (_, layout) => {
  it('restarting all servers keeps the sessions, and discards reloadable entries', () =>
    afterLogouts(layout, async (setup) => {
      restartAll(setup)
      expect([await census(setup.open()), await census(setup.cache)]).toEqual([INTACT, INTACT])
      expect(await setup.cache.get('key')).toBeUndefined()
    }))

  it("a process that doesn't use the sessions resyncs them, so that they survive a server's replacement", () =>
    afterLogouts(layout, async (setup) => {
      await setup.cache.close()
      restartAll(setup)
      await setup.keepBusy(setup.open('worker'), 4000)
      expect(setup.testbed.nodes.flatMap(notesOn)).toEqual([])
      setup.first.restartEmpty()
      expect(await census(setup.open())).toEqual(INTACT)
    }))

  it('no deleted session returns if one server starts from a backup while the others restart', () =>
    afterLogouts(layout, async (setup) => {
      restartAll(setup)
      setup.first.restartFromSnapshot()
      expect(await census(setup.open())).toEqual(INTACT)
      await setup.repair()
      expect(await census(setup.cache)).toEqual(INTACT)
    }))

  it('no deleted session returns if each server starts from a backup, with a resync in between', () =>
    afterLogouts(layout, async ({ testbed, open, repair }) => {
      for (const node of testbed.nodes) {
        node.restartFromSnapshot()
        await repair()
      }
      expect(await census(open())).toEqual(INTACT)
    }))
})

it('sessions survive several restarts in a row without a resync', () =>
  afterLogouts(TWO, async (setup) => {
    for (const node of setup.testbed.nodes) rejectCommands(node, /^SCAN/, 'ERR try later')
    for (let restarts = 0; restarts < 3; restarts++) {
      restartAll(setup)
      await setup.cache.get('absent')
    }
    expect(await census(setup.open())).toEqual(INTACT)
  }))

it('sessions that are renewed, saved, or created between the two shutdowns survive', () =>
  afterLogouts(TWO, async (setup) => {
    const { testbed, cache, first, second } = setup
    const sessions = sessionsOf(cache)
    first.goDown()
    await Promise.all([sessions.touch(KEPT[0]!, '40d'), sessions.set(KEPT[1]!, 'saved', { tags: ['all'] })])
    await Promise.all([sessions.set('new', 'created'), sessions.delete(KEPT[2]!)])
    second.goDown()
    restartAll(setup)
    first.comeBack()
    await setup.keepBusy(cache, 3000)
    second.comeBack()
    await setup.keepBusy(cache, 6000)
    await testbed.sleep(LATER)
    const found = await sessionsOf(setup.open()).getMany([...KEPT.slice(0, 3), 'new'])
    expect([...found.values()]).toEqual([KEPT[0], 'saved', undefined, 'created'])
  }))

it('sessions that are saved between the two shutdowns survive a restart that takes minutes', () =>
  afterLogouts(TWO, async (setup) => {
    const { testbed, cache, first, second } = setup
    const sessions = sessionsOf(cache)
    first.goDown()
    for (const id of KEPT) await sessions.set(id, 'saved', { ttl: '30d', tags: ['all'] })
    second.goDown()
    await testbed.sleep(120_000)
    restartAll(setup)
    for (const node of testbed.nodes) node.comeBack()
    await setup.keepBusy(cache, 6000)
    expect([...(await sessionsOf(setup.open()).getMany(KEPT)).values()]).toEqual(KEPT.map(() => 'saved'))
  }))

it.each<[string, (sessions: Cache<string>) => Promise<boolean>]>([
  ['touch', (sessions) => sessions.touch(KEPT[0]!, '1s')],
  ['expire', (sessions) => sessions.expire(KEPT[0]!)],
])('%s rejects, instead of reporting that an unconfirmed session is missing', (_, change) =>
  afterLogouts(TWO, async (setup) => {
    const { cache, second, keepBusy } = setup
    restartAll(setup)
    second.goDown()
    await expect(change(sessionsOf(cache))).rejects.toMatchObject({ code: 'UNCONFIRMED' })
    second.comeBack()
    await keepBusy(cache, 3000)
    expect(await census(cache)).toEqual(INTACT)
  }),
)

it("a server that starts first doesn't report the sessions of the others as missing", () =>
  afterLogouts({ servers: 3 }, async (setup) => {
    const { testbed, cache, keepBusy } = setup
    restartAll(setup)
    for (const node of testbed.nodes.slice(1)) node.goDown()
    await keepBusy(cache, 3000)
    // The running server isn't a replica of every session.
    expect(await outcomesOf(cache, KEPT)).toEqual({ UNCONFIRMED: 11, CONNECTION: 9 })
    const logins = await Promise.allSettled(LOGGED_OUT.map((id) => sessionsOf(cache).set(id, 'logged in again')))
    const loggedIn = LOGGED_OUT.filter((_, i) => logins[i]!.status === 'fulfilled')
    expect(await outcomesOf(cache, loggedIn)).toEqual({ found: loggedIn.length })
  }))

it("a counter keeps an increment that only one server's file has", () =>
  afterLogouts(TWO, async (setup) => {
    const { client, cache, second, open } = setup
    await sessionsOf(cache).increment('key', 10)
    second.goDown()
    await sessionsOf(cache).increment('key', 5)
    client.process.die()
    restartAll(setup)
    second.comeBack()
    expect(await sessionsOf(open()).increment('key')).toBe(16)
  }))

it("sessions that were stored without `originals` are protected once they're opened with it", () =>
  afterLogouts(TWO, async (setup) => {
    const { cache, open } = setup
    for (const name of ['used before', 'used after']) await cache.namespace(name).set('idle', 'kept')
    await open().namespace('used before', { originals: true }).get('another')
    await setup.testbed.sleep(100)
    restartAll(setup)
    await setup.repair()
    expect(await open().namespace('used after', { originals: true }).get('idle')).toBe('kept')
    setup.first.restartEmpty()
    expect(await open().namespace('used before', { originals: true }).get('idle')).toBe('kept')
  }))

it("a sweep doesn't remove sessions that await a resync", () =>
  afterLogouts(TWO, async (setup) => {
    const { testbed, cache, first } = setup
    rejectCommands(setup.second, /^SCAN/, 'ERR try later')
    restartAll(setup)
    await sessionsOf(cache).set('immortal', 'value', { ttl: Number.POSITIVE_INFINITY, tags: ['gone'] })
    await sessionsOf(cache).deleteByTag('gone')
    await testbed.sleep(35_000)
    expect([first.engine.has('mtaio/logins:immortal'), await census(cache)]).toEqual([false, INTACT])
  }))

describe('if one server starts from a backup, no deleted session returns', () => {
  it.each<[string, (other: SimulatedNode, setup: Standalone) => unknown]>([
    ['is healthy', () => undefined],
    ['is replaced', (other) => other.restartEmpty()],
    [
      'loads an old snapshot',
      (other) => {
        other.hasAppendOnlyFile = false
        other.restartFromSnapshot()
      },
    ],
    [
      'has missed a write',
      async (other, { cache }) => {
        other.goDown()
        await cache.set('key', 'new')
        await cache.close()
        other.comeBack()
      },
    ],
  ])('while the other %s', (_, disturb) =>
    afterLogouts(TWO, async (setup) => {
      setup.first.restartFromSnapshot()
      await disturb(setup.second, setup)
      const reader = setup.open()
      expect(await outcomesOf(reader, LOGGED_OUT)).toEqual(NONE_RETURN)
      await setup.repair()
      expect(await outcomesOf(reader, LOGGED_OUT)).toEqual(NONE_RETURN)
    }),
  )

  it('while the other is down, and reads reject until it is back', () =>
    afterLogouts(TWO, async ({ cache, first, second, keepBusy }) => {
      second.goDown()
      first.restartFromSnapshot()
      expect(await census(cache)).toEqual({ kept: { UNCONFIRMED: 20 }, loggedOut: { UNCONFIRMED: 20 } })
      second.comeBack()
      await keepBusy(cache, 3000)
      expect(await census(cache)).toEqual(INTACT)
    }))

  it.each(['deleteByTag', 'deleteByPrefix', 'clear'] as const)('after %s', (remove) =>
    afterLogouts(TWO, async (setup) => {
      const sessions = sessionsOf(setup.cache)
      await (remove === 'clear' ? sessions.clear() : sessions[remove](remove === 'deleteByTag' ? 'all' : 'visitor'))
      await setup.cache.close()
      await setup.testbed.sleep(LATER)
      restartAll(setup)
      setup.first.restartFromSnapshot()
      expect(await outcomesOf(setup.open(), KEPT)).toEqual({ missing: 20 })
    }),
  )

  it('even if a load has since given the key a lower version', () =>
    afterLogouts(TWO, async ({ cache, first, open }) => {
      await sessionsOf(cache).getOrSet(LOGGED_OUT[0]!, () => 'loaded', { tags: ['all'] })
      first.restartFromSnapshot()
      expect(await sessionsOf(open()).get(LOGGED_OUT[0]!)).not.toBe(LOGGED_OUT[0])
    }))

  it.each<[string, number, (sessions: Cache<string>) => Promise<unknown>]>([
    ['a logout', LATER, (sessions) => sessions.delete('late')],
    ['a save that has expired', 60_000, (sessions) => sessions.set('late', 'ending', '1s')],
  ])('even if the other server is only told that it missed the login after %s', (_, delay, end) =>
    afterLogouts(TWO, async ({ testbed, cache, first, second, open, keepBusy }) => {
      testbed.network.cut('main', second.id, 'both')
      await sessionsOf(cache).set('late', 'value')
      first.takeSnapshot()
      await end(sessionsOf(open()))
      await testbed.sleep(delay)
      testbed.network.heal()
      await keepBusy(cache, 6000)
      first.restartFromSnapshot()
      expect(await sessionsOf(open('reader')).get('late')).toBeUndefined()
    }),
  )
})

it('after every replica is restored from a backup, clear removes the sessions', () =>
  afterLogouts(TWO, async ({ testbed, cache, open }) => {
    for (const node of testbed.nodes) node.restartFromSnapshot()
    await sessionsOf(cache).clear()
    expect(await census(open())).toEqual({ kept: { missing: 20 }, loggedOut: NONE_RETURN })
  }))

it('a repair scan starts over if the server that it scans restarts', () =>
  afterLogouts(TWO, async ({ cache, first, second, open, keepBusy }) => {
    await cache.setMany(new Map(Array.from({ length: 600 }, (_, i) => [`entry ${i}`, 'value'])))
    first.goDown()
    await cache.delete('key')
    await cache.close()
    first.comeBack()
    const scans = recordCommands(first, /^SCAN/)
    const secondPage = delayCommands(first, /^SCAN [1-9]/, 1000, { times: 1 })
    const repairer = open()
    await keepBusy(repairer, 1000)
    first.restartWithAllData()
    const sourceScans = recordCommands(second, /^SCAN/)
    while (sourceScans.length === 0) await keepBusy(repairer, 500)
    expect([secondPage.count, scans.filter((line) => line.startsWith('SCAN 0 ')).length >= 2]).toEqual([1, true])
  }))

describe('an error event', () => {
  it.each<[string, (node: SimulatedNode) => void]>([
    ['snapshots', (node) => node.restartFromSnapshot()],
    ['no data', (node) => node.restartEmpty()],
    [
      'append-only files on new disks',
      (node) => {
        node.hasAppendOnlyFile = true
        node.restartEmpty()
      },
    ],
  ])('reports once that sessions are lost if both servers restart with %s', (_, restart) =>
    afterLogouts(TWO, async ({ testbed, cache, events, keepBusy }) => {
      await keepBusy(cache, 1000)
      for (const node of testbed.nodes) {
        node.hasAppendOnlyFile = false
        restart(node)
      }
      expect(await outcomesOf(cache, KEPT)).toEqual({ missing: 20 })
      await keepBusy(cache, 3000)
      expect(events.codes).toEqual(['DISCARDED'])
    }),
  )

  it("comes from the resyncing process, even if it doesn't use the sessions", () =>
    afterLogouts(TWO, async ({ testbed, cache, open, keepBusy }) => {
      await cache.close()
      for (const node of testbed.nodes) {
        node.hasAppendOnlyFile = false
        node.restartWithAllData()
      }
      const worker = open()
      const { errors } = recordEvents(worker)
      await keepBusy(worker, 3000)
      expect(errors).toMatchObject([{ code: 'DISCARDED', message: expect.not.stringContaining('visitor') }])
    }))

  it("isn't emitted if the restarts lose nothing", () =>
    afterLogouts(TWO, async (setup) => {
      const { testbed, cache, events, keepBusy } = setup
      restartAll(setup)
      await keepBusy(cache, 5000)
      for (const node of testbed.nodes) {
        node.hasAppendOnlyFile = false
        node.restartEmpty()
        await keepBusy(cache, 5000)
      }
      expect([await census(cache), events.codes]).toEqual([INTACT, []])
    }))
})
