/**
 * Runs a history of logins and logouts while replicas restart from append-only files and backups. Calls never overlap.
 *
 * - A session that was deleted or replaced on all of its replicas never returns.
 * - If the change missed a replica, that holds for every client that reaches all servers, unless a disk is lost.
 * - A session that all of its replicas have survives any restarts from their files. It also survives the loss of one
 *   disk, if nothing else fails before the repair.
 */
import type { Cache } from '@mtaio/core'
import { CacheError } from '@mtaio/exceptions'
import { MAX_LEAD } from '../../../packages/distributed/src/redis/per-server/clock/shared-clock.js'
import { Ledger } from '../days/ledger.js'
import { DAY, MINUTE } from '../days/plan.js'
import type { SimulatedClient } from '../deployments/client.js'
import type { SimulatedNode } from '../deployments/node.js'
import { Servers } from '../deployments/servers.js'
import { broken, type Violation } from '../rules/violation.js'
import type { Run, RunOptions } from '../run.js'
import type { Scenario } from '../scenarios.js'
import { SeededRandom } from '../seeded-random.js'
import { Trace } from '../trace.js'
import { VirtualTime } from '../virtual-time.js'
import { type Call, type Disk, drawReplicas, drawSteps, SESSIONS, type Step, tagOf } from './plan.js'

/** How long clients may take to notice that a server is reachable again, in ms. */
const GRACE = 5000
/** How long running clients get to deliver their queued changes before a repair, in ms. */
const SETTLING_TIME = 12_000
/** The pause after each call, in ms. It exceeds the servers' clock skew, and lets slower replicas catch up. */
const THINKING_TIME = 200
const TTL = 30 * DAY
/** More events than this mean an endless loop. */
const MAX_EVENTS = 300_000

export class LoginsRun implements Run {
  readonly time = new VirtualTime()
  readonly scenario: Scenario
  readonly deployment: Servers
  readonly violations: Violation[] = []
  readonly trace: Trace | undefined
  parts = 0
  faults = 0
  calls = 0
  isOver = false
  readonly #ledger = new Ledger()
  readonly #started: SimulatedClient[] = []
  readonly #running = new Map<number, SimulatedClient>()
  /** The servers that each running process is cut off from. */
  readonly #cuts = new Map<SimulatedClient, Set<SimulatedNode>>()
  #healedAt = Number.NEGATIVE_INFINITY
  /** What has happened since the last repair. */
  #trouble = noTrouble()

  constructor(
    readonly seed: number,
    scenario: Scenario,
    { mutation, isTraced, omitted = new Set() }: RunOptions,
  ) {
    const { time } = this
    const random = new SeededRandom(seed)
    this.scenario = drawReplicas(random, scenario)
    const { store, settings } = this.scenario
    this.trace = isTraced ? new Trace(() => time.now) : undefined
    this.trace?.settings({ store, ...settings })
    const steps = drawSteps(random, Number(store)).filter(() => !omitted.has(this.parts++))
    this.deployment = new Servers(this.scenario, time, random, mutation, this.trace)
    for (const node of this.deployment.nodes) node.hasAppendOnlyFile = true
    void this.#play(steps).finally(() => this.#finish())
  }

  step(): void {
    if (this.isOver || (this.time.happened <= MAX_EVENTS && this.time.step())) return
    this.violations.push(broken('deadline', 'a call never ends, or the clients never become idle'))
    this.#finish()
  }

