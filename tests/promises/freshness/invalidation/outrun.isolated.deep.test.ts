/** A client that's close to the server and keeps updating an entry can't outrun a distant client's removal. */
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'
import type { Cache, SetOptions } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import { DistributedCache, type DistributedCacheOptions } from '@mtaio/distributed'
import { describe, expect, it } from 'vitest'
import { startBackend } from '#kit/clients/every-backend.js'
import { openCacheWithFixedIds } from '#kit/clients/open-cache.js'
import { useCommand } from '#kit/clients/run-command.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { blockWith, evaluate } from '../../../repository/docs/printed.js'

/** Entries start at this number and only grow, so a smaller one isn't derived from the removed value. */
const OLD = 1e6
/** The pause between two rounds of updates, in ms, for which the distant client's requests are held back. */
const LATENCY = 20
const HELD = { what: 'silence', direction: 'requests' } as const
const TAGGED = { tags: ['t'] }
const PATIENT = { operationTimeout: 20 }
const MAJORITY = { replicationFactor: 3, readQuorum: 2, quorum: 'strict' } as const

type Call = (cache: Cache, key: string) => Promise<unknown>
interface Updater {
  readonly stored: SetOptions
  readonly update: Call
}

let serial = 0
const increment: Call = (cache, key) => cache.increment(key)
const commitWith =
  (tags: () => string[]): Call =>
  (cache, key) =>
    cache.transaction(
      async (txn) => {
        const old = await txn.get(key)
        if (old !== undefined) await txn.set(key, old + 1, { tags: tags() })
      },
      { retries: 50 },
    )

const UPDATERS = {
  transaction: { stored: TAGGED, update: commitWith(() => ['t']) },
  'transaction that adds a tag': { stored: TAGGED, update: commitWith(() => ['t', `new${serial++}`]) },
  increment: { stored: {}, update: increment },
  'tagged increment': { stored: TAGGED, update: increment },
  'sliding increment': { stored: { sliding: '1h' }, update: increment },
  touch: { stored: TAGGED, update: (cache, key) => cache.touch(key, '1h') },
  'sliding read': { stored: { ...TAGGED, sliding: '10s' }, update: (cache, key) => cache.get(key) },
  refresh: {
    stored: TAGGED,
    update: (cache, key) => cache.getOrSet(key, () => cache.get(key, 0), { ...TAGGED, force: true }),
  },
} satisfies Record<string, Updater>

type Remove = (cache: Cache, keys: string[]) => Promise<unknown>
const REMOVALS: Record<string, Remove> = {
  delete: (cache, keys) => Promise.all(keys.map((key) => cache.delete(key))),
  deleteMany: (cache, keys) => cache.deleteMany(keys),
  deleteByTag: (cache) => cache.deleteByTag('t'),
  expireByTag: (cache) => cache.expireByTag('t'),
  deleteByPrefix: (cache) => cache.deleteByPrefix('hot:'),
  clear: (cache) => cache.clear(),
}

interface Clients {
  readonly near: Cache
  readonly far: Cache
  /** The distant client's connections. */
  readonly lines: readonly FaultProxy[]
}
type Servers = readonly { readonly port: number }[]

const startRedis = (count: number): Promise<Servers> =>
  Promise.all(Array.from({ length: count }, () => startRedisServer()))

async function connect(servers: Servers, options: Omit<DistributedCacheOptions, 'nodes'> = {}): Promise<Clients> {
  const lines = await Promise.all(servers.map(({ port }) => FaultProxy.open(port)))
  const [near, far] = [servers, lines].map((nodes) => openCacheWithFixedIds(nodes, { ...PATIENT, ...options }))
  await Promise.all([near.get('connect'), far.get('connect')])
  return { near, far, lines }
}

const DEPLOYMENTS: Record<string, () => Promise<Clients>> = {
  'one server': async () => connect(await startRedis(1)),
  'two servers': async () => connect(await startRedis(2)),
  'a majority of three': async () => connect(await startRedis(3), MAJORITY),
  'the embedded server': async () => connect(await startNodes(1)),
  async SQLite() {
    const open = await startBackend('SQLite')
    return { near: open(), far: open(), lines: [] }
  },
}

/**
 * Repeats the updates until `remove` has finished. Requests on `lines` wait for the next round of updates, so that
 * they lose the race even on a busy machine.
 */
async function during(
  lines: readonly FaultProxy[],
  updates: readonly (() => Promise<unknown>)[],
  remove: () => Promise<unknown>,
): Promise<void> {
  let isOver = false
  const repeat = async (): Promise<void> => {
    while (!isOver) {
      for (const line of lines) line.begin(HELD)
      await sleep(LATENCY)
      await Promise.all(updates.map((update) => update()))
      for (const line of lines) line.end(HELD)
      await nextTurn()
    }
  }
  const repeating = repeat()
  const removing = remove().finally(() => {
    isOver = true
  })
  await Promise.all([repeating, removing])
}

/** Gives each updater its own entry, and returns the keys whose old value outlives the removal. */
async function survivorsOf(
  { near, far, lines }: Clients,
  updaters: [string, Updater][],
  remove: Remove,
): Promise<string[]> {
  const keys = updaters.map(([name]) => `hot:${name}`)
  await Promise.all(updaters.map(([, { stored }], i) => near.set(keys[i], OLD, stored)))
  const updates = updaters.map(([, updater], i) => updater.update.bind(undefined, near, keys[i]))
  await during(lines, updates, () => remove(far, keys))
  const found = await Promise.all([near.getMany(keys, 0), far.getMany(keys, 0)])
  return keys.filter((key) => found.some((values) => values.get(key) >= OLD))
}

