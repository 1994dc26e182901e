/**
 * Contract: each `namespace` call returns a separate handle, but handles with the same name share entries, statistics,
 * and loads.
 */
import { CacheClosedError } from '@mtaio/exceptions'
import { deferred, equal, rejects } from './assert.js'
import type { Checks } from './checks.js'
import { arrive } from './loads/loads-and-tags.js'

export const handles: Checks = {
  'closing one ends only that handle, however often it is closed': async (cache) => {
    const [closed, held] = [cache.namespace('n'), cache.namespace('n')]
    const below = closed.namespace('below')
    const [ofClosed, ofHeld] = [closed.transaction(), held.transaction()]
    await Promise.all([ofClosed.set('closed', 1), ofHeld.set('held', 1)])
    await closed.close()
    await closed[Symbol.asyncDispose]()
    await ofHeld.commit()
    await below.set('k', 2)
    equal([await held.get('held'), await held.namespace('below').get('k')], [1, 2])
    for (const call of [() => closed.get('held'), () => closed.set('k', 1), () => ofClosed.commit()]) {
      await rejects(call, CacheClosedError)
    }
  },

  'statistics are shared by name': async (cache) => {
    const held = cache.namespace('n')
    for (let request = 0; request < 3; request++) {
      const handle = cache.namespace('n')
      await handle.get('k')
      if (request > 0) await handle.close()
    }
    equal([held.getStats().misses, cache.namespace('n').getStats().misses], [3, 3])
  },

  'listeners hear the calls of all handles, until their own one is closed': async (cache) => {
    const [closed, held] = [cache.namespace('n'), cache.namespace('n')]
    const heard: string[] = []
    closed.on('set', (key) => heard.push(`closed ${key}`))
    held.on('set', (key) => heard.push(`held ${key}`))
    await cache.namespace('n').set('a', 1)
    await closed.close()
    await held.set('b', 1)
    equal(heard, ['closed a', 'held a', 'held b'])
  },

  'a load that a closed handle began goes on for the callers of others': async (cache) => {
    const [closed, held] = [cache.namespace('n'), cache.namespace('n')]
    const source = deferred()
    const [leaving, staying] = [await arrive(closed, source.load), await arrive(held, source.load)]
    await closed.close()
    await rejects(() => leaving.value, CacheClosedError)
    equal((await source.started).signal.aborted, false)
    source.resolve('value')
    equal([await staying.value, await held.get('k'), source.calls], ['value', 'value', 1])
  },

  'a load without other callers is aborted': async (cache) => {
    const [closed, source] = [cache.namespace('n'), deferred()]
    const leaving = await arrive(closed, source.load)
    const { signal } = await source.started
    await closed.close()
    await rejects(() => leaving.value, CacheClosedError)
    equal(signal.aborted, true)
  },

  'a refresh in the background outlasts the last handle, and is still fenced': async (cache, { advance }) => {
    const options = { ttl: 10, staleWhileRevalidate: 60 }
    for (const isDeleted of [false, true]) {
      const [request, source] = [cache.namespace(`${isDeleted}`), deferred()]
      await request.getOrSet('k', () => 'old', options)
      await advance(20_000)
      equal(await request.getOrSet('k', source.load, options), 'old')
      await source.started
      await request.close()
      const next = cache.namespace(`${isDeleted}`)
      if (isDeleted) await next.delete('k')
      source.resolve('new')
      equal(await next.getOrSet('k', () => 'loaded again'), isDeleted ? 'loaded again' : 'new')
    }
  },
}
