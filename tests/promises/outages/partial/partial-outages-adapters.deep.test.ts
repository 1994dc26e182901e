/** While one shard or server fails, the adapters must not lose a session or a counter, or restore a removed one. */
import { promisify } from 'node:util'
import type { Cache } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import { NestThrottlerStorage, RateLimitStore } from '@mtaio/core/rate-limit'
import { CacheError } from '@mtaio/exceptions'
import type { SessionData } from 'express-session'
import { describe, expect } from 'vitest'
import { KEY } from '#kit/simulated/tag-shard.js'
import {
  describeStories,
  isDuring,
  type Outage,
  outcomeOf,
  PLACES,
  RECOVERY_TIME,
  type Stage,
  type Story,
} from './partial-outages.js'

/** The manual says that `replicationFactor: 1` is only for data that you can reload. */
const SAFE_PLACES = PLACES.filter(({ holds }) => holds !== 'the only copy')
const [OTHER_KEY, NEW_KEY] = ['{t}other', '{t}new']
/** Calls at these times meet the start of an outage, one that the client has noticed, and the recovery. */
const TIMES = [0, 1500, 4000]

type Kind = 'read' | 'removal' | 'write' | 'increment'

/** Sessions and counters have no tags, so only the failure of their own shard or replicas can make a call fail. */
function mayFail(outage: Outage, ms: number, kind: Kind): boolean {
  const { holds, failure, replica } = outage
  if (!isDuring(outage, ms) || holds === 'the tag' || holds === 'nothing') return false
  if (failure === 'is full') return kind === 'write' || kind === 'increment'
  // The other replica takes over, but an increment that got no response isn't repeated.
  return holds === 'the entry' || (kind === 'increment' && failure === 'hangs' && replica === 0)
}

/** Returns whether the call resolved, and asserts that it only rejects if it may. */
async function succeeds({ outage, now }: Stage, kind: Kind, call: () => Promise<unknown>) {
  const isExcused = mayFail(outage, now(), kind)
  try {
    await call()
    return true
  } catch (error) {
    if (isExcused && error instanceof CacheError) return false
    throw error
  }
}

/** Runs each story once for each of the `TIMES`. */
const atEachTime = (stories: Record<string, (stage: Stage, ms: number) => Promise<void>>): Record<string, Story> =>
  Object.fromEntries(
    Object.entries(stories).flatMap(([title, story]) =>
      TIMES.map((ms) => [`${title} (at ${ms} ms)`, (stage: Stage) => story(stage, ms)]),
    ),
  )

describe('SessionStore', () => {
  type Session = SessionData & { cart: string }
  const sessionWith = (cart: string, maxAge = 60_000) => ({ cookie: { maxAge }, cart }) as Session
  const sessionsOf = (cache: Cache) => {
    const store = new SessionStore(cache)
    return {
      get: (id: string) => promisify<Session | null>((done) => store.get(id, done))(),
      set: promisify(store.set.bind(store)),
      touch: promisify(store.touch.bind(store)),
      destroy: promisify(store.destroy.bind(store)),
    }
  }
  type Sessions = ReturnType<typeof sessionsOf>
  interface Request extends Stage {
    readonly own: Sessions
    readonly others: Sessions
    /** The session, which this process read just before the outage. Unless it's renewed, it expires at 40 s. */
    readonly session: Session
    cartAt(ms: number, id?: string): Promise<string | undefined>
  }
  const request = (story: (request: Request) => Promise<void>) => async (stage: Stage, ms: number) => {
    const [own, others] = [sessionsOf(stage.cache), sessionsOf(stage.other)]
    const cartAt = (time: number, id = KEY) => stage.at(time).then(async () => (await others.get(id))?.cart)
    await Promise.all([others.set(KEY, sessionWith('old')), others.set(OTHER_KEY, sessionWith('other', 3_600_000))])
    await stage.at(-500)
    const session = (await own.get(KEY))!
    await stage.at(ms)
    await story({ ...stage, own, others, session, cartAt })
    expect(await cartAt(RECOVERY_TIME, OTHER_KEY), "another user's session").toBe('other')
  }
  const afterLogout = (call: 'set' | 'touch') =>
    request(async ({ own, others, session, cartAt }) => {
      await outcomeOf(others.destroy(KEY))
      await outcomeOf(own[call](KEY, Object.assign(session, { cart: 'new' })))
      expect(await cartAt(RECOVERY_TIME)).toBeUndefined()
    })

  describeStories(
    SAFE_PLACES,
    atEachTime({
      'get returns the session or fails, but never logs the user out': request(async (stage) => {
        await succeeds(stage, 'read', async () => expect((await stage.own.get(KEY))?.cart).toBe('old'))
        expect(await stage.cartAt(RECOVERY_TIME)).toBe('old')
      }),
      'a login is stored unless it fails': request(async (stage) => {
        const isSaved = await succeeds(stage, 'write', () => stage.own.set(NEW_KEY, sessionWith('new')))
        expect(await stage.cartAt(RECOVERY_TIME, NEW_KEY)).toBeOneOf(isSaved ? ['new'] : ['new', undefined])
      }),
      'a save is stored, or fails and keeps the session': request(async (stage) => {
        const isSaved = await succeeds(stage, 'write', () =>
          stage.own.set(KEY, Object.assign(stage.session, { cart: 'newer' })),
        )
        expect(await stage.cartAt(RECOVERY_TIME)).toBeOneOf(isSaved ? ['newer'] : ['newer', 'old'])
      }),
      'touch renews the session, or fails and keeps it': request(async (stage) => {
        const isRenewed = await succeeds(stage, 'write', () => stage.own.touch(KEY, stage.session))
        expect(await stage.cartAt(isRenewed ? 50_000 : RECOVERY_TIME)).toBe('old')
        expect(await stage.cartAt(70_000), 'the idle session').toBeUndefined()
      }),
      'destroy ends the session even if it fails': request(async (stage) => {
        await succeeds(stage, 'removal', () => stage.own.destroy(KEY))
        expect(await stage.cartAt(RECOVERY_TIME)).toBeUndefined()
      }),
      "a save doesn't undo another process's logout": afterLogout('set'),
      "touch doesn't undo another process's logout": afterLogout('touch'),
      'a longer timeout rides out a short outage': request(async ({ outage, cache, cartAt }) => {
        if (outage.to > 3000 || outage.failure === 'is full') return
        const patient = sessionsOf(cache.with({ timeout: '5s' }))
        await patient.set(KEY, Object.assign((await patient.get(KEY))!, { cart: 'new' }))
        expect(await cartAt(RECOVERY_TIME)).toBe('new')
      }),
    }),
  )
})

