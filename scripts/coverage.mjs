/**
 * `npm run coverage` runs the quick tests, prints each package's line coverage, and writes an HTML report to `coverage/`.
 * It accepts Vitest's file filters and flags.
 */
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { coverageByPackage } from './lib/coverage.mjs'
import { readPackages } from './lib/packages.mjs'
import { prepare, root } from './lib/run.mjs'

const SUMMARY = join(root, 'coverage/coverage-summary.json')

await prepare()
// A run that fails to start must not print the previous run's results.
rmSync(SUMMARY, { force: true })

const { parseCLI, startVitest } = await import('vitest/node')
const { filter, options } = parseCLI(['vitest', 'run', ...process.argv.slice(2)])
const vitest = await startVitest('test', filter, {
  project: ['isolated', 'reloaded', 'shared'],
  ...options,
  watch: false,
  coverage: { enabled: true, reportOnFailure: true, reporter: ['html', 'json-summary'], ...options.coverage },
})
await vitest.close()

if (existsSync(SUMMARY)) {
  const rows = coverageByPackage(JSON.parse(readFileSync(SUMMARY, 'utf8')), readPackages(root))
  console.log(`Line coverage:\n${rows.join('\n')}\n\nOpen coverage/index.html for details.`)
}
