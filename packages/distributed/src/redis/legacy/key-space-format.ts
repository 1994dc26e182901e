/**
 * Which record formats a key space holds. Only one that an old format has used pays for it.
 *
 * - `'current'`: format 2 alone.
 * - `'mixed'`: format 1 or 0 has been used, and clients of format 1 may be running. This client then writes what they do.
 * - `'migrating'`: `migrate` is converting the records. This client writes format 2, and still honours the old formats.
 *
 * A key space is current only on evidence: the guard on each node (`stored-state.ts`). A node without one is surveyed, and reads
 * honour timestamps meanwhile. If the state is unknown as well, invalidations write *provisional* timestamps until it is.
 *
 * A key space becomes mixed at any time by an old embedded node, by an old record that a read meets, by a tripped guard, or by the
 * key that a client of format 1 keeps alive. Each read looks at the last two, and each write at the last one. In a Redis Cluster,
 * where these keys have slots of their own, they are read twice a second.
 *
 * An old record can have been there unnoticed while an invalidation wrote no timestamp. So a key space that becomes mixed gets a
 * *floor*: a timestamp of the whole cache at the time of its last invalidation, which concerns only old records.
 */

import { type CacheError, CacheTimeoutError } from '@mtaio/exceptions'
import type { Encryption } from '../../codec/encryption.js'
import { formatKeyOf, KeySpace } from '../format/keys.js'
import { Action, markerStep, NO_MARKERS } from '../format/plan.js'
import { makeVersion, NO_VERSION, newest } from '../format/version.js'
import type { FormatSource } from '../replicas/format-source.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
import type { RecordFormat, Write } from '../server/format.js'
import type { RemoteServer } from '../server/remote-server.js'
import type { Replica } from '../server/replica.js'
import { isLuaRefusal } from '../server/script-runner.js'
import { isTransient } from '../transport/errors.js'
import { CurrentFormat } from './current-format.js'
import { DualInvalidation } from './dual-invalidation.js'
import { Format0Registers } from './format-0-registers.js'
import { timestampWrite } from './format-1-invalidation.js'
import { clearedKeysOf, Origin, PRESENCE_TTL, presenceKeyOf } from './format-1-timestamps.js'
import type { OldNodes } from './format-1-writes.js'
import { GuardKeeper } from './guard-keeper.js'
import { InvalidationLog } from './invalidation-log.js'
import { MixedFormat, type MixedFormatParts } from './mixed-format.js'
import {
  type FormatState,
  type NodeState,
  readNodeState,
  removeGuard,
  renewNodeState,
  sendInBackground,
  type VersionedState,
  writeState,
} from './stored-state.js'
import { beginsAsOldValue, hasOldValue } from './survey.js'

/** No client writes format 1 on knowledge that is older than this, ms: `migrate` waits so long before it converts. */
export const MAX_STATE_AGE = 1000
/**
 * No client takes a key space for current on knowledge that is older than this, ms. A change to `'mixed'` leaves the key of the old
 * clients for longer, and `migrate` waits for longer before it deletes that.
 */
const MAX_CURRENT_AGE = 45_000
/** How long a call waits for the state at most, ms. */
export const STATE_PATIENCE = 250
const RENEW_EVERY = 3_600_000
const UNDECIDED = -1
const NEVER = Number.NEGATIVE_INFINITY

export interface KeySpaceOptions {
  /** For old records, which are encrypted in other ways. */
  readonly encryption: Encryption
  /** Whether the cache has `codec: 'json'`. */
  readonly writesJson: boolean
}

export class KeySpaceFormat implements FormatSource {
  state: FormatState = 'current'
  current: RecordFormat
  /** Whether a node has shown this client a sign of a client of format 1. */
  hasSeenOldClient = false
  readonly oldNodes: OldNodes = new WeakSet()
  readonly parts: MixedFormatParts
  readonly migrating: MixedFormat
  readonly invalidations: InvalidationLog
  readonly guards: GuardKeeper
  #generation = UNDECIDED
  readonly #formats: Readonly<Record<FormatState | 'doubted', RecordFormat>>
  readonly #checks = new WeakMap<Replica, Promise<CacheError | undefined>>()
  readonly #followUps = new Map<RemoteServer, Promise<CacheError | undefined>>()
  /** ms on the machine's monotonic clock. */
  #checkedAt = NEVER
  #changedAt = NEVER
  readonly #renewedAt = new WeakMap<Replica, number>()
  /** A read or a write has seen a sign of an old client, and the state was not read since. */
  #isSuspicious = false
  #reading: Promise<void> | undefined
  #waiting: Promise<void> | undefined

