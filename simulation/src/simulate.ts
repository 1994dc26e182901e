/**
 * Runs histories: a cluster, its clients and its faults, all drawn from a seed, from the first call to the result of the checkers.
 *
 * Time is virtual. Several histories run side by side, one event each a turn of the event loop, so that promises settle between
 * two events. They share nothing: a seed is the whole of a history.
 */
import { INVALIDATION_TTL } from '../../packages/distributed/src/redis/format/marker.js'
import { repair } from '../../packages/distributed/src/redis/replicas/repair.js'
import { resolveQuorums } from '../../packages/distributed/src/redis/server/quorums.js'
import { MAX_STALENESS } from '../../packages/distributed/src/store/cache-store.js'
import { EPOCH, SimulatedClient } from './client.js'
import { overdue, unexpectedErrors } from './deadlines.js'
import { disagreements } from './disagreements.js'
import { drawConditions, drawFaults, type Fault, SKEW, type Targets } from './faults.js'
import { KEYS } from './keys.js'
import { overlappingLoads } from './loads-apart.js'
import type { Mutation } from './mutations.js'
import { SimulatedNetwork } from './network.js'
import { SimulatedNode } from './node.js'
import { HistoryRecorder, type RecordedClient } from './recorder.js'
import { SCENARIOS, type Scenario } from './scenarios.js'
import { SeededRandom } from './seeded-random.js'
import { staleReads } from './stale-reads.js'
import { Trace } from './trace.js'
import type { Violation } from './violation.js'
import { VirtualTime } from './virtual-time.js'
import { drawCalls } from './workload.js'

/** Histories side by side. More make a turn cheaper, and the processor's cache colder. */
const AT_ONCE = 4
/** The time between the last fault and the final check, ms. */
const HEALING = 25_000
/** Maximum number of events in one history: more means an endless loop. */
const MOST_EVENTS = 100_000
/** Maximum error of the nodes' dates, ms. */
const NODE_SKEW = 50
/** How far clients' times are apart at most, ms: they measure nodes over a network that delays. */
const APART = 800
const OPERATION_TIMEOUT = 2000

class SimulationRun implements Targets {
  readonly time = new VirtualTime()
  readonly nodes = new Map<string, SimulatedNode>()
  readonly network: SimulatedNetwork
  readonly recorder: HistoryRecorder
  readonly violations: Violation[] = []
  readonly trace: Trace | undefined
  isOver = false
  troubles = 0
  readonly #random: SeededRandom
  readonly #clients: SimulatedClient[] = []
  /** With those that have died. */
  readonly #started: SimulatedClient[] = []
  readonly #recorded: RecordedClient[] = []
  #lives = 0

  constructor(
    readonly seed: number,
    readonly scenario: Scenario,
    private readonly mutation: Mutation | undefined,
    isTraced = false,
  ) {
    const { time } = this
    this.trace = isTraced ? new Trace(() => time.now) : undefined
    this.recorder = new HistoryRecorder(() => time.now, this.trace)
    const random = new SeededRandom(seed)
    this.#random = random
    const ids = Array.from({ length: scenario.nodes }, (_, i) => `n${i + 1}:1`)
    for (const id of ids) {
      const skew = random.between(-NODE_SKEW, NODE_SKEW)
      const node = new SimulatedNode(id, time, () => EPOCH + time.now + skew, scenario.isSlotted)
      if (scenario.hasFormat1) node.execute(['SET', 'mtaio#//format', 'mixed 1'])
      mutation?.node?.(node)
      this.nodes.set(id, node)
    }
    this.network = new SimulatedNetwork(time, random, this.nodes, this.trace)
    const clients = scenario.faults === 'one-node' ? 1 : 2 + random.integer(2)
    for (let place = 0; place < clients; place++) this.#start(place)
    this.#plan(clients, ids)
  }

  /** Takes the next event; after the last one, judges. */
  step(): void {
    if (this.isOver) return
    if (this.time.happened > MOST_EVENTS) this.#finish([{ rule: 'deadline', says: 'the cluster never becomes idle' }])
    else if (!this.time.step()) this.#finish([])
  }

  client(place: number): SimulatedClient {
    return this.#clients[place]!
  }

  replace(place: number): void {
    const before = this.#clients[place]!
    this.recorder.excuse(before.name, before.process.die())
    for (const call of this.recorder.calls) {
      if (call.client === before.name && call.endedAt === Number.POSITIVE_INFINITY) this.recorder.abandon(call)
    }
    this.#start(place)
  }

