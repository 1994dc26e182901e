/** Calls take effect once and in order, although the network duplicates and reorders their commands. */
import type { Cache } from '@mtaio/core'
import { expect, it } from 'vitest'
import { isAtomicPlan } from '#kit/simulated/atomic-plan.js'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'

const NODES = ['n1:1', 'n2:1', 'n3:1']

it('add() runs only once, even on a network that duplicates messages', () =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    let writes = 0
    for (const id of NODES) {
      testbed.node(id).intercept = (command, execute) => {
        if (isAtomicPlan(command, 'mtaio:a')) writes++
        return execute(command)
      }
    }
    testbed.network.conditions = { loss: 0, repetition: 1, tail: 0, longest: 0 }
    const { cache } = testbed.client('c')
    expect(await cache.add('a', 'once')).toBe(true)
    await testbed.sleep(1000)
    expect(writes).toBe(1)
  }))

it('increment starts from 0 when called between two unawaited deleteByPrefix calls', () =>
  inVirtualTime({ servers: 1 }, async (testbed) => {
    const cache = testbed.client('c').cache as unknown as Cache<number>
    for (let round = 0; round < 40; round++) {
      await cache.set('count', 100)
      const calls = [cache.deleteByPrefix('c'), cache.increment('count'), cache.deleteByPrefix('c')]
      expect((await Promise.all(calls))[1]).toBe(1)
    }
  }))
