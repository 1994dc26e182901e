/**
 * Calls that start together load and resume together. A DataLoader only batches the calls of one tick, so giving each
 * key its own timer, `setImmediate`, or thread pool job turns the application's next query into one query per row.
 */
import zlib from 'node:zlib'
import { type Cache, type GetOrSetOptions, type LoadMany, TTLCache } from '@mtaio/core'
import { memoize } from '@mtaio/decorators'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { inVirtualTime, type Settings, type Testbed } from '#kit/simulated/virtual-time.js'
import { SharedFile } from '../../../simulation/src/deployments/file.js'
import { Process } from '../../../simulation/src/deployments/process.js'
import type { Scenario } from '../../../simulation/src/scenarios.js'
import { SeededRandom } from '../../../simulation/src/seeded-random.js'

/** The author of each post in a request. */
const AUTHORS = Array.from({ length: 24 }, (_, post) => `${post}`)
/** A request makes two queries without a cache, and at least 12 if a batch is split by key. */
const MAX_QUERIES = 8

type Backend = 'memory' | 'SQLite' | 'Redis'
type Find = (id: string) => Promise<unknown>

/** Like DataLoader, makes one query for the calls of a tick. */
function batched(findMany: (ids: string[]) => Promise<Map<string, unknown>>): Find {
  const ids: string[] = []
  let rows: Promise<Map<string, unknown>>
  const endOfTick = () => Promise.resolve().then(() => new Promise((resolve) => process.nextTick(resolve)))
  return async (id) => {
    if (ids.push(id) === 1) rows = endOfTick().then(() => findMany(ids.splice(0)))
    return (await rows).get(id)
  }
}

const STYLES: Record<string, (app: App, options: GetOrSetOptions) => Find> = {
  getOrSet({ cache, query }, options) {
    const find = batched(query)
    return (id) => cache.getOrSet(id, () => find(id), options)
  },
  memoize: ({ cache, query }, options) => memoize(cache, batched(query), { namespace: 'authors', ...options }),
  getOrSetMany: ({ cache, query }, options) => batched((ids) => cache.getOrSetMany(ids, query, options)),
  loadMany({ cache }, options) {
    return (id) => cache.getOrSet(id, options)
  },
}

interface Case {
  readonly backends?: readonly Backend[]
  readonly settings?: Settings
  readonly options?: GetOrSetOptions
  readonly before?: (app: App) => Promise<unknown>
  readonly authors?: readonly string[]
  readonly requests?: number
}

const SHARED = ['SQLite', 'Redis'] as const
const warm = (app: App) => app.request()
const halfWarm = (app: App) => app.request(AUTHORS.filter((_, post) => post % 2))
const aged = (ms: number) => (app: App) => app.request().then(() => app.testbed.sleep(ms))
const STALE = { options: { ttl: 10, staleWhileRevalidate: 60 }, before: aged(11_000) }

const CASES: Record<string, Case> = {
  cold: {},
  'cold, with repeated keys': { backends: SHARED, authors: Array(12).fill(AUTHORS).flat() },
  'cold, with tags and overlapping requests': { options: { tags: ['authors'] }, requests: 3 },
  'half warm': { before: halfWarm },
  warm: { before: warm },
  stale: STALE,
  'due for a refresh': { options: { ttl: 20, refreshAhead: 10, jitter: 0.1 }, before: aged(11_000) },
  'backing off from hung loads': { options: { timeout: 10 }, before: (app) => app.hangTwice() },
  // Real Redis answers pipelined leases together, but the simulated network delivers each reply separately.
  'using leases': { backends: ['SQLite'], options: { singleFlight: 'cluster' } },
  compressed: { backends: SHARED, settings: { compression: true }, before: warm },
  'compressed and cold': { backends: SHARED, settings: { compression: true } },
  'compressed and stale': { backends: SHARED, settings: { compression: true }, ...STALE },
  'behind a half warm near cache': { backends: ['Redis'], settings: { nearCache: true }, before: halfWarm },
  encrypted: { backends: SHARED, settings: { encryption: [Buffer.alloc(32, 7)] }, before: halfWarm },
  down: { backends: ['Redis'], before: (app) => app.disconnect() },
}

class App {
  queries = 0
  isHung = false
  readonly cache: Cache
  readonly #findAuthor: Find

  constructor(
    readonly testbed: Testbed,
    backend: Backend,
    style: string,
    { settings, options = {} }: Case,
  ) {
    this.cache = open(testbed, backend, this.query, settings)
    this.#findAuthor = STYLES[style]!(this, options)
  }

  readonly query = async (ids: readonly string[]): Promise<Map<string, unknown>> => {
    this.queries++
    await (this.isHung ? new Promise(() => {}) : this.testbed.sleep(20))
    return new Map(ids.map((id) => [id, { id, text: 'x'.repeat(1024) }]))
  }

  /** Gets each post's author from the cache, and then the post's likes from the database. */
  request(authors: readonly string[] = AUTHORS): Promise<unknown> {
    const findLikes = batched(this.query)
    return Promise.all(authors.map((id, post) => this.#findAuthor(id).then(() => findLikes(`${post}`))))
  }

  /** Cuts the network, and waits until the client has noticed. */
  async disconnect(): Promise<void> {
    this.testbed.network.cut('app', this.testbed.nodes[0]!.id, 'both')
    await Promise.allSettled([this.cache.has('probe'), this.testbed.sleep(3000)])
  }

  /** The second loads start 40 seconds after the first, so six seconds of their backoff remain when they time out. */
  async hangTwice(): Promise<void> {
    this.isHung = true
    for (const pause of [30_000, 100]) await this.request().catch(() => this.testbed.sleep(pause))
    this.isHung = false
  }
}

function open(testbed: Testbed, backend: Backend, loadMany: LoadMany<unknown>, settings?: Settings): Cache {
  if (backend === 'memory') return new TTLCache({ clock: new Process(testbed.time).clock, loadMany })
  if (backend === 'Redis') return testbed.client('app', { ...settings, loadMany }).cache
  const file = new SharedFile({} as Scenario, testbed.time, new SeededRandom(1))
  onTestFinished(() => file.end())
  return file.start('app', { ...settings, loadMany }).cache
}

/** Runs zlib's jobs in virtual time. As on the real thread pool, each one calls back in its own tick. */
function simulateThreadPool({ time }: Testbed): void {
  for (const method of ['deflateRaw', 'inflateRaw'] as const) {
    const spy = vi.spyOn(zlib, method).mockImplementation((bytes, options, done) => {
      time.schedule(() => done(null, zlib[`${method}Sync`](bytes, options)), 0)
    })
    onTestFinished(() => spy.mockRestore())
  }
}

describe.each(Object.entries(CASES))("a cache that's %s", (_name, given) => {
  const { backends = ['memory', ...SHARED], requests = 1 } = given
  const rows = backends.flatMap((backend) => Object.keys(STYLES).map((style) => [style, backend] as const))

  it.each(rows)('keeps queries batched with %s (%s)', (style, backend) =>
    inVirtualTime({ servers: 1 }, async (testbed) => {
      simulateThreadPool(testbed)
      const app = new App(testbed, backend, style, given)
      await app.cache.has('connect')
      await given.before?.(app)
      app.queries = 0
      const visit = (index: number) => testbed.sleep(5 * index).then(() => app.request(given.authors))
      await Promise.all(Array.from({ length: requests }, (_, index) => visit(index)))
      await testbed.sleep(100)
      testbed.network.heal()
      await app.cache.close()
      expect(app.queries).toBeLessThanOrEqual(MAX_QUERIES * requests)
    }),
  )
})
