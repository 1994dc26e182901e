/** Tests `originals` namespaces, sessions, and rate limits inside `aroundTransaction`. */
import { promisify } from 'node:util'
import { aroundTransaction } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import { NestThrottlerStorage, RateLimitStore } from '@mtaio/core/rate-limit'
import { describe, expect, it } from 'vitest'
import type { Open } from './fixture.js'

export function testOriginals(open: Open): void {
  describe.each(['commits', 'rolls back'])('within a transaction that %s', (outcome) => {
    const openWithTransaction = async () => {
      const { cache } = await open()
      const rollback = new Error('rolled back')
      const inTransaction = (body: () => Promise<unknown>) =>
        aroundTransaction(cache, () => body().then(() => outcome === 'commits' || Promise.reject(rollback))).catch(
          (error) => expect(error).toBe(rollback),
        )
      return { cache, inTransaction }
    }

    it('writes apply immediately in an originals namespace and its nested namespaces, but not elsewhere', async () => {
      const { cache, inTransaction } = await openWithTransaction()
      const auth = cache.namespace('auth', { originals: true })
      const parts = [auth, auth.namespace('a').namespace('b'), cache.namespace('authors'), cache]
      for (const part of parts) await part.setMany({ changed: 'old', deleted: 'old' })
      await inTransaction(async () => {
        for (const part of parts) {
          await part.set('changed', 'new')
          await part.getOrSet('loaded', () => 'new')
          await part.delete('deleted')
        }
        expect(await Promise.all(parts.map((part) => part.has('deleted')))).toEqual([false, false, true, true])
      })
      for (const key of ['changed', 'loaded']) {
        expect(await Promise.all(parts.map((part) => part.get(key)))).toEqual(['new', 'new', undefined, undefined])
      }
    })

    it('writes apply immediately in a nested namespace that was open before its parent held originals', async () => {
      const { cache, inTransaction } = await openWithTransaction()
      const tokens = cache.namespace('auth').namespace('tokens')
      cache.namespace('auth', { originals: true })
      await inTransaction(() => tokens.set('token', 'new'))
      expect(await tokens.get('token')).toBe('new')
    })

    it('sessions are created, updated, and destroyed immediately', async () => {
      const { cache, inTransaction } = await openWithTransaction()
      const store = new SessionStore(cache)
      const get = promisify(store.get.bind(store))
      const set = promisify(store.set.bind(store)) as (id: string, session: object) => Promise<void>
      for (const id of ['changed', 'destroyed']) await set(id, { cookie: {}, user: 'Ada' })
      await inTransaction(async () => {
        await set('created', { cookie: {}, user: 'Grace' })
        await set('changed', Object.assign(await get('changed'), { cart: 1 }))
        await promisify(store.destroy.bind(store))('destroyed')
        expect(await get('destroyed')).toBeNull()
      })
      expect([await get('created'), await get('changed')]).toMatchObject([{ user: 'Grace' }, { user: 'Ada', cart: 1 }])
    })

    it('a rate limit is reset immediately, and a blocked client stays blocked', async () => {
      const { cache, inTransaction } = await openWithTransaction()
      const [limits, throttler] = [new RateLimitStore(cache, { prefix: 'rl:' }), new NestThrottlerStorage(cache)]
      const request = () => throttler.increment('client', 60_000, 1, 600_000, 'default')
      await Promise.all([limits.increment('client'), request()])
      await inTransaction(async () => {
        await limits.resetKey('client')
        await limits.increment('client')
        await request()
      })
      expect([await limits.get('client'), await request()]).toMatchObject([{ totalHits: 1 }, { isBlocked: true }])
    })
  })
}
