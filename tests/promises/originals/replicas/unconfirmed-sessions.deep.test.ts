/** If only an unreachable replica can confirm a session, its requests fail for 30 seconds, and it's then deleted. */
import { promisify } from 'node:util'
import type { Cache } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import { describe, expect, it } from 'vitest'
import { ALL_BYSTANDERS, countBystanders } from '#kit/simulated/bystanders.js'
import { onStandalone, type Standalone } from '#kit/simulated/standalone.js'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'
import { Placement } from '../../../../packages/distributed/src/redis/operations/placement.js'

const SESSION = { cookie: { originalMaxAge: null }, user: 'ada' }
const IDS = ['first', 'second', 'absent visitor']
const LOSES_RELOADABLE =
  'a repair discards reloadable entries if one replica has restarted, and the other missed writes'

function storeOn(cache: Cache) {
  const store = new SessionStore(cache)
  const get = promisify(store.get.bind(store))
  return {
    /** Resolves to the session's user, to `'nobody'`, or to the error's code. */
    visit: (id: string): Promise<string> =>
      get(id).then(
        (session) => session?.user ?? 'nobody',
        (error) => error.code,
      ),
    logIn: (id: string) => promisify(store.set.bind(store))(id, SESSION),
    touch: (id: string) => promisify(store.touch.bind(store))(id, SESSION),
  }
}

type Visit = (id: string) => Promise<string>

const PROCESSES: Record<string, (setup: Standalone) => Visit> = {
  'one long-running process': ({ open }) => storeOn(open()).visit,
  'a process per request':
    ({ open }) =>
    async (id) => {
      await using cache = open()
      return await storeOn(cache).visit(id)
    },
}

/** Restarts one replica, and stops the other before the resync. */
function hurryRestart({ first, second }: Standalone): void {
  first.hasAppendOnlyFile = true
  first.restartWithAllData()
  second.goDown()
}

describe.each(Object.keys(PROCESSES))('with %s', (kind) => {
  const inOutage = (test: (setup: Standalone, visit: Visit) => Promise<void>): Promise<void> =>
    onStandalone({ servers: 2, losesBystanders: LOSES_RELOADABLE }, async (setup) => {
      for (const id of IDS) await storeOn(setup.cache).logIn(id)
      hurryRestart(setup)
      await test(setup, PROCESSES[kind]!(setup))
      setup.testbed.endFailures()
      expect((await countBystanders(setup.open())).sessions).toBe(ALL_BYSTANDERS.sessions)
    })

  async function recover({ testbed, second, repair }: Standalone): Promise<void> {
    second.comeBack()
    await testbed.sleep(3000)
    await repair()
  }

  it('requests fail, and every session stays, if the replica returns within 30 seconds', () =>
    inOutage(async (setup, visit) => {
      expect(await visit('first')).toBe('UNCONFIRMED')
      await setup.testbed.sleep(20_000)
      expect(await visit('first')).toBe('UNCONFIRMED')
      await recover(setup)
      for (const id of IDS) expect(await visit(id)).toBe('ada')
      expect(await countBystanders(setup.open())).toEqual(ALL_BYSTANDERS)
    }))

  it('after 30 seconds, visitors can log in again, and only their old sessions never return', () =>
    inOutage(async (setup, visit) => {
      expect(await visit('first')).toBe('UNCONFIRMED')
      await setup.testbed.sleep(30_000)
      expect([await visit('first'), await visit('second'), await visit('first')]).toEqual([
        'nobody',
        'nobody',
        'nobody',
      ])
      await storeOn(setup.cache).logIn('new')
      expect(await visit('new')).toBe('ada')
      await setup.testbed.sleep(900_000)
      await recover(setup)
      const users = await Promise.all([...IDS, 'new'].map(storeOn(setup.open()).visit))
      expect(users).toEqual(['nobody', 'nobody', 'ada', 'ada'])
    }))

  it("the wait doesn't start again during a long outage", () =>
    inOutage(async ({ testbed }, visit) => {
      await visit('first')
      for (const id of IDS) {
        await testbed.sleep(400_000)
        expect(await visit(id)).toBe('nobody')
      }
    }))

  it('a second outage gets a full wait', () =>
    inOutage(async (setup, visit) => {
      await visit('first')
      await recover(setup)
      await setup.testbed.sleep(60_000)
      hurryRestart(setup)
      expect([await visit('first'), await visit('second')]).toEqual(['UNCONFIRMED', 'UNCONFIRMED'])
    }))
})

it('the wait ends once a session that it was for is found again', () =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { testbed, cache, second } = setup
    const { logIn, visit } = storeOn(cache)
    await logIn('first')
    hurryRestart(setup)
    await visit('first')
    const countdowns = cache.namespace('session-outages', { originals: true })
    expect(await countdowns.has(second.id)).toBe(true)
    second.comeBack()
    await testbed.sleep(3000)
    expect([await visit('first'), await countdowns.has(second.id)]).toEqual(['ada', false])
  }))

it("the end of a request that loaded its session earlier doesn't fail, or delete the session", () =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { logIn, touch, visit } = storeOn(setup.cache)
    await logIn('first')
    hurryRestart(setup)
    await touch('first')
    setup.second.comeBack()
    await setup.testbed.sleep(3000)
    expect(await visit('first')).toBe('ada')
  }))

