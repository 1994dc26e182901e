/** `npm run bench -- wide` times each feature beside the simplest way to do the same job without mtaio. */
import {
  benchmarkCommand,
  hasDefaultOptions,
  positiveInteger,
  positiveIntegers,
  someOf,
} from '../measure/command-line.js'
import { saveResult } from '../measure/result-file.js'
import { WARM_UP_CALLS } from '../measure/warm-up.js'
import { twoDigits } from '../report/numbers.js'
import { BACKENDS, type BackendName, openBackend } from './backends.js'
import { compare, type Method } from './compare.js'
import { type Cell, titleOf, type WideResults, wideTable } from './results.js'
import { isHeavy, type OperationName, ROWS, type Row } from './rows.js'

interface Options {
  readonly quick?: true
  readonly backends: readonly BackendName[]
  readonly rows: readonly OperationName[]
  readonly sizes?: readonly number[]
  readonly batches?: readonly number[]
  readonly inFlight?: readonly number[]
  readonly rounds?: number
  readonly ms?: number
}

const FULL: Method = { rounds: 9, ms: 100, warmUpCalls: WARM_UP_CALLS }
const QUICK: Method = { rounds: 3, ms: 50, warmUpCalls: 2000 }
const REHEARSAL: Method = { rounds: 1, ms: 0, warmUpCalls: 1 }
const OPERATION_NAMES = [...new Set(ROWS.map(({ operation }) => operation))]

const program = benchmarkCommand('wide', 'Times each feature. A failed call or an incorrect result ends the run.')
  .option('--quick', 'a short warm-up, and three short rounds')
  .option('--backends <a,b>', 'backends to measure', someOf(BACKENDS), [...BACKENDS])
  .option('--rows <a,b>', 'operations to measure', someOf(OPERATION_NAMES), OPERATION_NAMES)
  .option('--sizes <a,b>', "value sizes in bytes, instead of each row's own", positiveIntegers)
  .option('--batches <a,b>', "keys per batch, instead of each row's own", positiveIntegers)
  .option('--in-flight <a,b>', 'concurrent calls (default: 1,64, or 1 for batches and large values)', positiveIntegers)
  .option('--rounds <n>', `measurements per row and side (default: ${FULL.rounds})`, positiveInteger)
  .option('--ms <n>', `duration of each measurement (default: ${FULL.ms})`, positiveInteger)
const options = program.parse().opts<Options>()

const defaults = options.quick ? QUICK : FULL
const method: Method = { ...defaults, rounds: options.rounds ?? defaults.rounds, ms: options.ms ?? defaults.ms }
const rows = chosenRows()
if (rows.length === 0) program.error('error: none of these backends has these rows')

// A broken row should end a full run in its first minute.
if (hasDefaultOptions()) {
  console.error('Rehearsing every row')
  for (const row of rows) await measureCell(row, 1, REHEARSAL)
}

const cells: Cell[] = []
for (const row of rows) {
  for (const inFlight of options.inFlight ?? defaultInFlight(row)) {
    const cell = await measureCell(row, inFlight, method)
    console.error(`${titleOf(row)}, ${inFlight} in flight: ${twoDigits(cell.ratio.median)}`)
    cells.push(cell)
  }
}
console.log(`\nmtaio's rate relative to the plain way, and costs per call as mtaio / plain:\n\n${wideTable(cells)}\n`)

saveResult('wide', { rounds: method.rounds, ms: method.ms, cells } satisfies WideResults, {
  isComplete: hasDefaultOptions(),
  usesRedis: rows.some(({ backend }) => backend === 'redis' || backend === 'near'),
  packages: ['redis', 'connect-redis', 'rate-limit-redis'],
})

async function measureCell(row: Row, inFlight: number, cellMethod: Method): Promise<Cell> {
  await using resources = new AsyncDisposableStack()
  const backend = await openBackend(row.backend, row.value?.shape ?? 'rows', resources)
  return await compare(backend, row, inFlight, cellMethod)
}

function chosenRows(): Row[] {
  const chosen = ROWS.filter((row) => options.backends.includes(row.backend) && options.rows.includes(row.operation))
  const resized = chosen.flatMap(withChosenSizes).flatMap(withChosenBatches)
  // Rows that differed only in size are now the same.
  return [...new Map(resized.map((row) => [titleOf(row), row])).values()]
}

function withChosenSizes(row: Row): Row[] {
  const { value } = row
  if (value === undefined || options.sizes === undefined) return [row]
  return options.sizes.map((size) => ({ ...row, value: { ...value, size } }))
}

function withChosenBatches(row: Row): Row[] {
  if (row.batch === undefined || options.batches === undefined) return [row]
  return options.batches.map((batch) => ({ ...row, batch }))
}

function defaultInFlight(row: Row): number[] {
  // In memory, calls finish synchronously, so they never overlap.
  return isHeavy(row) || row.backend === 'memory' ? [1] : [1, 64]
}
