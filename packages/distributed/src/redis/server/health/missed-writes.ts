/**
 * What a server has missed, kept in this client until the server is back: deletions, invalidations, and the news that a value was
 * replaced. Until they are delivered the server is not read for the keys that they concern, so it brings nothing back.
 *
 * A missed write holds no value. By the time of delivery the value may have been invalidated, and the marker that said so may be gone.
 */
import type { CacheError } from '@mtaio/exceptions'
import { MAX_MISSED_WRITES } from '../../../store/overflow.js'
import type { KeySpace } from '../../format/keys.js'
import { compareVersions, type Version } from '../../format/version.js'
import { concernsCommand, isTransient } from '../../transport/errors.js'

/**
 * The writes to a record's key that cannot be compared with the others by a version:
 *
 * - `'failed'`: a deletion that has reached no server. It gets its version when it is sent, and spares some values that are older
 *   than a later write.
 * - `'conditional'`: it removes only the record of its own version, as when a loaded value is taken back.
 */
const LANES = ['failed', 'conditional'] as const

export interface MissedWrite {
  /** `add` says which of two writes with one id is kept. If the id is a record's key, reads of that key wait. */
  readonly id: string
  /** Writes in different lanes never replace each other. Most writes need none. */
  readonly lane?: (typeof LANES)[number] | undefined
  readonly version?: Version | undefined
  /** For an invalidation that has failed and so has no `version`: it stands for the writes with its id up to this version. */
  readonly coversUpTo?: (() => Version) | undefined
  /** For a walk, which spares what was stored after its call began: that time, ms on the machine's monotonic clock. */
  readonly beganAt?: number | undefined
  /** The namespace whose entries it removes, if the id is not the key of an entry or of a signal. */
  readonly space?: KeySpace | undefined
  /** Reads that need this marker wait for the write. */
  readonly marker?: string | undefined
  /** For the few writes that concern many keys and no one marker. */
  readonly concerns?: ((key: string) => boolean) | undefined
  /** It removes pages, which would be built from their old parts again. So it counts only if it is sent after the other writes have arrived. */
  readonly isLast?: boolean | undefined
  /** It covers all that was stored until it is sent. So it stands for a later write with its id, unless that is of this kind, too. */
  readonly isDatedWhenSent?: boolean | undefined
  /** Resolves with the error that kept it from arriving. */
  send(): Promise<CacheError | undefined>
  /** True while a write of many steps needs another `send`. */
  readonly isUnfinished?: boolean | undefined
  readonly onArrived?: (() => void) | undefined
}

export { MAX_MISSED_WRITES }

const AT_ONCE = 256

/** The server that missed them. */
export interface AbsentServer {
  readonly isUp: boolean
  /** Checks later whether it is back. */
  probeSoon(): void
  /** The same after a delivery has failed with this error. */
  probeAfter(error: CacheError): void
  /** Called when all writes have arrived. */
  onDelivered?(): void
  /** Returns a promise if something has to be learned before a delivery. It resolves with the error that prevents that. */
  prepareDelivery?(): Promise<CacheError | undefined> | undefined
  /** There are too many writes, and some have to be removed. @param isRepeated - true from the second call until a delivery succeeds */
  onOverflow(isRepeated: boolean): void
}

export class MissedWrites {
  /** Why the last delivery has failed. */
  failure: CacheError | undefined
  /** Grows with each step of a delivery in which nothing has failed so far. */
  progress = 0
  /** By `placeOf`. */
  readonly #writes = new Map<string, MissedWrite>()
  /** How many writes each marker has. */
  readonly #markers = new Map<string, number>()
  readonly #wide = new Set<MissedWrite>()
  /** How many writes have `isLast`. */
  #lastCount = 0
  /** Those of them that have arrived before the other writes. */
  readonly #arrivedEarly = new WeakSet<MissedWrite>()
  /** The number of each write's latest attempt, counted over all writes. */
  readonly #lastAttempts = new WeakMap<MissedWrite, number>()
  #attempts = 0
  #delivering: Promise<void> | undefined
  /** Since all writes were last delivered. */
  #hasLostWrites = false

  constructor(private readonly server: AbsentServer) {}

  get size(): number {
    return this.#writes.size
  }

  /** Whether there are invalidations among them, which may concern any entry. */
  get hasInvalidations(): boolean {
    return this.#markers.size > 0 || this.#wide.size > 0
  }

  /** Whether the server has answered the last delivery with an error that it is likely to repeat for a while. */
  get isRefused(): boolean {
    return this.failure !== undefined && !isTransient(this.failure)
  }

  get isDelivering(): boolean {
    return this.#delivering !== undefined
  }

  /** Whether there are writes that one with `isLast` has to follow. */
  get hasEarlierWrites(): boolean {
    return this.#writes.size > this.#lastCount
  }

