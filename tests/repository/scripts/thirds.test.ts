/** Which third of the random cases a deep run draws. Together, the three miss no case. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { casesOfThird, commitIn, thirdOfDeepRun } from '../../../scripts/lib/thirds.mjs'

const THIRDS = [1, 2, 3]

describe('the third of a deep run', () => {
  it('is chosen by the commit', () => {
    const commits = ['0', '1', '2', '3'].map((last) => last.padStart(40, 'f'))
    expect(commits.map((commit) => thirdOfDeepRun({}, commit))).toEqual([1, 2, 3, 1])
  })

  it('is the first outside of a repository', () => {
    const folder = mkdtempSync(join(tmpdir(), 'mtaio-thirds-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    expect(thirdOfDeepRun({}, commitIn(folder))).toBe(1)
  })

  it('is the one that MTAIO_THIRD names, and none with MTAIO_CASES', () => {
    expect(thirdOfDeepRun({ MTAIO_THIRD: '3' }, '1')).toBe(3)
    expect(thirdOfDeepRun({ MTAIO_THIRD: '3', MTAIO_CASES: '1' }, '1')).toBeUndefined()
    // A workflow sets the variable to an empty text if it has no value for it.
    expect(thirdOfDeepRun({ MTAIO_CASES: '' }, '1')).toBe(2)
    expect(() => thirdOfDeepRun({ MTAIO_THIRD: '0' }, '1')).toThrow("MTAIO_THIRD must be 1, 2 or 3, not '0'")
  })
})

describe('the three thirds', () => {
  /** Returns the kit as a run with these variables has it. */
  function kitWith(third: number | '', share = '') {
    onTestFinished(() => void vi.unstubAllEnvs())
    vi.stubEnv('MTAIO_THIRD', String(third))
    vi.stubEnv('MTAIO_CASES', share)
    vi.resetModules()
    return import('#kit/random-cases.js')
  }

  /** Returns the values that a property meets in such a run. */
  async function valuesOf(parameters: fc.Parameters<[number]>, third: number | '', share = ''): Promise<number[]> {
    await kitWith(third, share)
    const { assert } = await import('fast-check')
    const values: number[] = []
    assert(
      fc.property(fc.integer(), (value) => void values.push(value)),
      parameters,
    )
    return values
  }

  it('have each case of a loop once', async () => {
    const drawn: number[][] = []
    for (const third of THIRDS) drawn.push((await kitWith(third)).drawnCases(8))
    expect(drawn.map((each) => each.join())).toEqual(['0,1', '2,3,4', '5,6,7'])
  })

  it('have a case each, even of fewer than three', () => {
    expect(THIRDS.map((third) => casesOfThird(2, third))).toEqual([0, 0, 1].map((first) => ({ first, count: 1 })))
  })

  it('have each case of a property once, of which other runs draw the first tenth', async () => {
    const all = await valuesOf({}, '', '1')
    expect(all).toHaveLength(100)
    expect(await valuesOf({}, 1)).toEqual(all.slice(0, 33))
    expect(await valuesOf({}, 2)).toEqual(all.slice(33, 66))
    expect(await valuesOf({}, 3)).toEqual(all.slice(66))
    expect(await valuesOf({}, '')).toEqual(all.slice(0, 10))
  })

  it.each(THIRDS)('all have the examples of a property: third %i', async (third) => {
    expect(await valuesOf({ examples: [[123_456]] }, third)).toContain(123_456)
  })
})
