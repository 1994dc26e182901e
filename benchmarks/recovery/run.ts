/**
 * `npm run bench -- recovery` measures the cost of a resync, a `repair()`, and a retry queue overflow in a large cache.
 * The run fails if a stale value is read or an unrelated entry is lost.
 */
import { benchmarkCommand, hasDefaultOptions, positiveIntegers, someOf } from '../measure/command-line.js'
import { saveResult } from '../measure/result-file.js'
import { duration } from '../report/numbers.js'
import { type Recovery, recoveryTable } from './results.js'
import { SCENARIOS, type ScenarioName } from './scenarios.js'
import { runTrial } from './trial.js'

interface Options {
  readonly quick?: true
  readonly entries?: readonly number[]
  readonly scenarios?: readonly ScenarioName[]
  readonly small?: true
}

const FULL = [30_000, 300_000]
const QUICK = [3000]
const NAMES = Object.keys(SCENARIOS) as ScenarioName[]

const options = benchmarkCommand('recovery', 'Measures a resync, repair(), and a retry queue overflow under load.')
  .option('--quick', `${QUICK} entries`)
  .option('--entries <a,b>', `number of entries (default: ${FULL})`, positiveIntegers)
  .option('--scenarios <a,b>', `one or more of ${NAMES.join(', ')}`, someOf(NAMES))
  .option('--small', 'only values of 100 bytes')
  .parse()
  .opts<Options>()

const recoveries: Recovery[] = []
for (const name of options.scenarios ?? NAMES) {
  for (const entries of options.entries ?? (options.quick ? QUICK : FULL)) {
    const recovery = await runTrial(SCENARIOS[name], { entries, values: options.small ? 'small' : 'mixed' })
    console.error(`${name}, ${entries} entries: ${duration(recovery.ms)}`)
    recoveries.push(recovery)
  }
}
console.log(`\n${recoveryTable({ recoveries })}\n`)
saveResult('recovery', { recoveries }, { isComplete: hasDefaultOptions() })
if (recoveries.some(({ oldValues, bystanders, entries }) => oldValues > 0 || bystanders < entries)) process.exitCode = 1
