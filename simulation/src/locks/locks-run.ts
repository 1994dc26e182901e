/**
 * A history in which clients compete for locks during failures. It checks two rules:
 *
 * 1. A lock has at most one holder, except where the manual allows two.
 * 2. Soon after the last failure, every unused lock is free, unless a client that used it has died or closed.
 */
import { type Cache, type LockContext, withLock } from '@mtaio/core'
import { CacheError } from '@mtaio/exceptions'
import type { Deployment, Fault, Member, Members } from '../deployments/deployment.js'
import { SharedFile } from '../deployments/file.js'
import { Servers } from '../deployments/servers.js'
import { type Disruption, overlaps, RECOVERY } from '../recording/disruptions.js'
import { OPERATION_TIMEOUT } from '../recording/recorder.js'
import { broken, type Violation } from '../rules/violation.js'
import type { Run, RunOptions } from '../run.js'
import type { Scenario } from '../scenarios.js'
import { SeededRandom } from '../seeded-random.js'
import { Trace } from '../trace.js'
import { VirtualTime } from '../virtual-time.js'

interface LockName {
  readonly namespace: string
  readonly key: string
}

/** Times are in ms. */
interface PlannedCall {
  readonly place: number
  readonly lock: LockName
  readonly ttl: number
  readonly timeout: number
  readonly takes: number
  readonly abortsAfter: number | undefined
}

interface LockCall extends PlannedCall {
  readonly name: string
  readonly member: Member
  readonly startedAt: number
  /** Set while the function runs. */
  heldSince: number | undefined
  isOver: boolean
}

const LOCKS: readonly LockName[] = [
  { namespace: '', key: 'a' },
  { namespace: 'n', key: 'a' },
  { namespace: '', key: 'b' },
]
/** The short TTL needs renewals during a history, and the long one outlasts it. */
const TTLS = [6000, 600_000, 600_000]
/** A release that's in flight when the failures end may fail once more. */
const RELEASE_WAIT = RECOVERY + OPERATION_TIMEOUT
/** The time that calls have to finish after the last failure, in ms. */
const MAX_WAIT = 60_000
/** More events mean an endless loop. */
const MAX_EVENTS = 100_000
const ABORTED = 'the caller has left'

export class LocksRun implements Run, Members {
  readonly time = new VirtualTime()
  readonly deployment: Deployment
  readonly violations: Violation[] = []
  readonly trace: Trace | undefined
  parts = 0
  faults = 0
  isOver = false
  readonly #clients: Member[] = []
  /** The clients that have died or closed their caches. */
  readonly #gone = new Set<Member>()
  readonly #calls: LockCall[] = []
  readonly #disruptions: Disruption[] = []

