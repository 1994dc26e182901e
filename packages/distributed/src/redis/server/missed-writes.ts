/**
 * What a server has missed, kept in this client until the server is back: deletions, invalidations, and the news that a value was
 * replaced. Until they are delivered the server is not read for the keys that they concern, so it brings nothing back.
 *
 * A hint holds no value. By the time it is delivered the value may have been invalidated, and the marker that said so may be gone.
 */
import type { CacheError } from '@mtaio/exceptions'
import { compareVersions, type Version } from '../format/version.js'

export interface MissedWrite {
  /** Of two hints with one id, the one with the newer version is kept, or the later one. The key of a record concerns its reads. */
  readonly id: string
  readonly version?: Version | undefined
  /** Reads that need this marker wait for the hint. */
  readonly marker?: string | undefined
  /** For the few hints that concern many keys and no one marker. */
  readonly concerns?: ((key: string) => boolean) | undefined
  /** Resolves with the error that kept it from arriving. */
  send(): Promise<CacheError | undefined>
  readonly onArrived?: (() => void) | undefined
}

/** For one server. A hint takes about 400 bytes. */
export const MAX_MISSED_WRITES = 30_000
const AT_ONCE = 256
/** Codes of errors that concern one hint, and would come again. Others concern the server, which may take it later. */
const REFUSALS = new Set(['OOM', 'WRONGTYPE', 'ERR'])

/** The server that missed them. */
export interface AbsentServer {
  readonly isUp: boolean
  /** Checks later whether it is back. */
  probeSoon(): void
  /** The oldest hint was dropped. Called once for each attempt to deliver the others; `isRepeated` until one succeeds. */
  onOverflow(isRepeated: boolean): void
  /** Called for each write that is dropped. @param key - of its entry; `undefined` for an invalidation */
  onDropped?(key: string | undefined): void
}

export class MissedWrites {
  /** Why the last delivery has failed. */
  failure: CacheError | undefined
  readonly #writes = new Map<string, MissedWrite>()
  /** How many hints each marker has. */
  readonly #markers = new Map<string, number>()
  readonly #wide = new Set<MissedWrite>()
  #isDelivering = false
  /** Since the last attempt to deliver began. */
  #hasOverflowed = false
  /** Since all hints were last delivered. */
  #hasLostWrites = false

  constructor(private readonly server: AbsentServer) {}

  get size(): number {
    return this.#writes.size
  }

  /** Whether there are invalidations among them, which may concern any entry. */
  get hasInvalidations(): boolean {
    return this.#markers.size > 0 || this.#wide.size > 0
  }

  /** Whether a read of the key and these markers must wait. */
  concern(key: string | undefined, markers: readonly string[]): boolean {
    if (this.#markers.size > 0 && markers.some((marker) => this.#markers.has(marker))) return true
    if (key === undefined) return false
    for (const queue of this.#wide) if (queue.concerns!(key)) return true
    return this.#writes.has(key)
  }

  add(queue: MissedWrite): void {
    const present = this.#writes.get(queue.id)
    if (present?.version && queue.version && compareVersions(present.version, queue.version) > 0) return
    if (present !== undefined) this.#remove(present)
    this.#writes.set(queue.id, queue)
    if (queue.marker !== undefined) this.#markers.set(queue.marker, (this.#markers.get(queue.marker) ?? 0) + 1)
    if (queue.concerns !== undefined) this.#wide.add(queue)
    if (this.#writes.size > MAX_MISSED_WRITES) this.#overflow()
    this.server.probeSoon()
  }

  /** Gives all hints to another address of the same server. */
  moveTo(other: MissedWrites): void {
    for (const queue of [...this.#writes.values()]) {
      this.#remove(queue)
      other.add(queue)
    }
    other.deliver()
  }

  /** Sends them in the background. If that fails, the server's next reply to a ping starts it again. */
  deliver(): void {
    if (!this.#isDelivering && this.#writes.size > 0) void this.#deliverAll()
  }

  #overflow(): void {
    for (const oldest of this.#writes.values()) {
      // These stand for many others.
      if (oldest.concerns !== undefined && this.#wide.size < MAX_MISSED_WRITES) continue
      this.#remove(oldest)
      this.server.onDropped?.(isPlain(oldest) ? oldest.id : undefined)
      break
    }
    if (this.#hasOverflowed) return
    this.#hasOverflowed = true
    const isRepeated = this.#hasLostWrites
    this.#hasLostWrites = true
    this.server.onOverflow(isRepeated)
  }

  async #deliverAll(): Promise<void> {
    this.#isDelivering = true
    let failure: CacheError | undefined
    do {
      // Invalidations first: they concern more reads. A shard that is down must not hold back the hints of the others.
      const all = [...this.#writes.values()].sort((a, b) => Number(isPlain(a)) - Number(isPlain(b)))
      this.#hasOverflowed = false
      for (let from = 0; from < all.length && (failure === undefined || this.server.isUp); from += AT_ONCE) {
        const errors = await Promise.all(all.slice(from, from + AT_ONCE).map((queue) => this.#send(queue)))
        failure ??= errors.find((error) => error !== undefined)
      }
    } while (failure === undefined && this.#writes.size > 0)
    this.failure = failure
    this.#isDelivering = false
    if (failure === undefined) this.#hasLostWrites = false
    else this.server.probeSoon()
  }

  async #send(queue: MissedWrite): Promise<CacheError | undefined> {
    if (this.#writes.get(queue.id) !== queue) return undefined
    const error = await queue.send()
    if (error !== undefined && !REFUSALS.has(error.code)) return error
    if (this.#writes.get(queue.id) === queue) this.#remove(queue)
    if (error === undefined) queue.onArrived?.()
    return undefined
  }

  #remove(queue: MissedWrite): void {
    this.#writes.delete(queue.id)
    this.#wide.delete(queue)
    if (queue.marker === undefined) return
    const left = this.#markers.get(queue.marker)! - 1
    if (left === 0) this.#markers.delete(queue.marker)
    else this.#markers.set(queue.marker, left)
  }
}

function isPlain({ marker, concerns }: MissedWrite): boolean {
  return marker === undefined && concerns === undefined
}
