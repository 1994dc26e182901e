/** The number of `'error'` events in an outage doesn't grow with the number of tenants. */
import { systemClock } from '@mtaio/core/engine'
import { beforeEach, expect, it, vi } from 'vitest'
import { onOneServer } from '#kit/simulated/one-server.js'

// Repeats are detected with the system clock, which the simulation doesn't control.
let now = 0
beforeEach(() => {
  const spy = vi.spyOn(systemClock, 'now').mockImplementation(() => now)
  return () => spy.mockRestore()
})

it.each(['before', 'after'])('300 tenants report an outage together, %s the client has noticed it', (when) =>
  onOneServer({}, async ({ cache, testbed, node, disconnect, errors }) => {
    if (when === 'after') await disconnect()
    else testbed.network.cut('tested', node.id, 'both')
    errors.length = 0
    const tenants = Array.from({ length: 300 }, (_, id) => cache.namespace(`tenant${id}`))
    await Promise.all(tenants.map((tenant, id) => tenant.getOrSet(`user:${id}`, () => id)))
    expect(errors.length).toBeGreaterThan(0)
    expect(errors.length).toBeLessThan(5)
  }),
)

it('each namespace with its own listener hears of an outage, and again while it lasts', () =>
  onOneServer({}, async ({ cache, disconnect }) => {
    const tenants = ['a', 'b'].map((name) => ({ tenant: cache.namespace(name), listener: vi.fn() }))
    for (const { tenant, listener } of tenants) tenant.on('error', listener)
    await disconnect()
    for (const round of [1, 2]) {
      await Promise.all(tenants.map(({ tenant }) => tenant.getOrSet('key', () => 1)))
      for (const { listener } of tenants) expect(listener).toHaveBeenCalledTimes(round)
      now += 200
    }
  }))
