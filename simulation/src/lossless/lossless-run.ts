/**
 * A history in which servers restart, fail over, or drop their connections without losing a write, up to hours after a
 * removal. It checks one rule: neither such an incident, nor a frozen client that wakes up after it, changes an entry.
 */
import { promisify } from 'node:util'
import type { Cache } from '@mtaio/core'
import type { SessionData } from 'express-session'
import { SessionStore } from '../../../packages/core/src/integrations/adapters/express-session.js'
import { PROBE } from '../calls/keys.js'
import type { SimulatedClient } from '../deployments/client.js'
import { Servers } from '../deployments/servers.js'
import { ORIGINALS } from '../recording/call.js'
import { optionsOf } from '../recording/recorded-client.js'
import { broken, type Violation } from '../rules/violation.js'
import type { Run, RunOptions } from '../run.js'
import type { Scenario } from '../scenarios.js'
import { SeededRandom } from '../seeded-random.js'
import { Trace } from '../trace.js'
import { VirtualTime } from '../virtual-time.js'
import { CALLS, drawEvents, type Event, type Incident, KEYS } from './plan.js'

/** How long clients get to reconnect and repeat their removals, in ms. */
const SETTLING = 3000
/** Entries with a shorter TTL may expire during an incident, so they aren't compared. In seconds. */
const MIN_COMPARED_TTL = 3600
/** More events mean an endless loop. */
const MAX_EVENTS = 100_000

export class LosslessRun implements Run {
  readonly time = new VirtualTime()
  readonly deployment: Servers
  readonly violations: Violation[] = []
  readonly trace: Trace | undefined
  readonly parts: number
  faults = 0
  calls = 0
  isOver = false
  readonly #clients: readonly SimulatedClient[]
  readonly #sessions: readonly SessionStore[]
  /** A client that only reads. */
  readonly #observer: SimulatedClient

  constructor(
    readonly seed: number,
    readonly scenario: Scenario,
    { isTraced, mutation, omitted }: RunOptions,
  ) {
    const { time } = this
    const random = new SeededRandom(seed)
    this.trace = isTraced ? new Trace(() => time.now) : undefined
    this.deployment = new Servers(scenario, time, random, mutation, this.trace)
    this.deployment.network.reportsLosses = true
    const forbidsInfo = random.chance(0.25)
    for (const node of this.deployment.nodes) node.forbidsInfo = forbidsInfo
    this.trace?.settings({ ...scenario.settings, forbidsInfo })
    const start = (name: string): SimulatedClient => this.deployment.start(name, scenario.settings)
    this.#clients = [start('c1'), start('c2')]
    this.#sessions = this.#clients.map(({ cache }) => new SessionStore(cache))
    this.#observer = start('observer')
    const events = drawEvents(random, this.#clients.length)
    this.parts = events.length
    void this.#sleep(0)
      .then(() => this.#play(events.filter((_, index) => !omitted?.has(index))))
      .catch((error: unknown) => this.violations.push(broken('error', String(error))))
      .finally(() => this.#finish())
  }

  step(): void {
    if (this.isOver || (this.time.happened <= MAX_EVENTS && this.time.step())) return
    this.violations.push(broken('deadline', 'a call never ends, or the clients never become idle'))
    this.#finish()
  }

  async #play(events: readonly Event[]): Promise<void> {
    for (const event of events) {
      if ('place' in event && event.kind !== 'freeze') await this.#wake(this.#clients[event.place]!)
      this.trace?.note(JSON.stringify(event))
      await this.#run(event)
    }
    for (const client of this.#clients) await this.#wake(client)
  }

  async #run(event: Event): Promise<unknown> {
    if (event.kind === 'freeze') return this.#clients[event.place]!.process.stop()
    if (event.kind === 'pause') return this.#pause(event.duration, event.isFull)
    if (event.kind === 'incident')
      return this.#expectNoChange(`a ${event.incident}`, () => this.#cause(event.incident, event.downtime))
    const value = 100 * ++this.calls
    const { cache } = this.#clients[event.place]!
    if (event.kind === 'call') {
      const handle = event.isOriginal ? cache.namespace(ORIGINALS, optionsOf(ORIGINALS)) : cache
      return CALLS[event.name](handle as unknown as Cache<number>, event.key, value)
    }
    const store = this.#sessions[event.place]!
    if (event.kind === 'logout') return promisify(store.destroy).call(store, event.key)
    return promisify(store.set).call(store, event.key, { cookie: {}, value } as unknown as SessionData)
  }

  async #pause(duration: number, isFull: boolean): Promise<void> {
    const { nodes } = this.deployment
    for (const node of nodes) node.refusal = isFull ? 'OOM' : undefined
    await this.#sleep(duration)
    for (const node of nodes) node.refusal = undefined
  }

  async #cause(incident: Incident, downtime: number): Promise<void> {
    const { nodes } = this.deployment
    this.faults++
    for (const node of nodes) {
      if (incident === 'restart from a snapshot') node.takeSnapshot()
      node.goDown()
    }
    await this.#sleep(downtime)
    for (const node of nodes) {
      if (incident === 'failover') node.failOverWithAllData()
      else if (incident === 'restart from a snapshot') node.restartFromSnapshot()
      else if (incident === 'restart from an append-only file') node.restartWithAllData()
      node.hasAppendOnlyFile = incident === 'restart from an append-only file'
      node.comeBack()
    }
  }

  async #wake({ name, process }: SimulatedClient): Promise<void> {
    if (process.isStopped) await this.#expectNoChange(`waking ${name}`, async () => process.resume())
  }

  async #expectNoChange(what: string, cause: () => Promise<unknown>): Promise<void> {
    const before = await this.#readLastingEntries()
    await cause()
    await this.#sleep(SETTLING)
    // An idle client may only reconnect for its next call.
    for (const { process, cache } of this.#clients) if (!process.isStopped) await cache.get(PROBE)
    await this.#sleep(SETTLING)
    const after = await this.#readLastingEntries()
    for (const key of new Set([...before.keys(), ...after.keys()])) {
      if (before.get(key) === after.get(key)) continue
      const says = `${what} lost nothing, but ${key} changed from ${before.get(key)} to ${after.get(key)}`
      this.violations.push(broken('needless-removal', says))
    }
  }

  async #readLastingEntries(): Promise<Map<string, unknown>> {
    const { cache } = this.#observer
    const entries = new Map<string, unknown>()
    for (const name of ['', ORIGINALS, 'session']) {
      const handle = name === '' ? cache : cache.namespace(name)
      for (const key of KEYS) {
        const [value, ttl = 0] = await Promise.all([handle.peek(key), handle.ttl(key)])
        if (value !== undefined && ttl > MIN_COMPARED_TTL) entries.set(`${name}/${key}`, value)
      }
    }
    return entries
  }

  #sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.time.schedule(resolve, ms))
  }

  #finish(): void {
    if (this.isOver) return
    this.isOver = true
    for (const { process } of [...this.#clients, this.#observer]) process.die()
    this.deployment.end()
  }
}