it('an outage of all replicas deletes no session, however long it lasts', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second }) => {
    const { logIn, visit } = storeOn(cache)
    await logIn('first')
    for (const node of [first, second]) node.goDown()
    await visit('first')
    await testbed.sleep(60_000)
    expect(await visit('first')).not.toBe('nobody')
    for (const node of [first, second]) node.comeBack()
    await testbed.sleep(6000)
    expect(await visit('first')).toBe('ada')
  }))

it('on three servers, only the sessions of the two affected replicas wait and are deleted', () =>
  onStandalone({ servers: 3 }, async (setup) => {
    const ids = Array.from({ length: 20 }, (_, index) => `visitor ${index}`)
    for (const id of ids) await storeOn(setup.cache).logIn(id)
    hurryRestart(setup)
    const visit = PROCESSES['a process per request']!(setup)
    const before = await Promise.all(ids.map(visit))
    expect(new Set(before)).toEqual(new Set(['ada', 'UNCONFIRMED']))
    await setup.testbed.sleep(30_000)
    expect(await Promise.all(ids.map(visit))).toEqual(before.map((user) => (user === 'ada' ? user : 'nobody')))
  }))

describe.each(['keep running', 'start afterward', 'live for one request'])(
  'if one replica is cut off, and the other restarts empty, with processes that %s',
  (life) => {
    /** @param test - Starts once the cache accepts calls, which new processes take for a new cache. */
    const inOutage = (test: (setup: Standalone, visit: Visit) => Promise<void>): Promise<void> =>
      onStandalone({ servers: 2, losesBystanders: LOSES_RELOADABLE }, async (setup) => {
        const { testbed, cache, first, second, open } = setup
        for (const id of IDS) await storeOn(cache).logIn(id)
        if (life !== 'keep running') await cache.close()
        second.goDown()
        first.restartEmpty()
        const visit =
          life === 'live for one request'
            ? PROCESSES['a process per request']!(setup)
            : storeOn(life === 'keep running' ? cache : open()).visit
        if (life !== 'keep running') {
          expect(await visit('first')).toBe('UNCONFIRMED')
          await testbed.sleep(33_000)
        }
        await test(setup, visit)
      })

    it.each([0, 900_000])('a session is only reported as missing once it is gone, even %i ms later', (outage) =>
      inOutage(async ({ testbed, second, open }, visit) => {
        expect(await visit('first')).toBe('UNCONFIRMED')
        await testbed.sleep(31_000)
        expect(await visit('first')).toBe('nobody')
        await using other = open('login')
        await storeOn(other).logIn('new')
        expect(await visit('new')).toBe('ada')
        await testbed.sleep(outage)
        second.comeBack()
        await testbed.sleep(6000)
        expect([await visit('first'), await visit('new')]).toEqual(['nobody', 'ada'])
      }),
    )

    it('every session stays if the other replica returns within 30 seconds', () =>
      inOutage(async ({ testbed, second }, visit) => {
        expect(await visit('first')).toBe('UNCONFIRMED')
        second.comeBack()
        await testbed.sleep(6000)
        for (const id of IDS) expect(await visit(id)).toBe('ada')
      }))

    it('the empty replica is trusted again once it has been resynced', () =>
      inOutage(async ({ testbed, second, open, keepBusy }, visit) => {
        await visit('first')
        second.comeBack()
        await keepBusy(open('busy'), 60_000)
        second.goDown()
        await testbed.sleep(3000)
        expect(await visit('unknown')).toBe('nobody')
      }))
  },
)

it("a session's read doesn't adopt the miss of the renewals that it waits for", () =>
  onStandalone({ servers: 2, losesBystanders: LOSES_RELOADABLE }, async ({ cache, first, second }) => {
    const { logIn, touch, visit } = storeOn(cache)
    await logIn('first')
    second.goDown()
    first.restartEmpty()
    const [, , user] = await Promise.all([touch('first'), touch('first'), visit('first')])
    expect(user).toBe('UNCONFIRMED')
  }))

it('a cache that starts beside a dead server still counts, adds, and reports other misses', () =>
  inVirtualTime({ servers: 2 }, async (testbed) => {
    testbed.node('n1:1').goDown()
    const { cache } = testbed.client('new')
    await cache.start()
    const jobs = (cache as Cache).namespace<number>('jobs', { originals: true })
    const placement = new Placement(['n1:1', 'n2:1'])
    const tag = ['a', 'b', 'c', 'd', 'e', 'f'].find((each) => placement.order(each)[0] === 'n2:1')
    const results = [jobs.get('absent'), jobs.increment(`{${tag}}count`), jobs.add(`{${tag}}job`, 1)]
    expect(await Promise.all(results)).toEqual([undefined, 1, true])
  }))

it.each(Object.keys(PROCESSES))('an intact replica alone confirms that a session is missing, with %s', (kind) =>
  onStandalone({ servers: 2 }, async (setup) => {
    setup.second.goDown()
    expect(await PROCESSES[kind]!(setup)('unknown')).toBe('nobody')
  }),
)

it('the wait also ends if two of three replicas are down, and the third has restarted empty', () =>
  onStandalone({ servers: 3, replicationFactor: 3, losesBystanders: LOSES_RELOADABLE }, async (setup) => {
    const { logIn, visit } = storeOn(setup.cache)
    await logIn('first')
    for (const node of [setup.second, setup.third]) node.goDown()
    setup.first.restartEmpty()
    expect(await visit('first')).toBe('UNCONFIRMED')
    await setup.testbed.sleep(31_000)
    expect(await visit('first')).toBe('nobody')
  }))