  constructor(
    readonly seed: number,
    readonly scenario: Scenario,
    { isTraced, mutation, omitted = new Set() }: RunOptions,
  ) {
    const { time } = this
    const random = new SeededRandom(seed)
    this.trace = isTraced ? new Trace(() => time.now) : undefined
    this.deployment =
      scenario.store === 'file'
        ? new SharedFile(scenario, time, random)
        : new Servers(scenario, time, random, mutation, this.trace)
    const clients = 2 + random.integer(2)
    for (let place = 0; place < clients; place++) this.#start(place)
    const span = random.pick([100, 2000, 8000])
    const locks = LOCKS.slice(0, 1 + random.integer(LOCKS.length))
    const happens = (): boolean => !omitted.has(this.parts++)
    for (let more = 4 + random.integer(9); more > 0; more--) {
      const [call, at] = [drawCall(random, clients, locks), random.between(0, span)]
      if (happens()) time.schedule(() => this.at(call.place).process.run(() => void this.#perform(call)), at)
    }
    // Retry queue overflows target the namespaces that contain the locks, and must not remove any lock.
    const faults = this.deployment.drawFaults(clients, span, ['', 'n'])
    for (const fault of faults) if (!fault.isFailure || happens()) time.schedule(() => this.#inject(fault), fault.at)
    const last = Math.max(span, ...faults.map(({ at }) => at))
    if (this.deployment.isUnreliable) this.#disruptions.push({ kind: 'outage', from: 0, until: last + RECOVERY })
    time.schedule(() => void this.#conclude(locks), last)
  }

  get calls(): number {
    return this.#calls.length
  }

  step(): void {
    if (this.isOver || (this.time.happened <= MAX_EVENTS && this.time.step())) return
    this.violations.push(broken('deadline', 'the history never finishes'))
    this.#finish()
  }

  at(place: number): Member {
    return this.#clients[place]!
  }

  replace(place: number, how: 'dies' | 'closes'): void {
    const member = this.at(place)
    if (how === 'closes') void member.cache.close()
    else member.process.die()
    this.#gone.add(member)
    this.#start(place)
  }

  resume(place: number): void {
    this.at(place).process.resume()
  }

  #start(place: number): void {
    const name = `c${place + 1}${this.#gone.size === 0 ? '' : `.${this.#gone.size}`}`
    this.#clients[place] = this.deployment.start(name, this.scenario.settings)
  }

  #inject(fault: Fault): void {
    this.trace?.note(fault.says)
    if (fault.isFailure) this.faults++
    for (const { kind, until, namespace } of fault.effects ?? []) {
      if (namespace === undefined)
        this.#disruptions.push({ kind, from: fault.at, until: kind === 'loss' ? until : until + RECOVERY })
    }
    fault.apply(this)
  }

  async #perform(planned: PlannedCall): Promise<void> {
    const { place, lock, ttl, timeout, takes, abortsAfter } = planned
    const member = this.at(place)
    const { clock } = member.process
    const name = `${member.name} #${this.calls + 1}`
    const call: LockCall = { ...planned, name, member, startedAt: this.time.now, heldSince: undefined, isOver: false }
    this.#calls.push(call)
    this.trace?.note(`${name} calls   withLock ${nameOf(lock)} ${JSON.stringify({ ttl, timeout, takes, abortsAfter })}`)
    const controller = new AbortController()
    if (abortsAfter !== undefined) clock.setTimer(() => controller.abort(ABORTED), abortsAfter)
    const work = async ({ signal }: LockContext): Promise<void> => {
      this.trace?.note(`${name} holds the lock`)
      this.#checkSingleHolder(call)
      call.heldSince = this.time.now
      await new Promise<void>((resolve) => clock.setTimer(resolve, takes))
      call.heldSince = undefined
      this.trace?.note(`${name} has done its work${signal.aborted ? `, after ${signal.reason}` : ''}`)
    }
    try {
      const options = { ttl: `${ttl}ms`, timeout: `${timeout}ms`, signal: controller.signal }
      await withLock(cacheOf(member, lock), lock.key, work, options)
      this.trace?.note(`${name} ends`)
    } catch (error) {
      this.trace?.note(`${name} ends    ${error}`)
      if (error !== ABORTED && !(error instanceof CacheError))
        this.violations.push(broken('error', `${name} fails with ${error}`))
    }
    call.isOver = true
  }

  #checkSingleHolder(call: LockCall): void {
    const { name, lock } = call
    for (const other of this.#calls) {
      if (other.lock !== lock || other.heldSince === undefined || this.#mayHaveLost(other)) continue
      if (this.#mayHaveLostBeforeReply(call, other)) continue
      this.violations.push(broken('two-holders', `${name} gets ${nameOf(lock)} while ${other.name} holds it`))
    }
  }

  /** The manual allows a second holder after an eviction, and if the first could not renew its lock until the lock expired. */
  #mayHaveLost({ member, startedAt, ttl }: LockCall): boolean {
    const { now } = this.time
    const overlapping = this.#disruptions.filter((disruption) => overlaps([disruption], { startedAt, endedAt: now }))
    if (overlapping.some(({ kind }) => kind === 'loss')) return true
    return (overlapping.length > 0 || this.#gone.has(member)) && now >= startedAt + ttl - this.deployment.skew
  }

  /** The call that starts its work second may have been the first holder, whose lock was evicted before the reply arrived. */
  #mayHaveLostBeforeReply({ startedAt }: LockCall, other: LockCall): boolean {
    const period = { startedAt: Math.max(startedAt, this.time.now - OPERATION_TIMEOUT), endedAt: other.startedAt }
    const losses = this.#disruptions.filter(({ kind }) => kind === 'loss')
    return period.startedAt <= period.endedAt && overlaps(losses, period)
  }

  async #conclude(locks: readonly LockName[]): Promise<void> {
    this.trace?.note('all faults have ended')
    this.deployment.heal()
    for (const place of this.#clients.keys()) this.resume(place)
    await this.#sleep(RELEASE_WAIT)
    await Promise.all(locks.map((lock) => this.#checkFreed(lock)))
    if (this.scenario.store === 'file') await Promise.all(this.#clients.map(({ cache }) => cache.close()))
    this.#finish()
  }

  /** Once the calls for a lock have ended, each client gets the lock at its first attempt. */
  async #checkFreed(lock: LockName): Promise<void> {
    const calls = this.#calls.filter((call) => call.lock === lock)
    const isOpen = ({ isOver, member }: LockCall): boolean => !isOver && !member.process.isDead
    const deadline = this.time.now + MAX_WAIT
    while (calls.some(isOpen) && this.time.now < deadline) await this.#sleep(500)
    for (const { name } of calls.filter(isOpen)) this.violations.push(broken('deadline', `${name} never ends`))
    if (calls.some(({ member }) => this.#gone.has(member))) return
    // A call that was aborted frees its lock after it has rejected.
    await this.#sleep(500)
    for (const member of this.#clients) {
      await withLock(cacheOf(member, lock), lock.key, () => undefined, { timeout: 0 }).catch((error: CacheError) => {
        const rule = error.code === 'LOCKED' ? 'orphaned-lock' : 'needless-failure'
        this.violations.push(broken(rule, `nobody holds ${nameOf(lock)}, and ${member.name} gets ${error}`))
      })
    }
  }

  #sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.time.schedule(resolve, ms))
  }

  #finish(): void {
    this.isOver = true
    for (const { process } of [...this.#clients, ...this.#gone]) process.die()
    this.deployment.end()
  }
}

function drawCall(random: SeededRandom, clients: number, locks: readonly LockName[]): PlannedCall {
  return {
    place: random.integer(clients),
    lock: random.pick(locks),
    ttl: random.pick(TTLS),
    timeout: random.pick([0, 1000, 10_000, 10_000]),
    takes: random.chance(0.05) ? 8000 : random.pick([0, 20, 300, 1500]),
    abortsAfter: random.chance(0.15) ? random.integer(random.pick([10, 2000])) : undefined,
  }
}

function cacheOf({ cache }: Member, { namespace }: LockName): Cache {
  return namespace === '' ? cache : cache.namespace(namespace)
}

function nameOf({ namespace, key }: LockName): string {
  return `'${namespace === '' ? key : `${namespace}/${key}`}'`
}
