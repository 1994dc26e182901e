/** Each memoized function reports its own hits and loads, although several share a cache. */
import { type Cache, TTLCache } from '@mtaio/core'
import { cachedMethod, memoize, withCache } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished } from 'vitest'
import { exportToOpenTelemetry, exportToPrometheus } from '../../../packages/core/test-support/exported-metrics.js'

const series = (hit: number, miss: number, success: number, failure: number) => ({
  'cache_requests hit': hit,
  'cache_requests miss': miss,
  'cache_loads success': success,
  'cache_loads failure': failure,
})

describe.each([
  ['Prometheus', exportToPrometheus],
  ['OpenTelemetry', exportToOpenTelemetry],
])('%s', (_, exportMetrics) => {
  it.each<[string, () => Cache]>([
    ['TTLCache', () => new TTLCache()],
    ['createCache', () => createCache()],
  ])('gets only the requests and loads of each function and method on a %s', async (_, open) => {
    const cache = open()
    onTestFinished(() => cache.close())
    async function loadUser(id: number) {
      if (id === 0) throw new Error('down')
      return { id }
    }
    const findUser = memoize(cache, loadUser, { namespace: 'findUser' })
    class Orders {
      constructor(readonly tenant: string) {}

      @withCache(cache, { namespace: 'Orders.find', keyThis: (self: Orders) => self.tenant })
      async find(id: number) {
        return { id }
      }
    }
    const ofFunction = exportMetrics(findUser)
    const ofMethod = exportMetrics(cachedMethod(new Orders('acme'), 'find'))
    expect(await ofFunction()).toEqual(series(0, 0, 0, 0))

    for (const id of [1, 1, 1, 1, 2]) await findUser(id)
    await expect(findUser(0)).rejects.toThrow('down')
    for (const tenant of ['acme', 'zeta', 'zeta']) await new Orders(tenant).find(1)
    expect([await ofFunction(), await ofMethod()]).toEqual([series(3, 3, 2, 1), series(1, 2, 2, 0)])
  })
})