  async #play(steps: readonly Step[]): Promise<void> {
    for (const key of SESSIONS) await this.#make(0, { kind: 'set', key })
    for (const node of this.deployment.nodes) node.takeSnapshot()
    for (const step of steps) await this.#take(step)
    await this.#settle()
    await this.#exitAll()
    // Once tombstones have expired, whatever the repair has left behind gets its chance to return.
    await this.#sleep(6 * MINUTE)
    await this.#take({ kind: 'restart all' })
    await this.#sleep(GRACE)
    await this.#take({ kind: 'read all', process: 0 })
  }

  async #take(step: Step): Promise<void> {
    const { nodes } = this.deployment
    if (step.kind === 'call') await this.#make(step.process, step.call)
    else if (step.kind === 'read all') for (const key of SESSIONS) await this.#make(step.process, { kind: 'get', key })
    else if (step.kind === 'close' || step.kind === 'die') await this.#exit(step.process, step.kind)
    else if (step.kind === 'pause') await this.#pause(step.ms)
    else if (step.kind === 'settle') await this.#settle()
    else if (step.kind === 'kill') this.#kill(nodes[step.server]!)
    else if (step.kind === 'back up') this.#backUp(nodes[step.server]!)
    else if (step.kind === 'cut' || step.kind === 'reconnect') this.#link(step.process, nodes[step.server]!, step.kind)
    else if (step.kind === 'start' || step.kind === 'restart') {
      if (step.kind === 'restart') this.#kill(nodes[step.server]!)
      this.#boot(nodes[step.server]!, step.disk)
    } else {
      for (const node of nodes) this.#kill(node)
      for (const node of nodes) this.#boot(node, 'its file')
    }
  }

  #kill(node: SimulatedNode): void {
    if (node.isDown) return
    this.#fail(node, 'is killed')
    node.goDown()
  }

  #backUp(node: SimulatedNode): void {
    this.trace?.note(`${node.id} is backed up`)
    node.takeSnapshot()
  }

  #boot(node: SimulatedNode, wanted: Disk): void {
    if (!node.isDown) return
    // Nothing can tell which sessions were deleted if every replica goes back in time, so only one does per repair.
    const disk = (this.#trouble.lostDisk ?? node) === node ? wanted : 'its file'
    this.trace?.note(`${node.id} starts with ${disk}`)
    if (disk === 'its file') node.restartWithAllData()
    else if (disk === 'its backup') node.restartFromSnapshot()
    else node.restartEmpty()
    if (disk !== 'its file') {
      this.#trouble.lostDisk = node
      this.#ledger.mayUndoChangesInTrouble()
    }
    node.comeBack()
    this.#healedAt = this.time.now
  }

  #link(process: number, node: SimulatedNode, change: 'cut' | 'reconnect'): void {
    const client = this.#clientAt(process)
    const cuts = this.#cuts.get(client)!
    if (change === 'cut') {
      this.#fail(node, `is cut off from ${client.name}`)
      cuts.add(node)
    } else if (cuts.delete(node)) {
      this.trace?.note(`${client.name} reaches ${node.id} again`)
      this.#healedAt = this.time.now
    }
    this.deployment.network.cut(client.name, node.id, change === 'cut' ? 'both' : undefined)
  }

  #fail(node: SimulatedNode, how: string): void {
    this.faults++
    this.#trouble.failed.add(node)
    this.trace?.note(`${node.id} ${how}`)
  }

  /** Long pauses are for tombstones to expire. Processes that keep retrying throughout would take too long to simulate. */
  async #pause(ms: number): Promise<void> {
    if (ms > MINUTE && (this.scenario.settings.nearCache || this.seed % 3 > 0)) await this.#exitAll()
    await this.#sleep(ms)
  }

  async #settle(): Promise<void> {
    for (const node of this.deployment.nodes) {
      this.#boot(node, 'its file')
      for (const process of this.#running.keys()) this.#link(process, node, 'reconnect')
    }
    await this.#sleep(SETTLING_TIME)
    const client = this.#clientAt(0)
    this.trace?.note(`${client.name} repairs`)
    await this.deployment.repair(client).catch((error: unknown) => {
      this.violations.push(broken('convergence', `repair() failed after all faults had ended: ${error}`))
    })
    const found = new Map<string, unknown>()
    for (const key of SESSIONS) found.set(key, await this.#make(0, { kind: 'get', key }))
    this.#ledger.repaired(found)
    this.#trouble = noTrouble()
  }

  #clientAt(process: number): SimulatedClient {
    const running = this.#running.get(process)
    if (running !== undefined) return running
    const client = this.deployment.start(`c${this.#started.length + 1}`, this.scenario.settings)
    this.#started.push(client)
    this.#running.set(process, client)
    this.#cuts.set(client, new Set())
    return client
  }

  async #exitAll(): Promise<void> {
    for (const process of [...this.#running.keys()]) await this.#exit(process, process === 0 ? 'close' : 'die')
  }

  async #exit(process: number, how: 'close' | 'die'): Promise<void> {
    const client = this.#running.get(process)
    if (client === undefined) return
    this.#running.delete(process)
    if (how === 'close') await client.cache.close()
    client.process.die()
    this.trace?.note(`${client.name} ${how}s`)
  }

  /** Makes a call, and resolves to its result, or `undefined` if it fails. */
  async #make(process: number, call: Call): Promise<unknown> {
    const client = this.#clientAt(process)
    const unreachable = this.deployment.nodes.filter((node) => node.isDown || this.#cuts.get(client)!.has(node))
    const isHealthy = unreachable.length === 0 && this.time.now >= this.#healedAt + GRACE
    const value = `v${this.calls++}`
    this.trace?.note(`${client.name} calls   ${Object.values(call).join(' ')} ${value}`)
    let result: unknown
    let isAcknowledged = true
    try {
      result = await send(client.cache.namespace('logins', { originals: true }), call, value)
      this.trace?.note(`${client.name} gets    ${result}`)
    } catch (error) {
      this.trace?.note(`${client.name} fails   ${error}`)
      isAcknowledged = false
      if (!(error instanceof CacheError)) this.violations.push(broken('error', String(error)))
      else if (isHealthy && call.kind !== 'take')
        this.violations.push(broken('needless-failure', `${call.kind} fails: ${error}`))
    }
    if (isAcknowledged && (call.kind === 'get' || call.kind === 'take')) this.#checkRead(call.key, result, isHealthy)
    if (call.kind !== 'get') this.#record(call, value, result, isAcknowledged, isHealthy)
    if (call.kind !== 'get' && unreachable.length >= Number(this.scenario.settings.replicationFactor))
      this.#trouble.hasMissedAll = true
    // Changes that have no server in common are ordered only by version, and a removal's can run ahead.
    await this.#sleep(THINKING_TIME + ('key' in call && call.kind !== 'delete' ? 0 : MAX_LEAD))
    return result
  }

  #checkRead(key: string, value: unknown, isHealthy: boolean): void {
    const { failed, lostDisk, hasMissedAll } = this.#trouble
    if (hasMissedAll || (lostDisk !== undefined && failed.size > 1)) this.#ledger.mayLose()
    const violation = this.#ledger.checkRead(key, value, {
      now: this.time.now,
      mustBeFresh: isHealthy,
      mustHit: isHealthy,
    })
    if (violation !== undefined) this.violations.push(violation)
  }

  #record(call: Call, value: string, result: unknown, isAcknowledged: boolean, isHealthy: boolean): void {
    const ledger = this.#ledger
    const outcome = { isAcknowledged, isHealthy }
    if (call.kind === 'set') {
      const entry = { value, tag: tagOf(call.key), expiresAt: this.time.now + TTL }
      ledger.wrote(call.key, entry, outcome, isHealthy && !this.#trouble.hasFailedCall)
    } else if (call.kind === 'touch') {
      // A replica that misses a renewal gives up its copy until it has received the new one.
      if (!isHealthy) ledger.mayLose((key) => key === call.key)
    } else if (call.kind === 'take') {
      // A `take` that finds nothing may still delete the key.
      ledger.removed((key) => key === call.key, { isHealthy, isAcknowledged: result !== undefined })
    } else ledger.removed((key) => removes(call, key), outcome)
    // A failed removal is retried later, and may then remove values that were written just after it.
    this.#trouble.hasFailedCall ||= !isAcknowledged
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

interface Trouble {
  /** The servers that were killed, or cut off from a process. */
  readonly failed: Set<SimulatedNode>
  /** The server that has started from a backup, or with nothing. */
  lostDisk?: SimulatedNode
  /** Whether a change may have missed all of a key's replicas, so that none of them can confirm any entry. */
  hasMissedAll: boolean
  hasFailedCall: boolean
}

function noTrouble(): Trouble {
  return { failed: new Set(), hasMissedAll: false, hasFailedCall: false }
}

function removes(call: Call, key: string): boolean {
  if (call.kind === 'deleteByTag') return tagOf(key) === call.tag
  if (call.kind === 'deleteByPrefix') return key.startsWith(call.prefix)
  return call.kind === 'clear' || key === call.key
}

function send(sessions: Cache, call: Call, value: string): Promise<unknown> {
  if (call.kind === 'clear') return sessions.clear()
  if (call.kind === 'deleteByTag') return sessions.deleteByTag(call.tag)
  if (call.kind === 'deleteByPrefix') return sessions.deleteByPrefix(call.prefix)
  if (call.kind === 'set') return sessions.set(call.key, value, { ttl: TTL / 1000, tags: [tagOf(call.key)] })
  if (call.kind === 'touch') return sessions.touch(call.key, (2 * TTL) / 1000)
  if (call.kind === 'delete') return sessions.delete(call.key)
  return call.kind === 'take' ? sessions.take(call.key) : sessions.get(call.key)
}
