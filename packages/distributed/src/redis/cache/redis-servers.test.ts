import { expect, it } from 'vitest'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'

/** Returns a list that receives the name of each method or getter that's used on an object from now on. */
function recordCalls(target: object): string[] {
  const names: string[] = []
  const prototype = Object.getPrototypeOf(target)
  const recording = new Proxy(prototype, {
    get(_, name, receiver) {
      names.push(String(name))
      return Reflect.get(prototype, name, receiver)
    },
  })
  Object.setPrototypeOf(target, recording)
  return names
}

it.each([
  { servers: 1, consults: false },
  { servers: 2, consults: true },
])(
  'a hit, a miss, and a set consult notes or the server list only with replicas (servers: $servers)',
  ({ servers, consults }) =>
    inVirtualTime({ servers }, async (testbed) => {
      const { cache, set } = testbed.client('app')
      await cache.set('key', 'old')
      await testbed.sleep(100)
      const calls = [recordCalls(set.notes), recordCalls(set.lists)]

      await cache.set('key', 'new')
      expect(await cache.get('key')).toBe('new')
      expect(await cache.getOrSet('missing', () => 'loaded')).toBe('loaded')
      expect(await cache.get('missing')).toBe('loaded')

      expect(calls.flat().length > 0, calls.join()).toBe(consults)
    }),
)
