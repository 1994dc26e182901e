import { describe, expect, it } from 'vitest'
import { runWithCore } from '../../../packages/core/test-support/core-process.js'

describe('a stack overflow', () => {
  const report = `
    let unanswered = 0
    let overflows = 0
    for (const call of calls) {
      unanswered++
      Promise.resolve(call).catch((error) => (overflows += error instanceof RangeError)).then(() => unanswered--)
    }
    await new Promise(setImmediate)
    let stuck = calls.length
    for (const key of calls.keys()) cache.getOrSet('k' + key, () => 1).then(() => stuck--)
    await new Promise(setImmediate)
    console.log(JSON.stringify({ hasOverflowed: overflows > 0, unanswered, stuck }))`
  const expectNothingStuck = async (program: string): Promise<void> => {
    const { code, stdout } = await runWithCore(`const cache = new TTLCache()\n${program}\n${report}`)
    expect(code).toBe(0)
    expect(JSON.parse(stdout)).toEqual({ hasOverflowed: true, unanswered: 0, stuck: 0 })
  }

  it('at any step of a miss still settles the call and lets the key load again', async () => {
    // As the stack unwinds, each level calls the cache with slightly more stack space than the previous one.
    await expectNothingStuck(`
      const loads = [() => 1, async () => 1, () => { throw new Error('failed') }]
      for (const load of loads) await cache.getOrSet('warm', load, { force: true }).catch(() => {})
      const calls = Array(3000).fill(undefined)
      let next = 0
      function dive() {
        try { dive() } catch {}
        for (let kind = 0; kind < 3 && next < calls.length; kind++) {
          const at = next++
          try { calls[at] = cache.getOrSet('k' + at, loads[kind]) } catch {}
        }
      }
      dive()`)
  })

  it('inside nested loaders leaves no stuck keys or unhandled rejections', async () => {
    await expectNothingStuck(`
      const calls = []
      const below = (frames, call) => (frames === 0 ? call() : [below(frames - 1, call)][0])
      const level = (n) => (calls[n] = cache.getOrSet('k' + n, async () => await below(200, () => level(n + 1))))
      level(0)`)
  })
})
