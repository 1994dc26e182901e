/**
 * What a node has missed, kept in this client until the node is back: deletions, invalidations, and the news that a value was
 * replaced. Until they are delivered the node is not read for the keys that they concern, so it brings nothing back.
 *
 * A hint holds no value. By the time it is delivered the value may have been invalidated, and the marker that said so may be gone.
 */
import type { CacheError } from '@mtaio/exceptions'
import { compareVersions, type Version } from '../format/version.js'

export interface Hint {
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

/** For one node. A hint takes about 400 bytes. */
export const MAX_HINTS = 30_000
const AT_ONCE = 256
/** Codes of errors that concern one hint, and would come again. Others concern the node, which may take it later. */
const REFUSALS = new Set(['OOM', 'WRONGTYPE', 'ERR'])

/** The node that missed them. */
export interface HintTarget {
  readonly isUp: boolean
  /** Checks later whether it is back. */
  probeSoon(): void
  /** The oldest hint was dropped. Called once for each attempt to deliver the others; `isRepeated` until one succeeds. */
  onOverflow(isRepeated: boolean): void
}

export class Hints {
  /** Why the last delivery has failed. */
  failure: CacheError | undefined
  readonly #hints = new Map<string, Hint>()
  /** How many hints each marker has. */
  readonly #markers = new Map<string, number>()
  readonly #wide = new Set<Hint>()
  #isDelivering = false
  /** Since the last attempt to deliver began. */
  #hasOverflowed = false
  /** Since all hints were last delivered. */
  #hasLostHints = false

  constructor(private readonly node: HintTarget) {}

  get size(): number {
    return this.#hints.size
  }

  /** Whether there are invalidations among them, which may concern any entry. */
  get hasInvalidations(): boolean {
    return this.#markers.size > 0 || this.#wide.size > 0
  }

  /** Whether a read of the key and these markers must wait. */
  concern(key: string | undefined, markers: readonly string[]): boolean {
    if (this.#markers.size > 0 && markers.some((marker) => this.#markers.has(marker))) return true
    if (key === undefined) return false
    for (const hint of this.#wide) if (hint.concerns!(key)) return true
    return this.#hints.has(key)
  }

  add(hint: Hint): void {
    const present = this.#hints.get(hint.id)
    if (present?.version && hint.version && compareVersions(present.version, hint.version) > 0) return
    if (present !== undefined) this.#remove(present)
    this.#hints.set(hint.id, hint)
    if (hint.marker !== undefined) this.#markers.set(hint.marker, (this.#markers.get(hint.marker) ?? 0) + 1)
    if (hint.concerns !== undefined) this.#wide.add(hint)
    if (this.#hints.size > MAX_HINTS) this.#overflow()
    this.node.probeSoon()
  }

  /** Gives all hints to another address of the same node. */
  moveTo(other: Hints): void {
    for (const hint of [...this.#hints.values()]) {
      this.#remove(hint)
      other.add(hint)
    }
    other.deliver()
  }

  /** Sends them in the background. If that fails, the node's next reply to a ping starts it again. */
  deliver(): void {
    if (!this.#isDelivering && this.#hints.size > 0) void this.#deliverAll()
  }

  #overflow(): void {
    for (const oldest of this.#hints.values()) {
      // These stand for many others.
      if (oldest.concerns !== undefined && this.#wide.size < MAX_HINTS) continue
      this.#remove(oldest)
      break
    }
    if (this.#hasOverflowed) return
    this.#hasOverflowed = true
    const isRepeated = this.#hasLostHints
    this.#hasLostHints = true
    this.node.onOverflow(isRepeated)
  }

  async #deliverAll(): Promise<void> {
    this.#isDelivering = true
    let failure: CacheError | undefined
    do {
      // Invalidations first: they concern more reads. A shard that is down must not hold back the hints of the others.
      const all = [...this.#hints.values()].sort((a, b) => Number(isPlain(a)) - Number(isPlain(b)))
      this.#hasOverflowed = false
      for (let from = 0; from < all.length && (failure === undefined || this.node.isUp); from += AT_ONCE) {
        const errors = await Promise.all(all.slice(from, from + AT_ONCE).map((hint) => this.#send(hint)))
        failure ??= errors.find((error) => error !== undefined)
      }
    } while (failure === undefined && this.#hints.size > 0)
    this.failure = failure
    this.#isDelivering = false
    if (failure === undefined) this.#hasLostHints = false
    else this.node.probeSoon()
  }

  async #send(hint: Hint): Promise<CacheError | undefined> {
    if (this.#hints.get(hint.id) !== hint) return undefined
    const error = await hint.send()
    if (error !== undefined && !REFUSALS.has(error.code)) return error
    if (this.#hints.get(hint.id) === hint) this.#remove(hint)
    if (error === undefined) hint.onArrived?.()
    return undefined
  }

  #remove(hint: Hint): void {
    this.#hints.delete(hint.id)
    this.#wide.delete(hint)
    if (hint.marker === undefined) return
    const left = this.#markers.get(hint.marker)! - 1
    if (left === 0) this.#markers.delete(hint.marker)
    else this.#markers.set(hint.marker, left)
  }
}

function isPlain({ marker, concerns }: Hint): boolean {
  return marker === undefined && concerns === undefined
}
