import { ManualClock } from '@mtaio/core/testing'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { SlowLoads } from './slow-loads.js'

it('SlowLoads checks only the loads still in flight, however often and in whatever order they end', async () => {
  const steps = fc.array(fc.option(fc.nat(9), { freq: 2 }), { maxLength: 30, size: 'max' })
  const property = fc.property(steps, (endedOrBegun) => {
    const clock = new ManualClock()
    const loads = new SlowLoads({ time: clock, clock, backgroundCall: () => undefined } as never)
    const checked: string[] = []
    loads.check = async ({ name }) => checked.push(name) > 0
    const ends: (() => void)[] = []
    const running = new Set<string>()
    for (const ended of endedOrBegun) {
      if (ended === null) {
        const name = String(ends.length)
        running.add(name)
        ends.push(loads.watch(undefined as never, name, { at: clock.now(), checkedAt: clock.now() } as never))
      } else {
        ends[ended]?.()
        running.delete(String(ended))
      }
    }
    clock.advance(5000)
    expect(checked.sort()).toEqual([...running].sort())
  })
  await fc.assert(property, { numRuns: 100 })
})