describe.runIf(requireRedis())('while a closer client keeps updating entries', () => {
  describe.each(Object.keys(DEPLOYMENTS))('on %s', (deployment) => {
    it.each(Object.keys(REMOVALS))('%s leaves nothing of the old values, and keeps other entries', async (removal) => {
      const { near, far, lines } = await DEPLOYMENTS[deployment]()
      const clients = { near: near.namespace('a'), far: far.namespace('a'), lines }
      const bystander = removal === 'clear' ? near : clients.near
      await bystander.set('bystander', 1, { tags: ['other'] })
      const updaters = Object.entries<Updater>(UPDATERS).filter(([, { stored }]) => stored.tags || !/Tag/.test(removal))
      expect(await survivorsOf(clients, updaters, REMOVALS[removal])).toEqual([])
      expect(await bystander.get('bystander')).toBe(1)
      // The removal's version may be in the future, which must not hide a later write.
      await clients.near.set('hot:transaction', 1, TAGGED)
      expect(await clients.far.get('hot:transaction')).toBe(1)
    })
  })

  it.each([0, 1, 2])('delete resets a counter if server %i of three is too distant for the quorum', async (index) => {
    const clients = await DEPLOYMENTS['a majority of three']()
    clients.lines[index].delay = 100
    const counters = ['a', 'b', 'c', 'd', 'e', 'f'].flatMap((name): [string, Updater][] => [
      [name, UPDATERS.increment],
      [`{${name}}tagged`, UPDATERS['tagged increment']],
    ])
    expect(await survivorsOf({ ...clients, lines: [] }, counters, REMOVALS.delete)).toEqual([])
  })

  it.each<[string, Call]>([
    ['take', (cache, key) => cache.take(key)],
    ['expire', (cache, key) => cache.expire(key)],
    ['a delete in a transaction', (cache, key) => cache.transaction((txn) => txn.delete(key), { retries: 1 })],
  ])('%s either rejects or leaves nothing of the old value', async (_, remove) => {
    const { near, far, lines } = await DEPLOYMENTS['one server']()
    const rejected: string[] = []
    const impatient = (far as DistributedCache).with({ timeout: '500ms' })
    const attempt = (key: string) => remove(impatient, key).catch(() => rejected.push(key))
    far.on('error', () => {})
    const survivors = await survivorsOf({ near, far, lines }, Object.entries(UPDATERS), (_far, keys) =>
      Promise.all(keys.map(attempt)),
    )
    expect(rejected).toEqual(expect.arrayContaining(survivors))
  })

  it("a destroyed session stays destroyed despite the session store's compareAndSet", async () => {
    const { near, far, lines } = await DEPLOYMENTS['one server']()
    const [saver, destroyer] = [near, far].map((cache) => new SessionStore(cache))
    const session = () => ({ cookie: { originalMaxAge: 60_000 }, user: `name ${serial++}` })
    await new Promise((resolve) => saver.set('id', session(), resolve))
    const save = () => new Promise((resolve) => saver.compareAndSet('id', 'id', session(), resolve))
    expect(await save()).toBeFalsy()
    await during(lines, [save], () => new Promise((resolve) => destroyer.destroy('id', resolve)))
    expect(await save()).toMatchObject({ code: 'ENOENT' })
  })

  it.each(['one server', 'two servers', 'a majority of three'])(
    'the recipe in docs/sessions.md logs a user out on all devices, on %s',
    async (deployment) => {
      const { near, far, lines } = await DEPLOYMENTS[deployment]()
      const code = `${blockWith('sessions.md', 'deleteByTag')}; return { sessions, logIn, updateSession, logOutEverywhere }`
      const loginsIn = (cache: Cache) =>
        evaluate<{
          sessions: Cache
          logIn(id: string, userId: number): Promise<void>
          updateSession(id: string, changes: object): Promise<void>
          logOutEverywhere(userId: number): Promise<void>
        }>(code, { cache })
      const [app, admin] = await Promise.all([loginsIn(near), loginsIn(far)])
      await Promise.all([app.logIn('phone', 7), app.logIn('laptop', 7), app.logIn('other', 8)])
      const ids = ['phone', 'laptop', 'other']
      const updates = ids.map((id) => () => app.updateSession(id, { theme: `theme ${serial++}` }))
      await during(lines, updates, () => admin.logOutEverywhere(7))
      expect(await Promise.all(ids.map((id) => app.sessions.has(id)))).toEqual([false, false, true])
    },
  )

  describe('mtaio del', () => {
    const mtaio = useCommand()

    it.each(['hot:transaction', '--tag t --yes', '--prefix hot: --yes'])('%s removes the entry', async (words) => {
      const [server] = await startRedis(1)
      const line = await FaultProxy.open(server.port)
      const near = new DistributedCache({ nodes: `127.0.0.1:${server.port}`, ...PATIENT })
      closeAfterTest(() => near.close())
      const del = async (): Promise<void> =>
        expect(await mtaio.run(['del', ...words.split(' '), '--nodes', `127.0.0.1:${line.port}`])).toMatchObject({
          code: 0,
        })
      expect(
        await survivorsOf({ near, far: near, lines: [line] }, [['transaction', UPDATERS.transaction]], del),
      ).toEqual([])
    })
  })
})
