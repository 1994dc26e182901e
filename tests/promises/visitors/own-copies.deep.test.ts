/**
 * On a cache whose hits are copies, changing one call's argument or result doesn't affect another call or the store.
 * Random callers change everything that they pass or receive, apart from the exceptions in docs/rare-cases.md.
 */
import v8 from 'node:v8'
import { aroundTransaction, type Cache, type GetOrSetOptions, type Load } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import { KeyvStore } from '@mtaio/core/keyv'
import { cachePut, memoize } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { expect, it } from 'vitest'
import { drawnCases } from '#kit/random-cases.js'
import { inVirtualTime, type Settings, type Testbed } from '#kit/simulated/virtual-time.js'
import { SharedFile } from '../../../simulation/src/deployments/file.js'
import { Process } from '../../../simulation/src/deployments/process.js'
import type { Scenario } from '../../../simulation/src/scenarios.js'
import { SeededRandom } from '../../../simulation/src/seeded-random.js'
import { Box, Inspector, scribbleOn } from './scribbles.js'

class Row {}

const KEYS = ['a', 'b', 'c']
const CODECS: Record<string, Settings> = {
  default: {},
  json: { codec: 'json' },
  custom: { codec: { encode: v8.serialize, decode: v8.deserialize } },
  classes: {
    classes: {
      Row,
      Box: { class: Box, encode: (box: Box) => box.content, decode: (content: object) => new Box(content) },
    },
  },
}
const BACKENDS = [
  'Redis',
  'Redis during an outage',
  'a near cache',
  'a near cache during an outage',
  'SQLite',
  'memory',
  'a disabled cache',
] as const
type Backend = (typeof BACKENDS)[number]
type Call = (cache: Cache<any>, key: string, options: GetOrSetOptions, load: Load<any>) => Promise<unknown>

class History {
  readonly inspector = new Inspector()
  readonly #random: SeededRandom
  readonly #codec: string
  readonly #shape: string
  /** Each history uses only some of the options, so that the same ones interact repeatedly. */
  readonly #extras: [string, unknown][]