  constructor(
    private readonly replicas: ReplicaSet,
    options: KeySpaceOptions,
  ) {
    const { layouts } = replicas
    this.invalidations = new InvalidationLog(replicas)
    const invalidations = new DualInvalidation(replicas, this, this.invalidations)
    const shared = { root: replicas.deps.root, layouts, oldNodes: this.oldNodes, invalidations }
    const format0 = new Format0Registers(shared.root, layouts)
    this.parts = { ...shared, ...options, format0, history: { floor: NO_VERSION } }
    this.guards = new GuardKeeper(replicas, {
      onChange: () => this.#select(),
      onOldData: (replica) => this.becomeMixed(replica, true),
      isDecided: () => this.#generation !== UNDECIDED,
      isNeeded: async (replica) => (await this.readState(replica)) === undefined && this.state === 'current',
    })
    const current = new CurrentFormat({
      ...shared,
      onOldClient: () => this.#suspect(),
      onMissingGuard: () => this.guards.canPlant && this.#suspect(),
      followUp: (node, deadline) => this.#followUp(node as Replica, deadline),
    })
    this.migrating = new MixedFormat(this.parts, 'migrating')
    const doubted = new MixedFormat(this.parts, 'doubted', current)
    this.#formats = { current, doubted, mixed: new MixedFormat(this.parts, 'mixed'), migrating: this.migrating }
    this.current = current
  }

  /** Whether invalidations have to write the timestamps of format 1, too. */
  get hasFormat1(): boolean {
    return this.state !== 'current' || this.#generation === UNDECIDED
  }

  /** Goes up with each change of the state. */
  get generation(): number {
    return this.#generation
  }

  /** Whether it is open if the key space is current. */
  get isInDoubt(): boolean {
    return this.state === 'current' && (this.#generation === UNDECIDED || this.current !== this.#formats.current)
  }

  /** Whether the state has changed since this time, ms since the epoch. A read from before has not fetched what fences a write now. */
  hasChangedSince(at: number): boolean {
    const { time } = this.replicas
    return this.#changedAt !== NEVER && time.now() - at > time.clock.now() - this.#changedAt
  }

  check(replica: Replica): void {
    this.#checks.set(replica, this.#checkNode(replica))
  }

  async whenChecked(replica: Replica): Promise<CacheError | undefined> {
    if (!this.#checks.has(replica)) this.check(replica)
    const check = this.#checks.get(replica)
    const error = await check
    if (error !== undefined && this.#checks.get(replica) === check) this.#checks.delete(replica)
    return error
  }

  refresh(deadline: number): Promise<void> | undefined {
    const { replicas } = this
    const age = replicas.time.clock.now() - this.#checkedAt
    const isWatched = this.current === this.#formats.current && !this.hasFormat1 && replicas.layout.kind === 'single'
    if (this.#waiting === undefined) {
      if (age < (isWatched ? MAX_CURRENT_AGE * 0.75 : MAX_STATE_AGE / 2)) return undefined
      if (age < (this.state === 'current' ? MAX_CURRENT_AGE : MAX_STATE_AGE)) return void this.#readEverywhere()
    }
    if (deadline < replicas.deps.clock.now() + STATE_PATIENCE) return this.refreshNow(deadline)
    // One promise for all calls keeps them in their order.
    this.#waiting ??= this.refreshNow(deadline).finally(() => {
      this.#checkedAt = Math.max(this.#checkedAt, replicas.time.clock.now() - MAX_STATE_AGE / 2)
      this.#waiting = undefined
    })
    return this.#waiting
  }

  /** Reads the state again. Does not wait long for a node that hangs, and never rejects. */
  refreshNow(deadline: number): Promise<void> {
    const { replicas } = this
    return replicas.timers.until(
      Math.min(deadline, replicas.deps.clock.now() + STATE_PATIENCE),
      this.#readEverywhere(),
      undefined,
    )
  }

  beforeJudging(key: string, node: Replica, record: Uint8Array, deadline: number): Promise<unknown> | undefined {
    if (this.state !== 'current') return undefined
    const { replicas } = this
    if (beginsAsOldValue(record)) return replicas.timers.until(deadline, this.#metOldRecord(node, key), undefined)
    // After a pause. The state is on its way already, beside the record.
    const isOutdated = replicas.layout.kind === 'slotted' && replicas.time.clock.now() - this.#checkedAt > MAX_STATE_AGE
    return isOutdated && this.#reading !== undefined ? this.#waitOnce(deadline) : undefined
  }

  async #waitOnce(deadline: number): Promise<void> {
    await this.refreshNow(deadline)
    this.#checkedAt = Math.max(this.#checkedAt, this.replicas.time.clock.now() - MAX_STATE_AGE / 2)
  }

  async #metOldRecord(replica: Replica, key: string): Promise<void> {
    if (await hasOldValue(replica, [key]).catch(() => false)) await this.becomeMixed(replica, true)
  }

