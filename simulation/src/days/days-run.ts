/**
 * Runs a multi-day history and checks this guarantee: five seconds after the last failure ends, no client reads a value
 * that an acknowledged change replaced, deleted, or invalidated. With strict majority quorums, that holds at all times.
 * Neither an outage nor maintenance may lose an entry that another server has.
 */
import { CacheError } from '@mtaio/exceptions'
import { INVALIDATION_TTL } from '../../../packages/distributed/src/redis/format/marker.js'
import { MAX_LEAD } from '../../../packages/distributed/src/redis/per-server/clock/shared-clock.js'
import { MAX_STALENESS } from '../../../packages/distributed/src/store/cache-store.js'
import { COUNTER, KEYS } from '../calls/keys.js'
import type { Member } from '../deployments/deployment.js'
import { SharedFile } from '../deployments/file.js'
import { Servers } from '../deployments/servers.js'
import { broken, type Violation } from '../rules/violation.js'
import type { Run, RunOptions } from '../run.js'
import type { Scenario } from '../scenarios.js'
import { SeededRandom } from '../seeded-random.js'
import { Trace } from '../trace.js'
import { VirtualTime } from '../virtual-time.js'
import { type Entry, Ledger, type Outcome } from './ledger.js'
import {
  BYSTANDERS,
  drawMaintenance,
  type Maintenance,
  READ_BYSTANDERS,
  type Resize,
  type Restart,
  WRITE_BYSTANDERS,
} from './maintenance.js'
import {
  type Call,
  drawPhases,
  drawServers,
  MINUTE,
  type Phase,
  type PhaseFault,
  READ_ALL,
  type Visit,
} from './plan.js'

/** How long stale values may still be read after a failure ends, in ms. */
const GRACE = 5000
/** How long a client must keep making calls to bring all servers up to date, in seconds. */
const SETTLING_SECONDS = 12
/** A failed change is retried later, and may then remove values written up to this long after it, in ms. */
const CLEANUP_WINDOW = 11_000
/** More events than this mean an endless loop. */
const MAX_EVENTS = 300_000

export class DaysRun implements Run {
  readonly time = new VirtualTime()
  readonly scenario: Scenario
  readonly deployment: Servers | SharedFile
  readonly violations: Violation[] = []
  readonly trace: Trace | undefined
  parts = 0
  faults = 0
  calls = 0
  isOver = false
  readonly #ledger = new Ledger()
  readonly #started: Member[] = []
  /** The indexes of the servers that a new process is configured with. */
  #list: readonly number[]
  #application: Member | undefined
  #fault: PhaseFault | undefined
  #healedAt = Number.NEGATIVE_INFINITY
  /** The time of the most recent failed call, in ms. */
  #failedAt = Number.NEGATIVE_INFINITY
  #increments = 0
  /** Whether two server lists are in use. Calls may then be rejected, but reads must stay fresh. */
  #isDeploying = false
  /**
   * The servers that have failed since all servers were last up to date, and the keys written during or just after
   * those failures.
   */
  readonly #failed = new Set<number>()
  readonly #writtenWhileUnhealthy = new Set<string>()
  /** For each client, the servers that have failed during its life. */
  readonly #failuresSeen = new Map<Member, Set<number>>()

