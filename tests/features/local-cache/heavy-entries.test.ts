/** Tests that the adaptive policy, which can reject new entries, still admits a large value that's in demand. */
import { expect, it } from 'vitest'
import { TTLCache } from '../../../packages/core/src/index.js'
import { seededRandom } from '../../../packages/policies/src/testing/seeded-random.js'

const SIZE = 500

it('a full adaptive cache stops reloading a heavy value that is hot', () => {
  const { sync } = new TTLCache<number>({ maxWeight: SIZE, weigher: (weight) => weight, evictionPolicy: 'adaptive' })
  const random = seededRandom(1)
  const browse = (pages: number) => {
    for (let page = 0; page < pages; page++) {
      sync.getOrSet(`page:${Math.floor((20 * SIZE) ** (random(2 ** 32) / 2 ** 32))}`, () => 1)
    }
  }
  for (let version = 0; version < 5; version++) {
    browse(20 * SIZE)
    let loads = 0
    for (let call = 0; call < 100; call++) {
      browse(5)
      sync.getOrSet(`catalog:${version}`, () => {
        loads++
        return SIZE / 10
      })
    }
    expect(loads).toBeLessThan(30)
    sync.delete(`catalog:${version}`)
  }
})
