/** The awaited hits that `local/memoized` times, and the libraries that make them. */
import { CALLS, type Pass, requestsFor } from './cells.js'
import { CONTENDERS, EXACT_REFERENCE, REFERENCE, type Value } from './contenders.js'
import { DEFAULT_WORKLOAD, preparedKeys, zipf } from './workload.js'

export const ENTRIES = 1000
const TTL_SECONDS = DEFAULT_WORKLOAD.ttlSeconds

export interface Query {
  readonly where: { readonly tenant: string; readonly id: number }
  readonly limit: number
  readonly order: readonly string[]
}

type Memoize<A> = (load: (argument: A) => Promise<Value>) => (argument: A) => Promise<Value>

/** What a library offers, by the name of the cell. */
export interface Memoizing {
  readonly string?: Memoize<string>
  readonly query?: Memoize<Query>
  readonly getOrSet?: Memoize<string>
}

export type HitCell = keyof Memoizing

/** The cells, and their titles. */
export const HIT_CELLS: Readonly<Record<HitCell, string>> = {
  string: 'a function of a string',
  query: 'a function of a query object',
  getOrSet: '`getOrSet`',
}

export interface Memoizer {
  readonly package: string
  load(): Promise<Memoizing>
}

/** Peers have a TTL if they offer one, and no bound on their size unless they need one: that is their fastest setting. */
export const MEMOIZERS: Readonly<Record<string, Memoizer>> = {
  mtaio: {
    package: '@mtaio/decorators',
    async load() {
      const { TTLCache } = await import('@mtaio/core')
      const { withCache } = await import('@mtaio/decorators')
      const memoize = <A>(load: (argument: A) => Promise<Value>) =>
        withCache(new TTLCache<Value>({ maxSize: ENTRIES }), { namespace: 'find', ttl: TTL_SECONDS })(
          (argument: unknown) => load(argument as A),
        )
      return { string: memoize, query: memoize, ...(await loadingOf('mtaio')) }
    },
  },
  memoizee: {
    package: 'memoizee',
    async load() {
      const { default: memoizee } = await import('memoizee')
      const options = { promise: true, length: 1, maxAge: TTL_SECONDS * 1000 } as const
      return {
        string: (load) => memoizee(load, { ...options, primitive: true }),
        query: (load) => memoizee(load, { ...options, normalizer: (args) => JSON.stringify(args[0]) }),
      }
    },
  },
  'p-memoize': {
    package: 'p-memoize',
    async load() {
      const { default: pMemoize } = await import('p-memoize')
      return {
        string: (load) => pMemoize(load),
        query: (load) => pMemoize(load, { cacheKey: ([query]) => JSON.stringify(query) }),
      }
    },
  },
  'async-cache-dedupe': {
    package: 'async-cache-dedupe',
    async load() {
      const { createCache } = await import('async-cache-dedupe')
      const memoize = <A>(load: (argument: A) => Promise<Value>) => {
        const cache = createCache({ ttl: TTL_SECONDS, storage: { type: 'memory', options: { size: ENTRIES } } })
        const { find } = cache.define('find', load)
        return find
      }
      return { string: memoize, query: memoize }
    },
  },
  [REFERENCE]: { package: 'lru-cache', load: () => loadingOf(REFERENCE) },
  [EXACT_REFERENCE]: { package: 'lru-cache', load: () => loadingOf(EXACT_REFERENCE) },
}

async function loadingOf(contender: string): Promise<Memoizing> {
  const library = await CONTENDERS[contender].load()
  return { getOrSet: (load) => library.loading!(ENTRIES, load) }
}

/** Returns a pass of hits, or `undefined` if the library lacks the call. A pass fails if a call has loaded or was mixed up. */
export async function hitsOf(library: Memoizing, cell: HitCell, seed: number): Promise<Pass | undefined> {
  if (cell === 'query') {
    // Built for each call, as a server builds it from a request.
    const queryOf = (id: number): Query => ({ where: { tenant: 'acme', id }, limit: 20, order: ['name', 'id'] })
    return library.query && passOf(library.query, queryOf, seed)
  }
  const keys = preparedKeys('short', 0, ENTRIES)
  const memoize = library[cell]
  return memoize && passOf(memoize, (id) => keys[id], seed)
}

async function passOf<A>(memoize: Memoize<A>, argumentOf: (id: number) => A, seed: number): Promise<Pass> {
  let loads = 0
  const find = memoize(async () => ({ id: loads++ }))
  for (let id = 0; id < ENTRIES; id++) await find(argumentOf(id))
  const requests = zipf(ENTRIES, requestsFor(ENTRIES), seed)
  return async (at) => {
    for (let call = at; call < at + CALLS; call++) {
      const id = requests[call]
      if ((await find(argumentOf(id))).id !== id) throw new Error('loaded what was cached, or returned another result')
    }
  }
}