  constructor(
    seed: number,
    private readonly testbed: Testbed,
  ) {
    this.#random = new SeededRandom(seed)
    this.#codec = this.#pick('default', ...Object.keys(CODECS))
    this.#shape = this.#pick('object', 'object', 'object', 'buffer', 'floats', 'array', 'uncopyable')
    this.#extras = this.#someOf({
      staleWhileRevalidate: 60,
      refreshAhead: 59.999,
      timeout: '40ms',
      softTimeout: '5ms',
      singleFlight: 'cluster',
      tags: ['tag'],
      errorTtl: '10ms',
      force: true,
      waitUntil: () => {},
      schema: this.#schema(),
    })
  }

  async run(backend: Backend): Promise<void> {
    const { testbed, inspector } = this
    const settings: Settings = {
      ...CODECS[this.#codec],
      operationTimeout: 0.6,
      waitForWrite: this.#random.chance(0.7),
      enabled: backend !== 'a disabled cache',
      nearCache: backend.startsWith('a near cache') && { serveStaleOnOutage: '1m' },
      loadMany: this.#loadMany,
      ...(this.#random.chance(0.3) && { encryption: Buffer.alloc(32, 1) }),
    }
    const file = backend === 'SQLite' ? new SharedFile({} as Scenario, testbed.time, this.#random) : undefined
    const { clock } = new Process(testbed.time)
    const memory = backend === 'memory' ? createCache('memory:', { ...settings, clock }) : undefined
    memory?.on('error', () => {})
    const open = (name: string) =>
      memory ?? ((file?.start(name, settings) ?? testbed.client(name, settings)).cache as Cache<any>)
    const caches = [open('first'), open('second')] as const
    try {
      await Promise.all(caches.map((cache) => cache.start()))
      const everyCall = this.#calls(caches[0])
      const calls = [...this.#someOf(everyCall), ...Array(5).fill(['getOrSet', everyCall.getOrSet])]
      for (let round = 0; round < 4; round++) {
        if (backend.endsWith('during an outage') && round === 2) {
          void this.#pause().then(() => testbed.network.cut('first', testbed.nodes[0]!.id, 'both'))
        }
        await Promise.all(
          Array.from({ length: 16 }, () => this.#visit(caches, ...this.#pick<[string, Call]>(...calls))),
        )
        await testbed.sleep(50)
        for (const key of KEYS) {
          inspector.inspect('the store', await caches[1].peek(key))
          await caches[1][this.#pick('expire', 'expire', 'delete', 'has' as const)](key)
        }
      }
    } finally {
      testbed.network.heal()
      await Promise.all(caches.map((cache) => cache.close()))
      file?.end()
    }
  }

  async #visit(caches: readonly [Cache<any>, Cache<any>], name: string, call: Call): Promise<void> {
    if (this.#random.chance(0.5)) await this.#pause()
    const cache = caches[this.#random.chance(0.8) ? 0 : 1]
    try {
      this.inspector.receive(name, await call(cache, this.#pick('a', ...KEYS), this.#options(), this.#loader()))
    } catch (error) {
      // Calls may fail, but a mistake in this test must not pass as such a failure.
      if (error instanceof TypeError || (error as Error).name === 'CacheConfigError') throw error
    }
  }

  #calls(first: Cache<any>) {
    const { inspector, testbed } = this
    const { force: _force, ...options } = this.#options()
    const isSkipped = this.#random.chance(0.3)
    const findRow = (_key: string) => this.#pause().then(() => this.#value())
    const find = memoize(first, findRow, { ...(options as object), namespace: 'find', unless: () => isSkipped })
    const put = cachePut(first, { namespace: 'find', key: (key: string) => key })(findRow)
    const keyv = new KeyvStore(first)
    const sessions = new SessionStore(first)
    /** Changes the value as soon as the call has started. */
    const passing = async (call: (value: any) => unknown, value: unknown = this.#value()) => {
      const done = call(value)
      scribbleOn(value)
      await done
    }
    const abortSoon = () => {
      const controller = new AbortController()
      void testbed.sleep(8).then(() => controller.abort())
      return controller.signal
    }
    return {
      getOrSet: (cache, key, options, load) => cache.getOrSet(key, load, options),
      aborted: (cache, key, options, load) => cache.getOrSet(key, load, { ...options, signal: abortSoon() }),
      nested: (cache, key, options, load) =>
        cache.getOrSet(`outer ${key}`, async () => ({ inner: await cache.getOrSet(key, load, options) }), '5ms'),
      aroundTransaction: (cache, key, options, load) =>
        aroundTransaction(cache, () => cache.getOrSet(key, load, options)),
      getOrSetMany: (cache, key, options) => cache.getOrSetMany([key, 'b', 'c', key], this.#loadMany, options),
      loadMany: (cache, key, options) => cache.getOrSet(key, options),
      memoize: (_, key) => find(key),
      refresh: (_, key) => find.refresh(key),
      cachePut: (_, key) => put(key),
      invalidate: (_, key) => find.invalidate(key),
      get: (cache, key) => cache.get(key),
      getMany: (cache, key) => cache.getMany([key, 'a', key]),
      getEntry: (cache, key) => cache.getEntry(key),
      take: (cache, key) => cache.take(key),
      set: (cache, key) => passing((value) => cache.set(key, value)),
      add: (cache, key) => passing((value) => cache.add(key, value)),
      setMany: (cache, key) => passing((value) => cache.setMany({ [key]: value, b: value })),
      transaction: (cache, key) =>
        cache.transaction(async (transaction) => {
          inspector.receive('transaction.get', await transaction.get(key))
          await passing((value) => transaction.set(key, value))
        }),
      keyvSet: (_, key) => passing((value) => keyv.set(key, value)),
      keyvGet: (_, key) => keyv.getMany([key, key]),
      sessionSet: (_, key) =>
        passing((session) => new Promise((done) => sessions.set(key, session, done)), { cookie: {}, cart: [] }),
      sessionGet: (_, key) => new Promise((done) => sessions.get(key, (_error, session) => done(session))),
      delete: (cache, key) => cache.delete(key),
      expire: (cache, key) => cache.expire(key),
      expireByTag: (cache) => cache.expireByTag(['tag', 'late']),
    } satisfies Record<string, Call>
  }

  #loader(): Load<any> {
    const mode = this.#pick('new', 'new', 'unchanged', 'unchanged', 'fails', 'edits', 'reply', 'noStore', 'setTags')
    return async ({ stale, noStore, setTags }) => {
      await this.#pause()
      this.inspector.inspect('stale', stale)
      if (mode === 'edits') scribbleOn(stale)
      if (mode === 'edits' || mode === 'fails') throw new Error('down')
      if (mode === 'reply') throw new Response('')
      if (mode === 'noStore') noStore()
      if (mode === 'noStore' || mode === 'setTags') setTags(['late'])
      return (mode === 'unchanged' && stale) || this.#value()
    }
  }

  /** The values of a batch have an object in common, as rows from an ORM do. */
  readonly #loadMany = async (keys: readonly string[]) => {
    await this.#pause()
    const author = { name: 'author' }
    return keys.map((key) => [key, this.#value(author)] as const)
  }

  #value(author = { name: 'author' }): unknown {
    if (this.#codec === 'json') return { author, list: [{}] }
    if (this.#shape === 'uncopyable') return { author, save() {} }
    if (this.#shape === 'buffer') return Buffer.alloc(16)
    if (this.#shape === 'floats') return new Float32Array(4)
    if (this.#shape === 'array') return [author, new Uint8Array(4)]
    return {
      author,
      list: [{}],
      binary: [Buffer.alloc(4), new Float64Array(2), new ArrayBuffer(4)],
      date: new Date(0),
      map: new Map([[1, {}]]),
      set: new Set([{}]),
      ...(this.#codec === 'classes' && { row: new Row(), box: new Box({}) }),
    }
  }

  #options(): GetOrSetOptions {
    const extras = this.#extras.filter(([name]) => this.#random.chance(name === 'force' ? 0.1 : 0.6))
    return { ttl: 60, staleIfError: this.#pick(60, 60, 60, 0), ...Object.fromEntries(extras) }
  }

  #schema() {
    const isAsync = this.#random.chance(0.5)
    const validate = (value: unknown) => (isAsync ? this.testbed.sleep(1).then(() => ({ value })) : { value })
    return { '~standard': { version: 1, vendor: 'test', validate } }
  }

  #pause(): Promise<void> {
    return this.testbed.sleep(this.#pick(0, 3, 10, 25, 60))
  }

  #someOf<V>(choices: Record<string, V>): [string, V][] {
    return Object.entries(choices).filter(() => this.#random.chance(0.4))
  }

  #pick<V>(...choices: V[]): V {
    return this.#random.pick(choices)
  }
}

it.each(BACKENDS)(
  "callers that change everything they pass or receive never see each other's changes on %s",
  async (backend) => {
    const leaks: string[] = []
    let inspected = 0
    const seeds = drawnCases(90)
    for (const seed of seeds) {
      await inVirtualTime({ servers: 1, seed }, async (testbed) => {
        const history = new History(seed, testbed)
        await history.run(backend)
        inspected += history.inspector.inspected
        if (history.inspector.leaks.length > 0) leaks.push(`seed ${seed}: ${[...new Set(history.inspector.leaks)]}`)
      })
    }
    expect(leaks).toEqual([])
    expect(inspected).toBeGreaterThan(10 * seeds.length)
  },
)