  /** Makes it the state for all clients. Resolves with the error of a node that has not stored it. */
  change(state: FormatState): Promise<CacheError | undefined> {
    this.#adopt({ state, generation: this.#nextGeneration() })
    return this.#writeEverywhere()
  }

  /**
   * Makes the key space mixed if the node shows an old client, or is an old one. Resolves with the error that leaves this open.
   *
   * @param hasOldData - does so in any case if it is current
   */
  async becomeMixed(replica: Replica, hasOldData: boolean): Promise<CacheError | undefined> {
    const { replicas } = this
    // Read once more: `migrate` deletes the signs of old clients before it changes the state, and the first reading may have had
    // the signs from before and the state from after.
    const [found, lastInvalidation] = await Promise.all([
      readNodeState(replica),
      this.invalidations.readLast(replica, STATE_PATIENCE),
      this.parts.format0.probe(replica),
    ])
    if (found.stored !== undefined) this.#adopt(found.stored)
    const wasCurrent = this.state === 'current'
    const hasOldClient = found.hasOldClient || this.oldNodes.has(replica)
    if (this.state === 'mixed') return undefined
    if (!hasOldClient && !(hasOldData && wasCurrent)) return found.error
    // A node of a current key space has that time, unless it has lost it.
    const floor = wasCurrent ? (lastInvalidation ?? (found.stored === undefined ? 0 : replicas.time.now())) : 0
    const version = makeVersion(Math.floor(floor), 0, 0)
    if (floor > 0) this.parts.history.floor = newest(this.parts.history.floor, version)!
    const mayBeBelieved = wasCurrent && (this.#generation !== UNDECIDED || found.guard !== 'missing')
    this.#adopt({ state: 'mixed', generation: this.#nextGeneration() })
    const { root } = replicas.deps
    const prepare = async (each: Replica): Promise<void> => {
      const [cleared] = clearedKeysOf(new KeySpace(root))
      const write = (): Write => timestampWrite(cleared!, version, Origin.floor)
      if (!each.isUp) return floor > 0 ? each.queue(write) : undefined
      if (floor > 0) await each.store(write)
      // Clients that believe in the old state look for this key with each write.
      const nodes = replicas.all.map(({ id }) => id).join(' ')
      if (mayBeBelieved)
        await sendInBackground(each, ['SET', presenceKeyOf(root), nodes, 'PX', `${PRESENCE_TTL}`, 'NX'])
      await this.#writeState(each, true)
    }
    await replicas.timers.until(
      replicas.deps.clock.now() + STATE_PATIENCE,
      Promise.all(replicas.all.map(prepare)),
      undefined,
    )
    return undefined
  }

  #suspect(): void {
    if (this.state !== 'current' || this.#isSuspicious) return
    this.#isSuspicious = true
    this.#select()
    void (this.#reading ?? Promise.resolve()).then(async () => {
      await this.#readEverywhere()
      this.#isSuspicious = false
      this.#select()
    })
  }

  async #followUp(replica: Replica, deadline: number): Promise<CacheError | undefined> {
    if (!this.#isSuspicious || this.state !== 'current') return undefined
    const reading =
      this.#followUps.get(replica) ?? this.readState(replica).finally(() => this.#followUps.delete(replica))
    this.#followUps.set(replica, reading)
    const late = new CacheTimeoutError(`${replica.id} did not answer in time`, { node: replica.id })
    return this.replicas.timers.until(deadline, reading, late)
  }

