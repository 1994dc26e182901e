/**
 * Checks the servers' time, the record format, and the cache's stored settings. These checks run before the first
 * operation, on each new connection, and every minute. Every other operation passes straight through `wait`.
 */

import type { Clock } from '@mtaio/core'
import { LONG_AGO } from '@mtaio/core/engine'
import { CacheConfigError, type CacheError, CacheTimeoutError } from '@mtaio/exceptions'
import { markRefused } from '../../store/outcome.js'
import type { SharedClock } from '../per-server/clock/shared-clock.js'
import type { Timers } from '../per-server/clock/timers.js'
import { markAsUsedAlone } from '../per-server/documents/server-list.js'
import { type OperationContext, RETRY_PAUSES, SAME_DEADLINE } from '../per-server/operation-context.js'
import type { Server } from '../per-server/server.js'
import type { ListFollower } from '../replication/server-list/list-follower.js'
import { deniesAccess, isSetupError, isTransient, notAnsweredError } from '../transport/errors.js'
import { allServersFailedError, type ServerErrors } from './failures.js'
import type { FormatCheck } from './format-check.js'

/** The part of a `ServerSet` that is used here. */
interface ServerSetView {
  readonly all: readonly Server[]
  readonly connected: readonly Server[]
  readonly lists: ListFollower
  readonly formatCheck: FormatCheck
  readonly time: SharedClock
  readonly timers: Timers
  readonly isClosed: boolean
  readonly deps: {
    readonly clock: Required<Clock>
    readonly operationTimeout: number
    readonly isVisitor?: boolean | undefined
    readonly events: { onError(error: CacheError): void }
  }
  mergeSeeds(): void
}

/** How long the first operation waits for the other servers once one is ready, in ms. */
const OTHERS_GRACE = 100
/** The longest that the first operation waits for the format check in a Redis Cluster, in ms. */
const MAX_SHARD_GRACE = 1000
const CHECK_IN_EVERY = 60_000

export class Readiness {
  /**
   * When the checks lapse, in ms of `SharedClock.elapsed`. `../replication/server-list/list-follower.ts` extends it.
   */
  validUntil = LONG_AGO
  #isReady = false
  /** Whether an operation other than `migrate` has started. */
  #isInUse = false
  /**
   * The pending readiness wait. Operations that start together share it, because there may be hundreds of thousands of
   * them.
   */
  #waiting: (Pick<OperationContext, 'deadline' | 'maxWaitWhileDown'> & { readonly ready: Promise<void> }) | undefined
  /** When the next periodic check is due, in ms on the monotonic clock. */
  #checkInAt: number
  #isPreparingInBackground = false
  readonly #checkingIn = new Set<Server>()
  /** Whether this client has run long enough to reach its first periodic check. */
  #isLongRunning = false
  /** When calls on data that can't be reloaded stop waiting for the first format check, in ms on the monotonic clock. */
  #layoutGraceEndsAt: number | undefined

  constructor(private readonly servers: ServerSetView) {
    this.#checkInAt = servers.deps.clock.now() + CHECK_IN_EVERY
  }

  get isReady(): boolean {
    return this.#isReady
  }

  /** Whether the checks have yet to lapse. */
  get isCurrent(): boolean {
    return this.servers.time.elapsed() < this.validUntil
  }

