/**
 * Loads of every kind against everything that invalidates, in random orders down to the single microtask. A longer run:
 * `MTAIO_CASES=100 npm run unit -- interleavings`.
 */
import { createHash } from 'node:crypto'
import fc from 'fast-check'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { drawnRuns } from '#kit/random-cases.js'
import { actions } from '../../test-support/interleaved-actions.js'
import { InterleavedCache } from '../../test-support/interleaved-cache.js'
import { Fence, Fences } from '../isolation/fences.js'

const runs = drawnRuns(15_000)

/** What breaks, if anything, in the interleavings that `drawn` names; and how many different ones there were. */
async function explore(drawn: typeof runs) {
  const different = new Set<string>()
  let broken: readonly string[] = []
  const details = await fc.check(
    fc.asyncProperty(fc.scheduler(), actions, fc.boolean(), async (scheduler, steps, hooked) => {
      const run = new InterleavedCache(scheduler, hooked)
      await run.run(steps)
      different.add(digestOf(run.log.join()))
      broken = run.broken
      return broken.length === 0
    }),
    { ...drawn, endOnFailure: true, timeout: 10_000 },
  )
  return { failed: details.failed, broken, details, different: different.size }
}

/** Of the few bytes that millions of them may take. */
const digestOf = (text: string) => createHash('md5').update(text).digest('base64')

describe('loads and invalidations, interleaved at every await', () => {
  it(
    'law: no order of events serves from the cache what was read before an invalidation',
    async () => {
      const { failed, broken, details, different } = await explore(runs)
      expect({ failed, broken }, fc.defaultReportMessage(details)).toEqual({ failed: false, broken: [] })
      expect(different).toBeGreaterThan(runs.numRuns * 0.9)
    },
    Number.POSITIVE_INFINITY,
  )
})

describe('the law notices a cache', () => {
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