  #readEverywhere(): Promise<void> {
    const { replicas } = this
    const began = replicas.time.clock.now()
    this.#reading ??= Promise.all(replicas.all.map((replica) => replica.isUp && this.readState(replica))).then(() => {
      this.#checkedAt = Math.max(this.#checkedAt, began)
      this.#reading = undefined
    })
    return this.#reading
  }

  async #writeEverywhere(): Promise<CacheError | undefined> {
    const errors = await Promise.all(this.replicas.all.map((replica) => this.#writeState(replica, true)))
    return errors.find((error) => error !== undefined)
  }

  /** By the time, so that a change still counts where the nodes have lost the state that some clients remember. */
  #nextGeneration(): number {
    return Math.max(this.#generation + 1, Math.floor(this.replicas.time.now()))
  }

  #adopt({ state, generation }: VersionedState): void {
    // Of two changes at the same time, that to `'mixed'` counts.
    if (generation < this.#generation || (generation === this.#generation && state !== 'mixed')) return
    if (this.#generation === UNDECIDED) this.invalidations.decided(state === 'current')
    if (state !== this.state) this.#changedAt = this.replicas.time.clock.now()
    this.#generation = generation
    this.state = state
    this.#select()
  }

  #select(): void {
    const isDoubted = this.state === 'current' && (this.#isSuspicious || this.guards.isSurveying)
    this.current = this.#formats[isDoubted ? 'doubted' : this.state]
    const isAllClear = this.replicas.all.every((replica) => !replica.isUp || this.guards.isClear(replica))
    if (this.#generation !== UNDECIDED || !isAllClear || !this.replicas.all.some(({ isUp }) => isUp)) return
    this.#adopt({ state: 'current', generation: 0 })
    for (const replica of this.replicas.all) if (replica.isUp) void this.#writeState(replica, false)
  }

  async #checkNode(replica: Replica): Promise<CacheError | undefined> {
    const began = this.replicas.time.clock.now()
    const [stateError, scriptError] = await Promise.all([this.readState(replica), this.#probeScripts(replica)])
    await this.guards.quickPartOf(replica)
    this.#checkedAt = Math.max(this.#checkedAt, began)
    // In a Redis Cluster that shard may be down, and the others work all the same.
    return this.replicas.layout.kind === 'slotted' ? undefined : (stateError ?? scriptError)
  }

  async #probeScripts(replica: Replica): Promise<CacheError | undefined> {
    const probe = markerStep(Action.check, formatKeyOf(this.replicas.deps.root), NO_VERSION, NO_MARKERS)
    const { error } = await replica.layout.apply(replica, [probe], {
      deadline: replica.probeDeadline,
      background: true,
    })
    if (error !== undefined && isTransient(error)) return error
    if (!isLuaRefusal(error)) return void this.oldNodes.delete(replica)
    this.oldNodes.add(replica)
    if (this.state !== 'mixed') await this.becomeMixed(replica, false)
    return undefined
  }

  /** Reads the state from a node, and acts on it. Resolves with the error that prevents it for now. */
  async readState(replica: Replica): Promise<CacheError | undefined> {
    const found = await readNodeState(replica)
    const { stored } = found
    let { error } = found
    this.hasSeenOldClient ||= found.hasOldClient
    if ((stored?.state ?? this.state) !== 'current') await this.parts.format0.probe(replica)
    if (stored !== undefined) this.#adopt(stored)
    if (this.state !== 'mixed' && (found.hasOldClient || this.oldNodes.has(replica))) {
      error = await this.becomeMixed(replica, false)
    } else if (error === undefined) this.#maintain(replica, found)
    else if (!isTransient(error)) this.guards.waive(replica)
    this.#select()
    return error !== undefined && isTransient(error) ? error : undefined
  }

  #maintain(replica: Replica, { stored, guard }: NodeState): void {
    if (this.state === 'current') this.guards.found(replica, guard)
    else if (this.state === 'mixed' && guard === 'intact') void removeGuard(replica)
    const isBehind = (stored?.generation ?? UNDECIDED) < this.#generation || stored?.state !== this.state
    const mayHaveIt = this.state !== 'current' || this.guards.isClear(replica)
    if (isBehind && mayHaveIt && this.#generation !== UNDECIDED) void this.#writeState(replica, stored !== undefined)
    const now = this.replicas.time.clock.now()
    if (stored === undefined || now < (this.#renewedAt.get(replica) ?? NEVER) + RENEW_EVERY) return
    this.#renewedAt.set(replica, now)
    renewNodeState(replica, guard)
  }

  #writeState(replica: Replica, replaces: boolean): Promise<CacheError | undefined> {
    return writeState(replica, { state: this.state, generation: this.#generation }, replaces)
  }
}