  /**
   * The first step of every operation. Resolves once the server time and record format are known, or returns
   * `undefined` if they already are. Without the server time, TTLs would be off by this machine's clock error.
   *
   * @throws CacheConnectionError if all servers have been down for longer than `maxWaitWhileDown`, none responds in
   *   time, none is ready and a login has been rejected twice, or moved data is still being converted.
   * @throws CacheConfigError if the cache has data in an older format, or a replica doesn't allow INFO.
   */
  wait(call: OperationContext): Promise<void> | undefined {
    const { servers } = this
    if (!this.#isInUse) this.#beginUse()
    // This reads the clocks, which also brings `wasInDoubt` up to date.
    const { isCurrent } = this
    if (servers.time.wasInDoubt) this.#isReady = false
    if (call.isOriginal && !servers.formatCheck.isClear && !this.#hasAwaitedLayout) return this.#waitForLayout(call)
    const hasPassed = this.#isReady && servers.formatCheck.refusal === undefined
    if (!hasPassed || !servers.all.some(({ isUp }) => isUp)) return this.#waitUntilUsable(call)
    // Estimate the current time from the deadline to avoid another clock read.
    if (call.deadline - servers.deps.operationTimeout > this.#checkInAt) this.#checkInEverywhere()
    return isCurrent ? undefined : this.#renew(call)
  }

  /** For an operation that has already passed `wait`: returns a promise if the checks have lapsed since. */
  waitIfLapsed(call: OperationContext): Promise<void> | undefined {
    const { isCurrent } = this
    if (this.servers.time.wasInDoubt) return this.wait(call)
    return isCurrent ? undefined : this.#renew(call)
  }

  /** Like `wait`, but also waits for a format check that other operations go ahead without (see `#checkFormat`). */
  waitToInvalidate(call: OperationContext): Promise<void> | undefined {
    const { formatCheck, timers } = this.servers
    if (!this.#isInUse) this.#beginUse()
    return formatCheck.isClear ? this.wait(call) : timers.keptAlive(() => this.#becomeClear(call))
  }

  /** Like `wait`, but accepts data in an older format. */
  waitToMigrate(call: OperationContext): Promise<void> {
    if (!this.#isInUse) this.servers.formatCheck.reserveForMigration()
    return this.#becomeReady(call)
  }

  /** Rechecks one server's time, record format, and server list in the background. */
  checkIn(server: Server): void {
    // A check that's already in flight is enough: its commands use the new connection, and are often what opened it.
    if (this.#checkingIn.has(server)) return
    this.#checkingIn.add(server)
    void this.servers.formatCheck.begin(server)
    void this.#readList(server).then(() => this.#checkingIn.delete(server))
  }

  #beginUse(): void {
    this.#isInUse = true
    if (this.servers.formatCheck.endReservation()) this.#isReady = false
  }

  get #hasAwaitedLayout(): boolean {
    return this.#layoutGraceEndsAt !== undefined && this.servers.deps.clock.now() >= this.#layoutGraceEndsAt
  }

  /**
   * If data has just moved to a Redis Cluster, a call that goes ahead of the format check misses a session or restarts a
   * counter. So on such data, a short timeout doesn't shorten the wait for the check (see `#checkFormat`).
   */
  async #waitForLayout(call: OperationContext): Promise<void> {
    const { formatCheck, timers, deps } = this.servers
    const began = deps.clock.now()
    await this.#waitUntilUsable(call)
    if (formatCheck.isClear) return
    const cluster = this.servers.all[0]!
    this.#layoutGraceEndsAt ??= deps.clock.now() + MAX_SHARD_GRACE
    const limit = Math.min(call.deadline, this.#layoutGraceEndsAt)
    const isLate = (await timers.until(limit, formatCheck.whenChecked(cluster), 'late')) === 'late'
    if (isLate && limit === call.deadline)
      throw markRefused(notAnsweredError(cluster.id, 'the check of the record format', call.deadline - began))
    if (formatCheck.refusal !== undefined) await this.#waitUntilUsable(call)
  }

  /** Rereads the stored server list, which operations only wait for if this client's copy has become too old. */
  #renew(call: OperationContext): Promise<void> | undefined {
    return this.servers.lists.recheck() ? undefined : this.#waitUntilUsable(call)
  }

  #waitUntilUsable(call: OperationContext): Promise<void> {
    const { deadline, maxWaitWhileDown } = call
    const waiting = this.#waiting
    const isAlike = waiting?.maxWaitWhileDown === maxWaitWhileDown && deadline >= waiting.deadline
    if (isAlike && deadline < waiting.deadline + SAME_DEADLINE) return waiting.ready
    const ready = this.servers.timers
      .keptAlive(() => this.#becomeUsable(call))
      .finally(() => {
        if (this.#waiting?.ready === ready) this.#waiting = undefined
      })
    this.#waiting = { deadline, maxWaitWhileDown, ready }
    return ready
  }

  async #readList(server: Server): Promise<void> {
    const { servers } = this
    // The record format check also waits for this `TIME` response. Both then resume in the same tick, so their reads
    // are batched.
    this.#reportIfUnusable(server, await server.timeCheck.join().answered)
    servers.mergeSeeds()
    if (!servers.connected.includes(server)) return
    const isAlone = servers.connected.length === 1 && !servers.deps.isVisitor
    await Promise.all([servers.lists.read(server), isAlone && markAsUsedAlone(server, this.#isLongRunning)])
  }

  async #becomeUsable(call: OperationContext): Promise<void> {
    const { formatCheck, timers } = this.servers
    const wasRefused = formatCheck.refusal !== undefined
    await this.#becomeReady(call)
    if (wasRefused) await timers.until(call.deadline, formatCheck.repeatRefusals(), undefined)
    for (const { beganAt, ended } of formatCheck.conversions) {
      // A call that can do without the cache only waits if the conversion may still turn out to be short.
      const limit = call.maxWaitWhileDown > 0 ? call.deadline : beganAt + this.servers.deps.operationTimeout
      await timers.until(Math.min(call.deadline, limit), ended, undefined)
    }
    if (formatCheck.refusal !== undefined) throw markRefused(formatCheck.refusal)
    await this.servers.lists.whenUsable(call.deadline)
  }

  async #becomeClear(call: OperationContext): Promise<void> {
    const { servers } = this
    const { formatCheck, timers } = servers
    const { clock } = servers.deps
    const began = clock.now()
    const lastAttempt = Math.min(call.deadline, began + call.maxWaitWhileDown) - RETRY_PAUSES.cap
    await this.wait(call)
    while (!formatCheck.isClear) {
      // Only a Redis Cluster gets here, and it counts as one server.
      const cluster = servers.all[0]!
      const timeout = notAnsweredError(cluster.id, 'the check of the record format', call.deadline - began)
      const error =
        formatCheck.refusal ?? (await timers.until(call.deadline, formatCheck.whenChecked(cluster), timeout))
      if (error === undefined || formatCheck.isClear) continue
      if (!isTransient(error) || servers.isClosed || clock.now() >= lastAttempt) throw markRefused(error)
      await timers.pause(RETRY_PAUSES.cap)
    }
  }

  async #becomeReady({ deadline, maxWaitWhileDown }: OperationContext): Promise<void> {
    const { servers } = this
    const { clock } = servers.deps
    let errors: ServerErrors = new Map()
    let wasDenied = false
    let isOutOfTime = false
    for (;;) {
      if (this.#areDownFor(maxWaitWhileDown)) {
        return this.#refuse(new Map(servers.all.map(({ id, failure }) => [id, failure!])))
      }
      if (this.#hasCurrentChecks) return
      if (servers.isClosed || isOutOfTime || clock.now() >= deadline)
        throw markRefused(allServersFailedError(servers, errors))
      // End the attempt slightly before the deadline, so that the operation can report the servers' own errors.
      errors = await this.#prepareAll(deadline - Math.min(RETRY_PAUSES.base, (deadline - clock.now()) / 2))
      if (this.#hasCurrentChecks) continue
      const refusals = [...errors].filter(([, error]) => lacksInfo(error))
      if (refusals.length > 0) return this.#refuse(new Map(refusals))
      if ([...errors.values()].some((each) => each instanceof CacheTimeoutError)) void this.#prepareInBackground()
      const denials = new Map([...errors].filter(([, error]) => isSetupError(error)))
      const left = deadline - clock.now()
      if (denials.size > 0) {
        // Waiting doesn't fix a rejected login. Try once more, because a `password` function may return a newer token.
        if (wasDenied) return this.#refuse(denials)
        wasDenied = true
      } else if (left > 0 && !this.#areDownFor(maxWaitWhileDown)) {
        // The timer can fire just before the deadline. Another attempt would then report that it has waited 0 ms.
        isOutOfTime = left <= RETRY_PAUSES.cap
        await servers.timers.pause(Math.min(RETRY_PAUSES.cap, left))
      }
    }
  }

  /** Whether a server has passed the checks, and the machine hasn't been suspended since. */
  get #hasCurrentChecks(): boolean {
    return this.#isReady && !this.servers.time.isInDoubt
  }

  async #refuse(errors: ServerErrors): Promise<never> {
    // Yield first. Otherwise, a caller that retries immediately would starve the event loop, and ping replies would
    // never be read.
    await this.servers.timers.pause(0)
    throw markRefused(allServersFailedError(this.servers, errors))
  }

  /** The checks take several round trips. If no caller has that much time, they must finish without one. */
  async #prepareInBackground(): Promise<void> {
    if (this.#isPreparingInBackground) return
    this.#isPreparingInBackground = true
    // The first attempt may join checks that the caller started, and fail with them.
    for (let attempt = 0; attempt < 2 && !this.servers.isClosed; attempt++) {
      await this.#prepareAll(this.servers.all[0]!.probeDeadline, true)
      if (this.#isReady) break
    }
    this.#isPreparingInBackground = false
  }

  #areDownFor(ms: number): boolean {
    const now = this.servers.deps.clock.now()
    return this.servers.all.every(({ isUp, downSince }) => !isUp && now - downSince >= ms)
  }

  async #prepareAll(deadline: number, isBackground = false): Promise<ServerErrors> {
    const { all, deps } = this.servers
    const errors = new Map<string, CacheError>()
    let isPrepared = false
    await new Promise<void>((resolve) => {
      let left = all.length
      for (const server of all) {
        void this.#prepare(server, deadline, isBackground).then((error) => {
          if (error === undefined) isPrepared = true
          else errors.set(server.id, error)
          // One ready server is enough to start, so don't wait long for others that may hang.
          if (--left === 0) resolve()
          else if (isPrepared) deps.clock.setTimer(resolve, OTHERS_GRACE)
        })
      }
    })
    this.#isReady ||= isPrepared && ![...errors.values()].some(lacksInfo)
    return errors
  }

  async #prepare(server: Server, deadline: number, isBackground: boolean): Promise<CacheError | undefined> {
    const { servers } = this
    const limit = deadline - servers.deps.clock.now()
    // If the `TIME` command is forbidden, the local clock is used instead.
    const error = await server.timeCheck.begin(deadline).measured
    if (error !== undefined && isTransient(error)) return error
    this.#reportIfUnusable(server, error)
    // A client that was rejected doesn't know yet whether the server uses hash slots, which affects its commands.
    if (error !== undefined && isSetupError(error)) return error
    servers.mergeSeeds()
    if (!servers.connected.includes(server)) return this.#prepare(servers.all[0]!, deadline, isBackground)
    const checks = Promise.all([
      this.#checkFormat(server, deadline, isBackground),
      server.restartCheck.run(),
      servers.lists.readOnce(server),
    ])
    // The checks have their own deadlines. Waiting with a timer would keep the process alive.
    const failures = await (isBackground ? checks : servers.timers.until(deadline, checks, undefined))
    if (failures !== undefined) return failures.find((each) => each !== undefined)
    return notAnsweredError(server.id, 'the checks before the first call', limit)
  }