  resume(place: number): void {
    const { process, name } = this.#clients[place]!
    const stopped = process.goOn()
    if (stopped === 0) return
    this.recorder.excuse(name, stopped)
    const recorded = this.#recorded[place]!
    if (recorded.lag === 0) return
    // What was to run meanwhile runs first: the near cache has not heard of changes yet.
    recorded.lag += stopped
    this.time.schedule(() => (recorded.lag -= stopped), 0)
  }

  #start(place: number): void {
    const { time, network, scenario } = this
    const random = this.#random
    const name = `c${place + 1}${this.#clients[place] === undefined ? '' : `.${++this.#lives}`}`
    const settings = { ...scenario.settings, ...this.mutation?.settings }
    const skew = random.between(-SKEW, SKEW)
    const client = new SimulatedClient(name, settings, [...this.nodes.keys()], time, network, random, skew)
    this.mutation?.client?.(client)
    this.#clients[place] = client
    this.#started.push(client)
    // What a silent connection may hide.
    const lag = client.near === undefined ? 0 : MAX_STALENESS
    this.#recorded[place] = this.recorder.over(name, client.cache, { life: scenario.life, lag })
  }

  #plan(clients: number, nodes: readonly string[]): void {
    const { time, scenario } = this
    const random = this.#random
    const { calls, span } = drawCalls(random, scenario, clients)
    const quorums = resolveQuorums(nodes.length, scenario.settings)
    const faults = drawFaults(random, scenario, quorums, nodes, clients, span)
    this.network.conditions = drawConditions(random, scenario)
    for (const call of calls) {
      time.schedule(() => {
        const { process } = this.#clients[call.client]!
        const client = this.#recorded[call.client]!
        const sleep = (ms: number) => new Promise<void>((resolve) => time.schedule(() => process.run(resolve), ms))
        process.run(() => void call.make(client, sleep))
      }, call.at)
    }
    for (const fault of faults) time.schedule(() => this.#happen(fault), fault.at)
    const last = Math.max(span, ...faults.map(({ at }) => at))
    time.schedule(() => {
      this.trace?.note('all faults have ended')
      this.network.heal()
      for (let place = 0; place < clients; place++) this.resume(place)
    }, last)
    time.schedule(() => void this.#conclude(), last + HEALING)
  }

  #happen(fault: Fault): void {
    this.trace?.note(fault.says)
    if (fault.isTrouble) this.troubles++
    fault.apply(this)
  }

  /** Copies are compared; then all clients are to see the same. */
  async #conclude(): Promise<void> {
    try {
      await repair(this.#clients[0]!.set)
      await Promise.all(this.#recorded.map((client) => client.getMany(KEYS, true)))
    } catch (error) {
      this.violations.push({ rule: 'convergence', says: `no fault is left, and the repair fails: ${String(error)}` })
    }
    this.#finish([])
  }

  #finish(found: readonly Violation[]): void {
    if (this.isOver) return
    this.isOver = true
    for (const { process, near } of this.#started) {
      process.die()
      // It has a timer of the real clock.
      near?.close()
    }
    const { scenario, recorder } = this
    const { calls } = recorder
    const mayMiss = scenario.isFull || scenario.faults === 'shards'
    const judged = mayMiss ? calls.filter(({ kind, value }) => kind !== 'read' || value !== undefined) : calls
    const stale = staleReads(judged, { skew: APART, tombstoneLife: INVALIDATION_TTL })
    this.violations.push(
      ...found,
      ...overdue(calls, OPERATION_TIMEOUT),
      ...unexpectedErrors(calls),
      ...(scenario.promise === 'regular' ? stale : stale.filter(({ rule }) => rule === 'invention')),
      ...(scenario.loadsApart ? overlappingLoads(calls) : []),
      ...(scenario.life === Number.POSITIVE_INFINITY && !scenario.isFull ? disagreements(calls) : []),
    )
  }
}

export interface SimulationOptions {
  /** The first seed. @defaultValue 1 */
  readonly from?: number | undefined
  readonly seeds: number
  /** The name of the one scenario to draw from. @defaultValue all */
  readonly scenario?: string | undefined
  readonly mutation?: Mutation | undefined
  /** Ends after so many broken histories. @defaultValue 10 */
  readonly most?: number | undefined
}

/** A history that broke a guarantee. */
export interface BrokenHistory {
  readonly seed: number
  readonly scenario: string
  readonly violations: readonly Violation[]
}

