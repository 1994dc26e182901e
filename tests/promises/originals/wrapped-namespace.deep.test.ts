/**
 * Sessions and locks keep their `originals` behavior with a subclass or wrapper whose `namespace` method doesn't
 * support that option.
 */
import { promisify } from 'node:util'
import { aroundTransaction, type Cache, withLock } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { fillMemory } from '#kit/faults/server-trouble.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

const PATIENT = { operationTimeout: 20 }

describe.runIf(requireRedis()).each(['drops', 'refuses'])(
  'with a proxy whose namespace() %s its options argument',
  (way) => {
    function wrap(cache: Cache): Cache {
      const namespace = (name: string, options?: object): Cache => {
        if (options && way === 'refuses') throw new TypeError('unknown options')
        return cache.namespace(`tenant-${name}`)
      }
      return new Proxy(cache, { get: (target, name) => (name === 'namespace' ? namespace : Reflect.get(target, name)) })
    }

    it('a session keeps its old value when a full server rejects an update', async () => {
      const server = await startRedisServer()
      const store = new SessionStore(wrap(openCache([server], PATIENT)))
      const [set, get] = [promisify(store.set.bind(store)), promisify(store.get.bind(store))]
      const session = { cookie: { originalMaxAge: null }, user: 'ada' }
      const larger = { ...session, draft: 'item'.repeat(200) }
      for (const id of ['changed', 'bystander']) await set(id, session)
      const end = await fillMemory(server)
      await expect(set('changed', larger)).rejects.toMatchObject({ code: 'OOM' })
      await end()
      expect([await get('changed'), await get('bystander')]).toEqual([session, session])
    })

    it('a lock acquired inside aroundTransaction still blocks other clients', async () => {
      const server = await startRedisServer()
      const [cache, other] = [openCache([server], PATIENT), openCache([server], PATIENT)]
      const tryOnce = (): Promise<string> => withLock(wrap(other), 'k', () => 'ran', { timeout: 0 })
      const nested = aroundTransaction(cache, () => withLock(wrap(cache), 'k', tryOnce))
      await expect(nested).rejects.toMatchObject({ code: 'LOCKED' })
    })
  },
)
