/**
 * Three clients take turns making random calls while keys vanish from the servers. Every result must match the
 * reference cache's, except that an entry may be missing if its own key or marker has vanished.
 */

import { setTimeout as sleep } from 'node:timers/promises'
import type { Cache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { describe, expect, it } from 'vitest'
import { openCacheWithFixedIds } from '#kit/clients/open-cache.js'
import { keysOn } from '#kit/clients/server-keys.js'
import { drawnCases } from '#kit/random-cases.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, startRedisCluster } from '#kit/servers/redis-topologies.js'
import { ReferenceCache } from '../../../packages/core/test-support/reference-cache.js'
import type { DistributedCacheOptions } from '../../../packages/distributed/src/redis/cache/options.js'
import { UNCERTAINTY } from '../../../packages/distributed/src/redis/per-server/fence.js'
import { seededRandom } from '../../../packages/policies/src/testing/seeded-random.js'

const PATHS = [[], ['n'], ['n', 'm'], ['other']]
const KEYS = ['a:1', 'a:2', 'b:1', 'b:2', 'c']
const TAGS = ['x', 'y', 'z']
const STEPS = 250
/** The fence's margin in ms, plus 50% for errors in the clients' estimates of server time. */
const MARGIN = 1.5 * UNCERTAINTY

type Server = { readonly port: number }

/** A key in a namespace. */
interface Place {
  readonly path: string[]
  readonly key: string
  /** Whether a server key that the entry depends on has vanished since the entry was written. */
  mayBeLost: boolean
  /** Finishes the key's in-flight load. */
  finishLoad?: (() => Promise<void>) | undefined
}

class Run {
  readonly log: string[] = []
  readonly counts = { hits: 0, lost: 0 }
  readonly #random: (bound: number) => number
  readonly #reference = new ReferenceCache(new ManualClock())
  readonly #clients
  readonly #places: Place[] = PATHS.flatMap((path) => KEYS.map((key) => ({ path, key, mayBeLost: false })))
  /** The last invalidation of each tag, by namespace and tag, and whether a server has lost it with its marker. */
  readonly #invalidations = new Map<string, { readonly at: number; isLost: boolean }>()
  readonly #root: string
  #values = 0

  constructor(
    seed: number,
    private readonly servers: readonly Server[],
    private readonly options: Partial<DistributedCacheOptions>,
  ) {
    this.#random = seededRandom(seed)
    this.#root = `seed${seed}.`
    this.#clients = [0, 1, 2].map(() =>
      openCacheWithFixedIds(servers, { namespace: this.#root, operationTimeout: 30, ...options }),
    )
  }

  async play() {
    for (let step = 0; step < STEPS; step++) {
      // Let all pending invalidations reach the near caches.
      if (this.options.nearCache) await Promise.all(this.#clients.map((client) => client.start()))
      await this.#step(this.#pick(this.#places))
    }
    for (const place of this.#places) await place.finishLoad?.()
    await Promise.all(this.#clients.map((client) => client.close()))
  }

  async #step(place: Place) {
    const { key } = place
    const value = ++this.#values
    const tags = TAGS.filter(() => this.#random(3) === 0)
    const options = { tags, ttl: this.#random(4) === 0 ? Number.POSITIVE_INFINITY : 3600 }
    const tag = this.#pick(TAGS)
    const kind = this.#random(100)
    if (kind < 6) return this.#loseKey()
    if (kind < 16) return place.finishLoad?.() ?? this.#beginLoad(place, value, tags)
    if (kind < 42) {
      await this.#both(place, `set ${value} ${tags}`, (cache) => cache.set(key, value, options))
      if (place.finishLoad === undefined) place.mayBeLost = false
      return
    }
    if (kind < 45) return this.#invalidate(place, 'deleteByTag', tag)
    if (kind < 47) return this.#invalidate(place, 'expireByTag', tag)
    if (kind < 48) return this.#both(place, 'deleteByPrefix', (cache) => cache.deleteByPrefix(key[0]!))
    if (kind < 49) return this.#both(place, 'clear', (cache) => cache.clear())
    await this.#acceptLoss(place)
    if (kind < 53) return this.#both(place, 'delete', (cache) => cache.delete(key))
    if (kind < 57) return this.#both(place, `add ${value} ${tags}`, (cache) => cache.add(key, value, options))
    if (kind < 60) return this.#both(place, 'touch', (cache) => cache.touch(key, 7200))
    if (kind < 63) return this.#both(place, 'increment', (cache) => cache.increment(key, 1e6, { ttl: 3600 }))
    if (kind < 66) {
      return this.#both(place, 'transaction', (cache) =>
        cache.transaction(async (txn) => txn.set(key, (await txn.get(key, 0)) + 1e9, options)),
      )
    }
    if (kind < 70) return this.#both(place, 'has', (cache) => cache.has(key))
    return this.#both(place, 'get', (cache) => cache.get(key))
  }

  async #both(place: Place, name: string, call: (cache: Cache) => Promise<unknown>) {
    const client = this.#random(this.#clients.length)
    this.log.push(`client ${client}: /${place.path.join('/')} ${place.key} ${name}`)
    const expected = await call(within(this.#reference, place))
    expect(await call(within(this.#clients[client]!, place))).toBe(expected)
    if (name === 'get' && expected !== undefined) this.counts.hits++
  }

  async #invalidate(place: Place, method: 'deleteByTag' | 'expireByTag', tag: string) {
    await this.#both(place, `${method} ${tag}`, (cache) => cache[method](tag))
    this.#invalidations.set(`${pathOf(place)}:${tag}`, { at: performance.now(), isLost: false })
  }

  /**
   * A load may read from the replica that lost an invalidation. The other replica can then only order the two by time,
   * and may reject a load within its margin. A later load must be stored. The times come from the servers, so no clock
   * can be injected. See `invalidation/load-fences.test.ts` for loads that don't wait.
   */
  async #outwaitLostInvalidations(place: Place, tags: string[]) {
    if ((this.options.replicationFactor ?? 1) === 1) return
    for (const tag of tags) {
      const last = this.#invalidations.get(`${pathOf(place)}:${tag}`)
      if (last?.isLost) await sleep(Math.max(0, last.at + MARGIN - performance.now()))
    }
  }

  /** Starts a load that stays in flight while other calls are made. */
  async #beginLoad(place: Place, value: number, tags: string[]) {
    await this.#acceptLoss(place)
    const reference = within(this.#reference, place)
    if (await reference.has(place.key)) return
    await this.#outwaitLostInvalidations(place, tags)
    this.log.push(`/${place.path.join('/')} ${place.key} begins to load ${value} ${tags}`)
    const ends = await Promise.all(
      [reference, within(this.#pick(this.#clients), place)].map(
        (cache) =>
          new Promise<() => Promise<unknown>>((onBegun) => {
            const load = () =>
              new Promise((resolve) => onBegun(() => Promise.resolve(resolve(value)).then(() => loaded)))
            const loaded = cache.getOrSet(place.key, load, { tags, ttl: 3600 })
          }),
      ),
    )
    place.mayBeLost = false
    place.finishLoad = async () => {
      this.log.push(`/${place.path.join('/')} ${place.key} has loaded ${value}`)
      place.finishLoad = undefined
      for (const end of ends) expect(await end()).toBe(value)
      // The vanished key may have been the only record of a delete, in which case the load is stored.
      if (place.mayBeLost) await this.#deleteInBoth(place)
    }
  }

  async #loseKey() {
    const server = this.#pick(this.servers)
    const key = this.#pick(await keysOn(server, `${this.#root}*`))
    if (key === undefined) return
    this.log.push(`server ${this.servers.indexOf(server)} loses ${key}`)
    await command(server, 'DEL', key)
    const name = key.slice(this.#root.length).replace(/\{\w+\}/, '')
    const [, kind, path = '', rest] = /^(?:#\/\/(\w+))?((?:\/\w+)*):?(.*)$/.exec(name)!
    const invalidation = kind === 'tag' && this.#invalidations.get(`${path}:${rest}`)
    if (invalidation) invalidation.isLost = true
    for (const place of this.#places) {
      const own = pathOf(place)
      if (kind === 'space' || kind === 'spare') place.mayBeLost ||= `${own}/`.startsWith(`${path}/`)
      else if (own !== path) continue
      else if (kind === undefined) place.mayBeLost ||= place.key === rest
      else if (place.finishLoad !== undefined) place.mayBeLost = true
      else if (kind === 'tag') {
        const entry = await within(this.#reference, place).getEntry(place.key)
        place.mayBeLost ||= entry?.tags.includes(rest!) === true
      }
    }
  }

  /** Deletes the entry from the reference cache too if a vanished key has caused a miss. */
  async #acceptLoss(place: Place) {
    if (!place.mayBeLost || !(await within(this.#reference, place).has(place.key))) return
    const client = this.#pick(this.#clients).with({ consistency: 'one' })
    if ((await within(client, place).peek(place.key)) !== undefined) return
    this.counts.lost++
    await this.#deleteInBoth(place)
  }

  async #deleteInBoth(place: Place) {
    this.log.push(`/${place.path.join('/')} ${place.key} is given up`)
    for (const cache of [this.#reference, this.#pick(this.#clients)]) await within(cache, place).delete(place.key)
    if (this.options.nearCache) await Promise.all(this.#clients.map((client) => client.start()))
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[this.#random(items.length)]!
  }
}

/** Returns the namespace as it appears in the servers' keys. */
function pathOf({ path }: Place): string {
  return path.map((each) => `/${each}`).join('')
}

function within(cache: Cache, { path }: Place): Cache {
  return path.reduce((outer, name) => outer.namespace(name), cache)
}

const threeServers = () => Promise.all([startRedisServer(), startRedisServer(), startRedisServer()])

describe.runIf(requireRedis())(
  'random calls by three clients match the reference cache while servers lose random keys',
  () => {
    it.each([
      ['on one server', 30, async () => [await startRedisServer()], {}],
      ['on one server, with near caches', 10, async () => [await startRedisServer()], { nearCache: true }],
      ['on three servers with two copies', 30, threeServers, { replicationFactor: 2 }],
      ['on a Redis Cluster', 4, async () => (await startRedisCluster({ replicas: false })).masters, {}],
    ])('%s', async (_, count, start, options) => {
      const servers = await start()
      const first = Number(process.env.MTAIO_SEED ?? 1)
      const total = { hits: 0, lost: 0 }
      for (const seed of drawnCases(count, 2).map((index) => first + index)) {
        const run = new Run(seed, servers, options)
        await run.play().catch((cause) => {
          throw new Error(`seed ${seed}: ${cause.message}\n${run.log.join('\n')}`, { cause })
        })
        total.hits += run.counts.hits
        total.lost += run.counts.lost
      }
      expect(total.hits).toBeGreaterThan(total.lost)
    })
  },
)
