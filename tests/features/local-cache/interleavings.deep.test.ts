/**
 * Interleaves every kind of load and invalidation randomly, down to individual microtasks. For a longer run, use
 * `MTAIO_CASES=100 npm run unit -- interleavings`.
 */
import { createHash } from 'node:crypto'
import * as fc from 'fast-check'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { drawnRuns, failureOf } from '#kit/random-cases.js'
import { Fence, Fences } from '../../../packages/core/src/isolation/fences.js'
import { actions } from '../../../packages/core/test-support/interleaved-actions.js'
import { InterleavedCache } from '../../../packages/core/test-support/interleaved-cache.js'

const runs = drawnRuns(15_000)

/** Runs the interleavings that `drawn` selects, and returns any violations and the number of distinct interleavings. */
async function explore(drawn: typeof runs) {
  const different = new Set<string>()
  let broken: readonly string[] = []
  const failure = await failureOf(
    fc.property(fc.scheduler(), actions, fc.boolean(), async (scheduler, steps, hooked) => {
      const run = new InterleavedCache(scheduler, hooked)
      await run.run(steps)
      different.add(digestOf(run.log.join()))
      broken = run.broken
      return broken.length === 0
    }),
    { ...drawn, plugins: [fc.timeout(10_000)] },
  )
  return { failed: failure !== undefined, broken, failure, different: different.size }
}

/** Hashes a log, so that millions of them fit in memory. */
const digestOf = (text: string) => createHash('md5').update(text).digest('base64')

describe('loads and invalidations, interleaved at every await', () => {
  it(
    'never serve a cached value that was read from the source before an invalidation',
    async () => {
      const { failed, broken, failure, different } = await explore(runs)
      expect({ failed, broken }, String(failure)).toEqual({ failed: false, broken: [] })
      expect(different).toBeGreaterThan(runs.numRuns * 0.9)
    },
    Number.POSITIVE_INFINITY,
  )
})

describe('the interleaving test detects stale values in a faulty cache', () => {
  afterEach(() => void vi.restoreAllMocks())

  const faults: Readonly<Record<string, () => unknown>> = {
    'that stores whatever was loaded': () => vi.spyOn(Fence.prototype, 'holds').mockReturnValue(true),
    'without fences against changes of a key': () => vi.spyOn(Fences.prototype, 'breakKey').mockReturnValue(undefined),
    'without fences against clear and prefixes': () =>
      vi.spyOn(Fences.prototype, 'breakPrefix').mockReturnValue(undefined),
    'without fences against tags': () => vi.spyOn(Fences.prototype, 'invalidate').mockReturnValue(undefined),
  }

  it.each(Object.keys(faults))('%s', async (name) => {
    faults[name]!()
    expect((await explore({ numRuns: 20_000 })).failed).toBe(true)
  })
})