  /**
   * In a Redis Cluster, the check may need a shard that's down or hangs. Operations on the other shards must still work,
   * so they wait for only part of their time, and ignore a failure.
   */
  async #checkFormat(server: Server, deadline: number, isBackground: boolean): Promise<CacheError | undefined> {
    const { formatCheck, timers, deps } = this.servers
    const check = formatCheck.whenChecked(server)
    if (server.slotStrategy.kind !== 'slotted') return check
    const now = deps.clock.now()
    const grace = Math.min(MAX_SHARD_GRACE, (deadline - now) / 4)
    await (isBackground ? check : timers.until(now + grace, check, undefined))
    return undefined
  }

  #checkInEverywhere(): void {
    const now = this.servers.deps.clock.now()
    if (now < this.#checkInAt) return
    this.#checkInAt = now + CHECK_IN_EVERY
    this.#isLongRunning = true
    for (const server of this.servers.all) if (server.isUp) this.checkIn(server)
  }

  /**
   * Reports an access or configuration error, such as a wrong password, on one of several servers. Operations still
   * succeed on the others, so the user wouldn't otherwise learn that a replica is missing.
   */
  #reportIfUnusable(server: Server, error: CacheError | undefined): void {
    if (error === undefined) {
      server.isUnusable = false
      return
    }
    const isUnusable = error instanceof CacheConfigError || deniesAccess(error)
    if (!isUnusable || this.servers.all.length === 1 || server.isUnusable) return
    server.isUnusable = true
    this.servers.deps.events.onError(error)
  }
}

/** One such replica stops a client from starting, because it could never be read. */
function lacksInfo({ code }: CacheError): boolean {
  return code === 'NEEDS_INFO'
}
