/** A short version of a contract, for a cache that shares most of its code with one that runs the full contract. */
import type { ContractCase } from '../src/testing/index.js'

/** Returns the first case of each theme. The name of a case begins with its theme and a colon. */
export function shortForm(cases: readonly ContractCase[]): ContractCase[] {
  const themes = cases.map(({ name }) => name.split(':')[0])
  return cases.filter((_, index) => themes[index] !== themes[index - 1])
}