  constructor(
    readonly seed: number,
    scenario: Scenario,
    { mutation, isTraced, omitted = new Set() }: RunOptions,
  ) {
    const { time } = this
    const random = new SeededRandom(seed)
    this.scenario = drawServers(random, scenario)
    const { store, settings } = this.scenario
    this.trace = isTraced ? new Trace(() => time.now) : undefined
    this.trace?.settings({ store, ...settings })
    const happens = (): boolean => !omitted.has(this.parts++)
    const count = store === 'file' ? 1 : Number(store)
    this.#list = Array.from({ length: count }, (_, number) => number)
    const phases = drawPhases(random, count, this.#copies).map((phase) => ({
      ...phase,
      fault: happens() ? phase.fault : undefined,
      visits: phase.visits.map((visit) => ({ ...visit, calls: visit.calls.filter(happens) })),
    }))
    // Use a separate generator, so that maintenance doesn't change a seed's phases.
    const drawn = drawMaintenance(new SeededRandom(seed + 2 ** 32), count, this.#copies, phases.length)
    const maintenance = drawn && { ...drawn, steps: drawn.steps.filter(happens) }
    const withSpare = maintenance === undefined ? this.scenario : { ...this.scenario, store: count + 1 }
    this.deployment =
      store === 'file'
        ? new SharedFile(this.scenario, time, random)
        : new Servers(withSpare, time, random, mutation, this.trace)
    void this.#play(phases, maintenance).finally(() => this.#finish())
  }

  step(): void {
    if (this.isOver || (this.time.happened <= MAX_EVENTS && this.time.step())) return
    this.violations.push(broken('deadline', 'a call never ends, or the clients never become idle'))
    this.#finish()
  }

  get #copies(): number {
    return Number(this.scenario.settings.replicationFactor ?? 1)
  }

  get #isHealthy(): boolean {
    return this.#fault === undefined && !this.#isDeploying && this.time.now >= this.#healedAt + GRACE
  }

  async #play(phases: readonly Phase[], maintenance: Maintenance | undefined): Promise<void> {
    for (const [number, { fault: drawn, visits, settles, pause }] of phases.entries()) {
      const fault = drawn && this.#mapToListedServers(drawn)
      if (fault !== undefined) await this.#beginAndWait(fault)
      for (const visit of visits) {
        await this.#visit(visit)
        if (fault !== undefined) await this.#sleep(fault.lasts)
      }
      if (fault !== undefined) this.#end(fault)
      if (settles) await this.#settle()
      if (number === maintenance?.after) await this.#maintain(maintenance)
      // Near caches and SQLite caches have periodic timers, which would fire too often during a long pause.
      const hasTimers = this.scenario.settings.nearCache || this.scenario.store === 'file'
      if (hasTimers && pause > 6 * MINUTE) await this.#stopApplication('closes')
      await this.#sleep(pause)
    }
    await this.#sleep(GRACE)
    if (this.#application !== undefined) await this.#visit({ calls: READ_ALL, end: 'stays' })
    await this.#stopApplication('closes')
    await this.#sleep(INVALIDATION_TTL + MINUTE)
    await this.#visit({ calls: maintenance ? [...READ_ALL, ...READ_BYSTANDERS] : READ_ALL, end: 'closes' })
  }

  async #maintain({ steps }: Maintenance): Promise<void> {
    await this.#settle()
    await this.#visit({ calls: WRITE_BYSTANDERS, end: 'closes' })
    // Let the entries age, because some staleness checks exempt recent records.
    await this.#sleep(MINUTE)
    for (const step of steps) await ('list' in step ? this.#resize(step) : this.#restart(step))
    await this.#stopApplication('closes')
  }

  async #restart({ fault, job, resync }: Restart): Promise<void> {
    await (resync === 'the application runs' ? this.#runApplication(1) : this.#stopApplication('closes'))
    await this.#beginAndWait(fault)
    await this.#visit(job)
    await this.#sleep(fault.lasts)
    this.#end(fault)
    await (resync === 'a script repairs' ? this.#runRepairScript() : this.#runApplication(SETTLING_SECONDS))
    this.#expectAllCopies()
  }

  async #resize({ list, jobs, isRolledBack }: Resize): Promise<void> {
    const oldList = this.#list
    const wholeList = [...new Set([...oldList, ...list])]
    const removedFor = (kept: readonly number[]): string[] =>
      this.#idsOf(wholeList.filter((each) => !kept.includes(each)))
    this.trace?.note(`the list becomes ${this.#idsOf(list).join(' ')}`)
    this.#isDeploying = true
    const operator = this.#start(wholeList)
    // Jobs with the old list can keep this script from adding a server.
    this.deployment.repair(operator, removedFor(list)).catch(() => undefined)
    for (const { hasNewList, job, pause } of jobs) {
      this.#list = hasNewList ? list : oldList
      this.trace?.note(`a job starts with ${this.#idsOf(this.#list).join(' ')}`)
      await this.#visit(job)
      await this.#sleep(pause)
    }
    await this.#exit(operator, 'dies')
    this.#list = isRolledBack ? oldList : list
    await this.#runRepairScript(wholeList, removedFor(this.#list))
    this.#isDeploying = false
    this.#expectAllCopies()
  }

  #idsOf(list: readonly number[]): string[] {
    const { deployment } = this
    return deployment instanceof Servers ? list.map((number) => deployment.nodes[number]!.id) : []
  }

  /** Maps a failure, which was generated for the initial servers, to the current server list. */
  #mapToListedServers(fault: PhaseFault): PhaseFault {
    return { ...fault, servers: [...new Set(fault.servers.map((number) => this.#list[number % this.#list.length]!))] }
  }

  async #beginAndWait(fault: PhaseFault): Promise<void> {
    this.#begin(fault)
    // Two changes that have no server in common are ordered only by version, and versions can run `MAX_LEAD` ahead, so
    // wait that long.
    await this.#sleep(MAX_LEAD + 200)
  }

  #begin(fault: PhaseFault): void {
    const { deployment } = this
    this.faults++
    this.#fault = fault
    this.trace?.note(`${fault.servers.map((number) => `n${number + 1}`).join(' and ')} ${fault.kind}`)
    for (const number of fault.servers) this.#failed.add(number)
    // Until a missed write is repaired, only the other servers have it, so a second failure may lose it.
    if (this.#failed.size > 1) this.#ledger.mayLose((key) => this.#writtenWhileUnhealthy.has(key))
    if (this.#application !== undefined) this.#noteFailuresSeen(this.#application)
    if (deployment instanceof SharedFile) return deployment.takeLock()
    for (const node of fault.servers.map((number) => deployment.nodes[number]!)) {
      if (fault.kind === 'restarts from a snapshot') node.takeSnapshot()
      if (fault.kind === 'is cut off') deployment.network.isolate(node.id)
      else if (fault.kind === 'stops') node.process.stop()
      else if (fault.kind === 'cannot save') node.refusal = 'MISCONF'
      else node.goDown()
    }
  }

  #end({ kind, servers }: PhaseFault): void {
    const { deployment } = this
    this.trace?.note('the fault ends')
    if (deployment instanceof Servers && kind.startsWith('restarts')) {
      const node = deployment.nodes[servers[0]!]!
      if (kind === 'restarts empty') node.restartEmpty()
      else node.restartFromSnapshot()
      // Until the server is resynced, another server's failure can lose any entry.
      for (const key of [...KEYS, COUNTER, ...BYSTANDERS]) this.#writtenWhileUnhealthy.add(key)
    }
    deployment.heal()
    this.#fault = undefined
    this.#healedAt = this.time.now
  }

  /**
   * Records the failures during a client's lifetime. Without replication, if it misses a server and then exits, it
   * can't tell other clients which entries are still valid, so any miss is allowed.
   */
  #noteFailuresSeen(member: Member): void {
    const servers = new Set([...(this.#failuresSeen.get(member) ?? []), ...(this.#fault?.servers ?? [])])
    this.#failuresSeen.set(member, servers)
    if (this.#mayHaveMissedAll(member)) this.#ledger.mayLose()
  }

  #mayHaveMissedAll(member: Member): boolean {
    return Number(this.scenario.store) > 1 && this.#copies === 1 && this.#failuresSeen.get(member)!.size > 0
  }

  async #settle(): Promise<void> {
    await this.#runApplication(SETTLING_SECONDS)
    await this.#repair(this.#application!)
    await this.#stopApplication('closes')
    this.#expectAllCopies()
  }

  async #runApplication(seconds: number): Promise<void> {
    for (let second = 0; second < seconds; second++) {
      await this.#visit({ calls: [READ_ALL[second % READ_ALL.length]!], end: 'stays' })
      await this.#sleep(1000)
    }
  }

  async #runRepairScript(list = this.#list, removed: readonly string[] = []): Promise<void> {
    const script = this.#start(list)
    await this.#repair(script, removed)
    await this.#exit(script, 'dies')
  }

  async #repair(member: Member, removed: readonly string[] = []): Promise<void> {
    this.trace?.note(`${member.name} repairs`)
    await this.deployment.repair(member, removed).catch((error: unknown) => {
      this.violations.push(broken('convergence', `repair() failed after all faults had ended: ${error}`))
    })
  }

  /** From now on, no earlier fault excuses a miss. */
  #expectAllCopies(): void {
    if (this.#application !== undefined) this.#failuresSeen.set(this.#application, new Set())
    this.#failed.clear()
    this.#writtenWhileUnhealthy.clear()
  }

  async #visit({ calls, end }: Visit): Promise<void> {
    const member = (end === 'stays' && this.#application) || this.#start()
    if (end === 'stays') this.#application = member
    this.#noteFailuresSeen(member)
    for (const call of calls) await this.#make(member, call)
    if (end !== 'stays') await this.#exit(member, end)
  }

  #start(list = this.#list): Member {
    const member = this.deployment.start(`c${this.#started.length + 1}`, this.scenario.settings, this.#idsOf(list))
    this.#started.push(member)
    return member
  }

  async #stopApplication(how: 'closes' | 'dies'): Promise<void> {
    if (this.#application !== undefined) await this.#exit(this.#application, how)
    this.#application = undefined
  }

  async #exit({ name, cache, process }: Member, how: 'closes' | 'dies'): Promise<void> {
    if (how === 'closes') await cache.close()
    process.die()
    this.trace?.note(`${name} ${how}`)
  }

  async #make(member: Member, call: Call): Promise<void> {
    // The last change of another client may not have reached a near cache yet.
    if (this.scenario.settings.nearCache) await this.#sleep(MAX_STALENESS + 100)
    const isHealthy = this.#isHealthy
    // Each increment adds a different power of two, so a sum's bits show which increments it includes.
    const value = call.kind === 'increment' ? 2 ** this.#increments++ : `v${this.calls}`
    this.calls++
    this.trace?.note(`${member.name} calls   ${Object.values(call).join(' ')} ${value}`)
    try {
      const result = await send(member, call, value)
      this.trace?.note(`${member.name} gets    ${result}`)
      if (call.kind === 'increment') this.#checkRead(COUNTER, Number(result) - Number(value) || undefined, isHealthy)
      else if (call.kind === 'get' || call.kind === 'take' || call.kind === 'getOrSet') {
        this.#checkRead(call.key, result === value ? undefined : result, isHealthy)
      }
      this.#record(member, call, value, result, { isAcknowledged: true, isHealthy })
    } catch (error) {
      this.trace?.note(`${member.name} fails   ${error}`)
      if (!(error instanceof CacheError)) this.violations.push(broken('error', String(error)))
      else if (isHealthy) this.violations.push(broken('needless-failure', `${call.kind} fails: ${error}`))
      this.#failedAt = this.time.now
      this.#record(member, call, value, undefined, { isAcknowledged: false, isHealthy })
    }
  }

  #checkRead(key: string, value: unknown, isHealthy: boolean): void {
    const { quorum, readQuorum } = this.scenario.settings
    // Counters are exempt, because an increment only needs one replica.
    const isAlwaysFresh = quorum === 'strict' && readQuorum === 2 && key !== COUNTER
    const mustBeFresh = isHealthy || isAlwaysFresh || this.#isDeploying
    const violation = this.#ledger.checkRead(key, value, { now: this.time.now, mustBeFresh, mustHit: isHealthy })
    if (violation !== undefined) this.violations.push(violation)
  }

  #record(member: Member, call: Call, value: unknown, result: unknown, outcome: Outcome): void {
    const ledger = this.#ledger
    const { now } = this.time
    if (call.kind === 'deleteByTag') ledger.removed((_, { tag }) => tag === call.tag, outcome)
    else if (call.kind === 'deleteByPrefix') ledger.removed((key) => key.startsWith(call.prefix), outcome)
    else if (call.kind === 'clear') ledger.removed(() => true, outcome)
    else if (call.kind === 'delete') ledger.removed((key) => key === call.key, outcome)
    else if (call.kind === 'take') {
      // A `take` that finds nothing may still delete the key.
      ledger.removed((key) => key === call.key, { ...outcome, isAcknowledged: result !== undefined })
    } else if (call.kind === 'increment') {
      if (outcome.isAcknowledged) ledger.wrote(COUNTER, counterOf(result), outcome, false)
      else
        for (const sum of [0, ...ledger.valuesOf(COUNTER)])
          ledger.loaded(COUNTER, counterOf(Number(sum) + Number(value)))
    } else if ('ttl' in call && (call.kind === 'set' || result === value)) {
      const entry = { value, tag: call.tag, expiresAt: now + call.ttl }
      if (!outcome.isHealthy) this.#writtenWhileUnhealthy.add(call.key)
      // A forced load returns its value even if it wasn't stored, so it only counts as acknowledged if a replica was
      // available.
      const hasCopyUp = this.#copies > (this.#fault?.servers.length ?? 0) && this.scenario.settings.quorum !== 'strict'
      if (call.kind === 'getOrSet') ledger.loaded(call.key, entry)
      else if (call.kind === 'set') ledger.wrote(call.key, entry, outcome, this.#mustKeep(member, outcome))
      else
        ledger.wrote(
          call.key,
          entry,
          { ...outcome, isAcknowledged: outcome.isHealthy || (hasCopyUp && !this.#isDeploying) },
          false,
        )
    }
  }

  /** Whether a value that this client has just set must survive. */
  #mustKeep(member: Member, { isHealthy }: Outcome): boolean {
    if (this.#mayHaveMissedAll(member) || this.time.now < this.#failedAt + CLEANUP_WINDOW) return false
    return isHealthy || (this.#failed.size <= 1 && this.#copies > 1)
  }

  #sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.time.schedule(resolve, ms))
  }

  #finish(): void {
    if (this.isOver) return
    this.isOver = true
    for (const { process } of this.#started) process.die()
    this.deployment.end()
  }
}

function send({ cache }: Member, call: Call, value: unknown): Promise<unknown> {
  if (call.kind === 'clear') return cache.clear()
  if (call.kind === 'deleteByTag') return cache.deleteByTag(call.tag)
  if (call.kind === 'deleteByPrefix') return cache.deleteByPrefix(call.prefix)
  if (call.kind === 'increment') return cache.increment(call.key, Number(value))
  if (call.kind === 'get') return cache.get(call.key)
  if (!('ttl' in call)) return call.kind === 'take' ? cache.take(call.key) : cache.delete(call.key)
  const options = { ttl: call.ttl / 1000, tags: [call.tag] }
  if (call.kind === 'set') return cache.set(call.key, value, options)
  return cache.getOrSet(call.key, () => value, { ...options, force: call.kind === 'refresh' })
}

function counterOf(value: unknown): Entry {
  return { value, tag: undefined, expiresAt: Number.POSITIVE_INFINITY }
}
