/** Selects the contract cases to rerun for a setup that differs only slightly from one that runs them all. */
import type { ContractCase } from '@mtaio/core/testing'
import { shortForm } from '../../core/test-support/short-form.js'

/**
 * Returns the short form, and all cases of the themes that depend on the difference. With `MTAIO_CASES=1`, as in the nightly
 * run, it returns every case.
 *
 * @throws Error if no case has one of the themes, so that a renamed theme is not left out unnoticed
 */
export function repeatedCases(cases: readonly ContractCase[], themes: readonly string[]): ContractCase[] {
  const chosen = new Set(shortForm(cases))
  for (const theme of themes) {
    const ofTheme = cases.filter(({ name }) => name.startsWith(`${theme}:`))
    if (ofTheme.length === 0) throw new Error(`the contract has no theme '${theme}'`)
    for (const each of ofTheme) chosen.add(each)
  }
  return Number(process.env.MTAIO_CASES) >= 1 ? [...cases] : cases.filter((each) => chosen.has(each))
}
