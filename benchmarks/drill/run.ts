/** `npm run bench -- drill` runs a complete shop through incidents, comparing mtaio with two other caches. */
import { cpus } from 'node:os'
import { benchmarkCommand, hasDefaultOptions, positiveInteger, someOf } from '../measure/command-line.js'
import { saveResult } from '../measure/result-file.js'
import { startPostgres } from '../test-support.js'
import { CONTENDERS, type ContenderName } from './contenders/index.js'
import { type DrillEvent, EVENTS, type EventName } from './events.js'
import { cpuTable, drillTable } from './results.js'
import { type Outcome, prepareTrial, type TrialSettings } from './trial.js'

const EVENT_NAMES = Object.keys(EVENTS) as EventName[]
const CONTENDER_NAMES = Object.keys(CONTENDERS) as ContenderName[]
/** Shops run side by side while their requests per second add up to no more than this, which two cores can serve. */
const MAX_TOTAL_RATE = 400

const options = benchmarkCommand('drill', 'Measures how each incident affects the customers and database of a shop.')
  .option('--events <names>', 'incidents to simulate', someOf(EVENT_NAMES), EVENT_NAMES)
  .option('--contenders <names>', `the caches: ${CONTENDER_NAMES.join(', ')}`, someOf(CONTENDER_NAMES))
  .option('--rate <number>', 'requests per second; lower rates use proportionally slower queries', positiveInteger, 100)
  .parse()
  .opts<{ events: EventName[]; contenders?: ContenderName[]; rate: number }>()

const postgres = await startPostgres()
const settings: TrialSettings = {
  postgres,
  worker: new URL('worker.js', import.meta.url),
  products: 1000,
  customers: 200,
  requestsPerSecond: options.rate,
  minSecondsAfter: 6,
  maxSecondsAfter: 18,
  graceMs: 1000,
  warmUpRequests: 2500,
}

const events: Record<string, Record<string, Outcome>> = {}
for (const event of options.events.map((name): DrillEvent => EVENTS[name])) {
  console.error(`${event.title} …`)
  const contenders = options.contenders ?? contendersFor(event)
  const outcomes = new Map<ContenderName, Outcome>()
  for (const group of groupsOf(contenders, event)) {
    for (const [index, outcome] of (await runSideBySide(group, event)).entries()) outcomes.set(group[index], outcome)
  }
  events[event.title] = Object.fromEntries(contenders.map((name) => [CONTENDERS[name].title, outcomes.get(name)!]))
  printFailures(events[event.title])
}

console.log(`\n${drillTable({ events })}\n\n${cpuTable({ events })}`)
const [version] = (await postgres.psql('show server_version')).split(' ')
saveResult(
  'drill',
  { events },
  {
    isComplete: hasDefaultOptions(),
    packages: ['express', 'pg', 'ioredis', 'connect-redis-8', 'bentocache'],
    versions: { PostgreSQL: version },
  },
)
await postgres.stop()

function contendersFor({ fillsPool }: DrillEvent): ContenderName[] {
  return CONTENDER_NAMES.filter((name) => fillsPool || name !== 'mtaio-shared-pool')
}

/** Splits the contenders into groups round-robin, which separates the two mtaio shops. They use the most CPU time. */
function groupsOf(contenders: ContenderName[], { traffic = 1, burst = 1 }: DrillEvent): ContenderName[][] {
  const groupSize = Math.max(1, Math.floor(MAX_TOTAL_RATE / (options.rate * traffic * burst)))
  const groups = Math.ceil(contenders.length / groupSize)
  return Array.from({ length: groups }, (_, group) => contenders.filter((_name, index) => index % groups === group))
}

/** Runs the trials concurrently and prints CPU utilization. Near 100%, the machine itself causes slow requests. */
async function runSideBySide(contenders: ContenderName[], event: DrillEvent): Promise<Outcome[]> {
  const trials = await Promise.all(contenders.map((name) => prepareTrial(name, event, settings)))
  const [began, idleBefore] = [performance.now(), idleMsPerCore()]
  const outcomes = await Promise.all(trials.map((trial) => trial.run()))
  const busy = 1 - (idleMsPerCore() - idleBefore) / (performance.now() - began)
  console.error(`  ${contenders.join(', ')}: the machine was ${Math.round(100 * busy)} % busy`)
  return outcomes
}

function idleMsPerCore(): number {
  const cores = cpus()
  return cores.reduce((sum, { times }) => sum + times.idle, 0) / cores.length
}

function printFailures(outcomes: Record<string, Outcome>): void {
  for (const [contender, { failures }] of Object.entries(outcomes)) {
    for (const [cause, times] of Object.entries(failures)) console.error(`  ${contender}: ${times} × ${cause}`)
  }
}