export interface SimulationReport {
  readonly histories: number
  /** How many of each scenario. */
  readonly scenarios: Readonly<Record<string, number>>
  readonly calls: number
  readonly commands: number
  readonly faults: number
  /** Messages that were lost or came twice. */
  readonly mishaps: number
  readonly events: number
  /** In the order of their seeds. */
  readonly broken: readonly BrokenHistory[]
}

/** Runs seeded histories and reports those that broke a guarantee. */
export async function simulate(options: SimulationOptions): Promise<SimulationReport> {
  const { from = 1, seeds, mutation, most = 10 } = options
  const report = {
    ...{ histories: 0, calls: 0, commands: 0, faults: 0, mishaps: 0, events: 0 },
    scenarios: {} as Record<string, number>,
    broken: [] as BrokenHistory[],
  }
  const start = (seed: number) => new SimulationRun(seed, scenarioOf(seed, options.scenario), mutation)
  const count = (run: SimulationRun) => {
    const { scenario, recorder, network, time, troubles, violations, seed } = run
    report.histories++
    report.scenarios[scenario.name] = (report.scenarios[scenario.name] ?? 0) + 1
    report.calls += recorder.calls.length
    report.commands += network.counts.commands
    report.faults += troubles
    report.mishaps += network.counts.mishaps
    report.events += time.happened
    if (violations.length > 0) report.broken.push({ seed, scenario: scenario.name, violations })
  }
  let next = from
  const running: SimulationRun[] = []
  await watchRejections(async (rejections) => {
    const isFull = () => report.broken.length >= most
    while (next < from + seeds && running.length < AT_ONCE) running.push(start(next++))
    while (running.length > 0) {
      for (let i = 0; i < running.length; i++) {
        const run = running[i]!
        run.step()
        if (!run.isOver) continue
        count(run)
        if (next < from + seeds && !isFull()) running[i] = start(next++)
        else running.splice(i--, 1)
      }
      await turn()
      if (rejections.length === 0) continue
      // Each history runs again alone, which shows where the rejection came from.
      const suspects = running.splice(0).map(({ seed }) => seed)
      for (const seed of suspects) count(await runAlone(start(seed), rejections))
      while (next < from + seeds && running.length < AT_ONCE && !isFull()) running.push(start(next++))
    }
  })
  report.broken.sort((a, b) => a.seed - b.seed)
  return report
}

/** Runs one history again and prints every event. */
export async function replay(
  seed: number,
  { scenario, mutation }: Pick<SimulationOptions, 'scenario' | 'mutation'> = {},
): Promise<BrokenHistory & { readonly trace: readonly string[] }> {
  const run = new SimulationRun(seed, scenarioOf(seed, scenario), mutation, true)
  await watchRejections(async (rejections) => void (await runAlone(run, rejections)))
  return { seed, scenario: run.scenario.name, violations: run.violations, trace: run.trace!.lines }
}

async function runAlone(run: SimulationRun, rejections: unknown[]): Promise<SimulationRun> {
  rejections.length = 0
  while (!run.isOver) {
    run.step()
    await turn()
  }
  await turn()
  for (const reason of rejections.splice(0)) {
    run.violations.push({ rule: 'rejection', says: String((reason as Error)?.stack ?? reason) })
  }
  return run
}

async function watchRejections(run: (rejections: unknown[]) => Promise<void>): Promise<void> {
  const rejections: unknown[] = []
  const onRejection = (reason: unknown) => rejections.push(reason)
  process.on('unhandledRejection', onRejection)
  // Stacks of expected errors would take more time than everything else.
  const { stackTraceLimit } = Error
  Error.stackTraceLimit = 0
  try {
    await run(rejections)
  } finally {
    Error.stackTraceLimit = stackTraceLimit
    process.off('unhandledRejection', onRejection)
  }
}

function scenarioOf(seed: number, name: string | undefined): Scenario {
  const scenarios = name === undefined ? SCENARIOS : SCENARIOS.filter((each) => each.name === name)
  if (scenarios.length === 0)
    throw new Error(`there is no scenario '${name}': ${SCENARIOS.map((each) => each.name).join(', ')}`)
  let left = new SeededRandom(seed ^ 0x5ca1ab1e).next() * scenarios.reduce((sum, { weight }) => sum + weight, 0)
  for (const each of scenarios) {
    left -= each.weight
    if (left < 0) return each
  }
  return scenarios[0]!
}

/** Resolves when the promises that can settle have settled. */
function turn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve))
}
