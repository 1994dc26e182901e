/** Tests how a deep run selects a third of the random cases, and that the thirds together cover every case. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { filesOfDeepRun } from '../../../scripts/lib/test-files.mjs'
import { casesOfThird, commitIn, thirdOfDeepRun } from '../../../scripts/lib/thirds.mjs'

const THIRDS = [1, 2, 3]

describe('choosing which third of the random cases a deep test run uses', () => {
  it('derives the third from the commit hash', () => {
    const commits = ['0', '1', '2', '3'].map((last) => last.padStart(40, 'f'))
    expect(commits.map((commit) => thirdOfDeepRun({}, commit))).toEqual([1, 2, 3, 1])
  })

  it('uses the first third outside a git repository', () => {
    const folder = mkdtempSync(join(tmpdir(), 'mtaio-thirds-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    expect(thirdOfDeepRun({}, commitIn(folder))).toBe(1)
  })

  it('honors MTAIO_THIRD, unless MTAIO_CASES is set', () => {
    expect(thirdOfDeepRun({ MTAIO_THIRD: '3' }, '1')).toBe(3)
    expect(thirdOfDeepRun({ MTAIO_THIRD: '3', MTAIO_CASES: '1' }, '1')).toBeUndefined()
    // A workflow sets the variable to an empty text if it has no value for it.
    expect(thirdOfDeepRun({ MTAIO_CASES: '' }, '1')).toBe(2)
    expect(() => thirdOfDeepRun({ MTAIO_THIRD: '0' }, '1')).toThrow("MTAIO_THIRD must be 1, 2 or 3, not '0'")
  })
})

describe('splitting random test cases into thirds', () => {
  /** Reimports the random case helpers with these environment variables. */
  function kitWith(third: number | '', share = '') {
    onTestFinished(() => void vi.unstubAllEnvs())
    vi.stubEnv('MTAIO_THIRD', String(third))
    vi.stubEnv('MTAIO_CASES', share)
    vi.resetModules()
    return import('#kit/random-cases.js')
  }

  /** Returns the values that a property test receives with these settings. */
  async function valuesOf(parameters: fc.Parameters<[number]>, third: number | '', share = ''): Promise<number[]> {
    await kitWith(third, share)
    const { assert } = await import('fast-check')
    const values: number[] = []
    await assert(
      fc.property(fc.integer(), (value) => void values.push(value)),
      parameters,
    )
    return values
  }

  it('assigns each case to exactly one third', async () => {
    const drawn: number[][] = []
    for (const third of THIRDS) drawn.push((await kitWith(third)).drawnCases(8))
    expect(drawn.map((each) => each.join())).toEqual(['0,1', '2,3,4', '5,6,7'])
  })

  it('runs the deep repeats in every third and with MTAIO_CASES, but not in the quick run', async () => {
    const repeatsWith = async (third: number | '', share = '') => {
      await kitWith(third, share)
      const { deepRepeats } = await import('#kit/deep-repeats.js')
      return deepRepeats('repeat')
    }
    for (const third of THIRDS) expect(await repeatsWith(third)).toEqual(['repeat'])
    expect(await repeatsWith('', '1')).toEqual(['repeat'])
    expect(await repeatsWith('')).toEqual([])
    expect(filesOfDeepRun()).toContain('tests/promises/outages/retries/queued-removals.test.ts')
  })

  it("repeats the decorators' compiler tests in the deep run, which is the one that installs SWC", () => {
    expect(filesOfDeepRun()).toContain('tests/features/memoization/members.test.ts')
  })

  it('gives every third a case, even if there are fewer than three cases', () => {
    expect(THIRDS.map((third) => casesOfThird(2, third))).toEqual([0, 0, 1].map((first) => ({ first, count: 1 })))
  })

  it("partitions a property test's cases, and runs only the first tenth if no third is selected", async () => {
    const all = await valuesOf({}, '', '1')
    expect(all).toHaveLength(100)
    expect(await valuesOf({}, 1)).toEqual(all.slice(0, 33))
    expect(await valuesOf({}, 2)).toEqual(all.slice(33, 66))
    expect(await valuesOf({}, 3)).toEqual(all.slice(66))
    expect(await valuesOf({}, '')).toEqual(all.slice(0, 10))
  })

  it.each(THIRDS)("includes a property test's explicit examples in third %i", async (third) => {
    expect(await valuesOf({ examples: [[123_456]] }, third)).toContain(123_456)
  })
})