  /** Whether a read of the key and these markers must wait. */
  concern(key: string | undefined, markers: readonly string[]): boolean {
    if (this.#markers.size > 0 && markers.some((marker) => this.#markers.has(marker))) return true
    if (key === undefined) return false
    for (const write of this.#wide) if (write.concerns!(key)) return true
    return this.#writes.has(key) || LANES.some((lane) => this.#writes.has(placeOf({ id: key, lane })))
  }

  /**
   * Queues a write. It may replace a queued one only if it removes all that the other would. The order of arrival does not show that,
   * because a write is queued when its error arrives, which may be after that of a newer write. So of two writes with one id:
   *
   * 1. Both stay if their lanes differ.
   * 2. The queued one stays if it is newer by `version`, `coversUpTo` or `beganAt`, or if only it is dated when sent.
   * 3. Otherwise the new one stays. So a write that has neither `version` nor `beganAt` must cover all until the moment of this call.
   */
  add(write: MissedWrite): void {
    const present = this.#writes.get(placeOf(write))
    if (present !== undefined && isNewer(present, write)) return
    // The copy counts as a new write, so it is sent again if the present one is under way already.
    if (present?.isDatedWhenSent && !write.isDatedWhenSent) return this.add({ ...present })
    if (present !== undefined) this.remove(present)
    this.#writes.set(placeOf(write), write)
    if (write.marker !== undefined) this.#markers.set(write.marker, (this.#markers.get(write.marker) ?? 0) + 1)
    if (write.concerns !== undefined) this.#wide.add(write)
    if (write.isLast) this.#lastCount++
    if (this.#writes.size > MAX_MISSED_WRITES) this.#overflow()
    this.server.probeSoon()
  }

  list(): MissedWrite[] {
    return [...this.#writes.values()]
  }

  /** Gives all writes to another address of the same server. */
  moveTo(other: MissedWrites): void {
    for (const write of this.list()) {
      this.remove(write)
      other.add(write)
    }
    other.deliver()
  }

  /** Sends them in the background. If that fails, the server's next reply to a ping starts it again. */
  deliver(): void {
    if (this.#writes.size > 0) this.#delivering ??= this.#deliverAll()
  }

  /** The same, and resolves when that attempt has ended. */
  async flush(): Promise<void> {
    this.deliver()
    await this.#delivering
  }

  #overflow(): void {
    const isRepeated = this.#hasLostWrites
    this.#hasLostWrites = true
    this.server.onOverflow(isRepeated)
    // Nobody makes room for a server that the cache no longer uses.
    if (this.#writes.size > MAX_MISSED_WRITES) this.remove(this.#writes.values().next().value!)
  }

  async #deliverAll(): Promise<void> {
    const preparing = this.server.prepareDelivery?.()
    let failure = preparing && (await preparing)
    if (failure === undefined && this.isRefused) failure = await this.#tryOne()
    while (failure === undefined && this.#writes.size > 0) {
      // Invalidations first: they concern more reads. A shard that is down must not hold back the writes of the others.
      const all = this.list().sort((a, b) => Number(isOfOneKey(a)) - Number(isOfOneKey(b)))
      for (const writes of [all.filter(({ isLast }) => !isLast), all.filter(({ isLast }) => isLast)]) {
        for (let from = 0; from < writes.length && (failure === undefined || this.server.isUp); from += AT_ONCE) {
          const errors = await Promise.all(writes.slice(from, from + AT_ONCE).map((write) => this.#send(write)))
          failure ??= errors.find((error) => error !== undefined)
          if (failure === undefined) this.progress++
        }
      }
    }
    this.failure = failure
    this.#delivering = undefined
    if (failure !== undefined) return this.server.probeAfter(failure)
    this.#hasLostWrites = false
    this.server.onDelivered?.()
  }

  /**
   * Finds out with a single write whether the refusals have ended, because hosted services bill commands. The writes take turns, so
   * one that is always refused does not block the others.
   */
  async #tryOne(): Promise<CacheError | undefined> {
    const lastAttemptOf = (write: MissedWrite): number => this.#lastAttempts.get(write) ?? 0
    let next: MissedWrite | undefined
    for (const write of this.#writes.values()) {
      if (this.hasEarlierWrites && this.#arrivedEarly.has(write)) continue
      if (next === undefined || lastAttemptOf(write) < lastAttemptOf(next)) next = write
    }
    return next && this.#send(next)
  }

  async #send(write: MissedWrite): Promise<CacheError | undefined> {
    if (this.#writes.get(placeOf(write)) !== write) return undefined
    // A write that comes too early is sent all the same, for the parts that are gone. It stays, and is sent again at the end.
    const isEarly = write.isLast && this.hasEarlierWrites
    if (isEarly && this.#arrivedEarly.has(write)) return undefined
    this.#lastAttempts.set(write, ++this.#attempts)
    const error = await write.send()
    if (error !== undefined && !concernsCommand(error)) return error
    if (write.isUnfinished && error === undefined) return undefined
    if (isEarly) return void this.#arrivedEarly.add(write)
    if (this.#writes.get(placeOf(write)) === write) this.remove(write)
    if (error === undefined) write.onArrived?.()
    return undefined
  }

  /** @param write - one that is in the queue */
  remove(write: MissedWrite): void {
    this.#writes.delete(placeOf(write))
    this.#wide.delete(write)
    if (write.isLast) this.#lastCount--
    if (write.marker === undefined) return
    const left = this.#markers.get(write.marker)! - 1
    if (left === 0) this.#markers.delete(write.marker)
    else this.#markers.set(write.marker, left)
  }
}

/** The queue holds one write in each place. */
function placeOf({ id, lane }: Pick<MissedWrite, 'id' | 'lane'>): string {
  return lane === undefined ? id : `${lane} ${id}`
}

function isNewer(present: MissedWrite, write: MissedWrite): boolean {
  if (present.beganAt !== undefined && write.beganAt !== undefined) return present.beganAt > write.beganAt
  const covered = present.version ?? present.coversUpTo?.()
  return covered !== undefined && write.version !== undefined && compareVersions(covered, write.version) > 0
}

function isOfOneKey({ marker, concerns }: MissedWrite): boolean {
  return marker === undefined && concerns === undefined
}
