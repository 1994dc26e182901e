/** The operations that are built on a cache: memoized functions, sessions, rate limits, and locks. */
import type { Options as LimitOptions } from 'express-rate-limit'
import type { SessionData } from 'express-session'
import { counting } from './cache-operations.js'
import { type Features, TTL_SECONDS } from './client.js'
import { expectEqual, type Input, type Operation, returning, type Workload } from './workload.js'

type Session = SessionData & { readonly profile: unknown; readonly views: number }

const TTL_MS = TTL_SECONDS * 1000

export const FEATURE_OPERATIONS = {
  'memoized-hit': ({ features }, input) => memoizedHits(features!, input, (slot) => slot),
  'memoized-query': ({ features }, input) => memoizedHits(features!, input, (page) => ({ status: 'open', page })),
  invalidate: async ({ features }) => invalidations(features!, 'invalidate'),
  cacheEvict: async ({ features }) => invalidations(features!, 'evict'),

  async cachePut({ features }, { value }) {
    const { find, invalidate, put } = features!.memoize(async (_id: number) => 'loaded')
    const call: Workload['call'] = (slot) => put(slot, value)
    return {
      call,
      async check(slot) {
        await invalidate(slot)
        await call(slot)
        expectEqual(await find(slot), value, 'the stored result')
      },
    }
  },

  async 'session-touch'({ features }, input) {
    const { read, touch } = await sessions(features!, input)
    return returning(input.value, async (slot) => {
      const session = await read(slot)
      await touch(slot, { ...session, cookie: newCookie() })
      return session.profile
    })
  },

  async 'session-save'({ features }, input) {
    const { read, save } = await sessions(features!, input)
    return counting(input.keys.length, async (slot) => {
      const session = await read(slot)
      const views = session.views + 1
      await save(slot, { ...session, cookie: newCookie(), views })
      return views
    })
  },

  async 'rate-limit'({ features }, { keys }) {
    const store = features!.limitStore()
    await store.init!({ windowMs: TTL_MS } as LimitOptions)
    return counting(keys.length, async (slot) => (await store.increment(keys[slot])).totalHits)
  },

  async withLock({ features }, { keys }) {
    return returning('done', (slot) => features!.withLock(keys[slot], async () => 'done'))
  },
} satisfies Record<string, Operation>

async function memoizedHits(
  features: Features,
  { keys, value }: Input,
  argumentOf: (slot: number) => unknown,
): Promise<Workload> {
  let loads = 0
  const { find } = features.memoize(async (_argument: unknown) => {
    loads++
    return value
  })
  const call: Workload['call'] = (slot) => find(argumentOf(slot))
  await Promise.all(keys.map((_, slot) => call(slot)))
  return {
    call,
    async check(slot) {
      expectEqual(await call(slot), value, 'the result')
      expectEqual(loads, keys.length, 'the number of loads')
    },
  }
}

function invalidations(features: Features, method: 'invalidate' | 'evict'): Workload {
  let loads = 0
  const memoized = features.memoize(async (_id: number) => ++loads)
  const call: Workload['call'] = (slot) => memoized[method](slot)
  return {
    call,
    async check(slot) {
      await memoized.find(slot)
      await call(slot)
      const nextLoad = loads + 1
      expectEqual(await memoized.find(slot), nextLoad, 'the result after the invalidation')
    },
  }
}

/** Stores a session for each slot, and returns the store's methods with promises instead of callbacks. */
async function sessions(features: Features, { keys, value }: Input) {
  const store = features.sessionStore()
  const read = (slot: number) => asPromise<Session>((done) => store.get(keys[slot], done))
  const save = (slot: number, session: Session) => asPromise((done) => store.set(keys[slot], session, done))
  const touch = (slot: number, session: Session) => asPromise((done) => store.touch!(keys[slot], session, done))
  await Promise.all(keys.map((_, slot) => save(slot, { cookie: newCookie(), profile: value, views: 0 } as Session)))
  return { read, save, touch }
}

/** `util.promisify` would warn, because connect-redis's methods also return promises. */
function asPromise<R>(call: (done: (error?: unknown, result?: unknown) => void) => void): Promise<R> {
  return new Promise((resolve, reject) => call((error, result) => (error ? reject(error) : resolve(result as R))))
}

function newCookie(): Session['cookie'] {
  return { originalMaxAge: TTL_MS, expires: new Date(Date.now() + TTL_MS), httpOnly: true, path: '/' }
}
