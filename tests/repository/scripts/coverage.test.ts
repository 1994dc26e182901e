import { resolve } from 'node:path'
import { expect, it } from 'vitest'
import { coverageByPackage } from '../../../scripts/lib/coverage.mjs'

it("coverageByPackage sums each package's lines instead of averaging its files", () => {
  const packages = ['core', 'core-extra', 'unreported'].map((name) => ({ folder: resolve(name), manifest: { name } }))
  const summary = {
    total: { lines: { covered: 11, total: 103 } },
    [resolve('core/src/small.ts')]: { lines: { covered: 10, total: 10 } },
    [resolve('core/src/nested/large.ts')]: { lines: { covered: 0, total: 90 } },
    [resolve('core-extra/src/index.ts')]: { lines: { covered: 1, total: 3 } },
  }
  expect(coverageByPackage(summary, packages)).toEqual([
    '   10.0%  core (10 of 100 lines)',
    '   33.3%  core-extra (1 of 3 lines)',
  ])
})