describe('the rate limiters', () => {
  /** The window starts 20 s before the calls, so it ends at 40 s. */
  const WINDOW = 60_000
  const EARLIER_HITS = 3
  const limiterOf = (cache: Cache, prefix = 'api:') => {
    const store = new RateLimitStore(cache, { prefix })
    store.init({ windowMs: WINDOW })
    return store
  }
  interface Limited extends Stage {
    readonly own: RateLimitStore
    hitsAt(ms: number): Promise<number | undefined>
  }
  const limited = (story: (stage: Limited) => Promise<void>) => async (stage: Stage, ms: number) => {
    const [others, logins] = [limiterOf(stage.other), limiterOf(stage.other, 'login:')]
    const hitsAt = (time: number) => stage.at(time).then(async () => (await others.get(KEY))?.totalHits)
    for (let i = 0; i < EARLIER_HITS; i++) await others.increment(KEY)
    await logins.increment(KEY)
    await stage.at(ms)
    const checkLogins = async () => {
      await stage.at(RECOVERY_TIME)
      expect((await logins.get(KEY))?.totalHits, "another limiter's count").toBe(1)
    }
    await Promise.all([story({ ...stage, own: limiterOf(stage.cache), hitsAt }), checkLogins()])
  }
  const reset = (call: (store: RateLimitStore) => Promise<void>) =>
    limited(async (stage) => {
      await outcomeOf(call(stage.own))
      expect(await stage.hitsAt(RECOVERY_TIME)).toBeUndefined()
    })
  const throttle = (cache: Cache, limit: number, onError?: (error: unknown) => void) =>
    new NestThrottlerStorage(cache, { onError }).increment(KEY, WINDOW, limit, WINDOW, 'default')

  describeStories(
    SAFE_PLACES,
    atEachTime({
      'increment counts a request at most once, in the same window': limited(async (stage) => {
        const hits = EARLIER_HITS + 1
        const isCounted = await succeeds(stage, 'increment', async () =>
          expect((await stage.own.increment(KEY)).totalHits).toBe(hits),
        )
        expect(await stage.hitsAt(RECOVERY_TIME)).toBeOneOf(isCounted ? [hits] : [hits, EARLIER_HITS])
        expect(await stage.hitsAt(42_000), 'the count after the window').toBeUndefined()
      }),
      'decrement subtracts a request, or emits an error instead of rejecting': limited(async (stage) => {
        let errors = 0
        stage.cache.namespace('rate-limit').on('error', () => errors++)
        await stage.own.decrement(KEY)
        const hits = EARLIER_HITS - 1
        expect(await stage.hitsAt(RECOVERY_TIME)).toBeOneOf(errors === 0 ? [hits] : [hits, EARLIER_HITS])
      }),
      'resetKey resets the count even if it fails': reset((store) => store.resetKey(KEY)),
      'resetAll resets the count even if it fails': reset((store) => store.resetAll()),
      'the throttler blocks a client over its limit, or reports an error and allows it': async (stage, ms) => {
        await throttle(stage.other, 1)
        await stage.at(ms)
        const errors: unknown[] = []
        const { isBlocked } = await throttle(stage.cache, 1, (error) => errors.push(error))
        if (!mayFail(stage.outage, ms, 'increment')) expect(errors).toEqual([])
        if (errors.length === 0) expect(isBlocked, 'blocked').toBe(true)
        await stage.at(errors.length === 0 ? 50_000 : RECOVERY_TIME)
        expect((await throttle(stage.other, 1)).isBlocked, 'blocked after the recovery').toBe(true)
      },
      'the throttler allows a client within its limit': async (stage, ms) => {
        await throttle(stage.other, 3)
        await stage.at(ms)
        const errors: unknown[] = []
        expect((await throttle(stage.cache, 3, (error) => errors.push(error))).isBlocked).toBe(false)
        await stage.at(RECOVERY_TIME)
        expect((await throttle(stage.other, 3)).totalHits).toBeOneOf(errors.length === 0 ? [3] : [2, 3])
      },
    }),
  )
})
