/**
 * The state that the steps of a conversion share (`convert.ts`), including the lease that lets one client run them.
 *
 * Without the lease, a slow client could copy a marker after a faster one had finished, and undo a `clear` that came in
 * between. Every write must therefore be answered before the lease ends.
 */
import { CacheClosedError } from '@mtaio/exceptions'
import {
  backupMarkerKey,
  KeySpace,
  type MarkerName,
  moverKeyOf,
  parseKey,
  parseMarkerKey,
  spaceAt,
} from '../../format/keys.js'
import { decodeMarker, decodeMarkers, type Marker } from '../../format/marker.js'
import { MAX_SCAN_COUNT, readAll, scanServer, sendWithRetry } from '../../operations/scans/scan.js'
import type { ServerSet } from '../../operations/server-set.js'
import type { KeyLayout } from '../../per-server/key-layout.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { Server } from '../../per-server/server.js'
import type { MoveOptions } from '../../per-server/slot-strategy.js'
import type { Command, Reply } from '../../transport/protocol/reply.js'

/** How long other clients wait for a holder that has exited, in ms. */
const LEASE = 5000
const RENEW_EVERY = 1000
/** The most keys that one step handles, so that it ends well within the lease. */
const KEYS_PER_STEP = 500

export interface MoveSettings extends MoveOptions {
  readonly servers: ServerSet
  readonly server: Server
  /** The layout that the server doesn't use. */
  readonly from: KeyLayout
  readonly to: KeyLayout
}

export interface EntryKey {
  readonly key: string
  readonly space: KeySpace
}

export class Move {
  readonly servers: ServerSet
  readonly server: Server
  readonly from: KeyLayout
  readonly to: KeyLayout
  /** The root namespace. */
  readonly cache: KeySpace
  readonly counts = { converted: 0, cleaned: 0 }
  readonly #onStep: MoveSettings['onStep']
  /** When the latest command that took or renewed the lease was sent, in ms on the monotonic clock. */
  #leasedAt = Number.NEGATIVE_INFINITY

  constructor({ servers, server, from, to, onStep }: MoveSettings) {
    this.servers = servers
    this.server = server
    this.from = from
    this.to = to
    this.cache = new KeySpace(servers.deps.root)
    this.#onStep = onStep
  }

  /** Resolves to false if another client holds the lease. */
  takeLease(): Promise<boolean> {
    this.#beginStep()
    return this.#lease('NX', this.servers.backgroundCall())
  }

  /** Never rejects, because the lease also expires. */
  async releaseLease(): Promise<void> {
    if (this.servers.deps.clock.now() >= this.#leasedAt + LEASE) return
    await this.server.request(['DEL', moverKeyOf(this.cache.root)], this.#withinLease())
  }

  /**
   * Renews the lease if that's due, and returns the limits for the next writes.
   *
   * @throws CacheError if the lease has ended
   */
  async nextStep(): Promise<OperationContext> {
    this.#beginStep()
    const age = this.servers.deps.clock.now() - this.#leasedAt
    if (age >= LEASE) throw this.server.catchingUp('was not converted, because this process stalled')
    const isHeld = age < RENEW_EVERY || (await this.#lease('XX', this.#withinLease()))
    if (!isHeld) throw this.server.catchingUp("has lost the conversion's lease, which a full server may evict")
    return this.#withinLease()
  }

  request(command: Command, call = this.servers.backgroundCall()): Promise<Reply> {
    return sendWithRetry(this.servers, this.server, command, call, (reply) => reply)
  }

  /** Sends commands that change the server, and returns their replies. */
  async write(commands: readonly Command[]): Promise<Reply[]> {
    const call = await this.nextStep()
    return Promise.all(commands.map((command) => this.request(command, call)))
  }

  read(keys: readonly string[]): Promise<Map<string, Uint8Array | null>> {
    return readAll(this.servers, this.server, [...new Set(keys)], this.servers.backgroundCall())
  }

  async readMarkers(keys: readonly string[]): Promise<Map<string, Marker | null>> {
    return new Map([...(await this.read(keys))].map(([key, bytes]) => [key, decodeMarker(bytes)]))
  }

  /** Reads a namespace's marker in the single layout, or else its backup. */
  async readSingleMarker(marker: string): Promise<Marker | null> {
    const keys = [marker, backupMarkerKey(marker)]
    const found = await this.read(keys)
    const values = keys.map((key) => found.get(key)!)
    return decodeMarkers(this.cache.root, keys, values).get(marker)!
  }

  /** Yields the matching keys, a step at a time. */
  async *scan(pattern: string): AsyncGenerator<readonly string[]> {
    const { servers, server } = this
    for await (const keys of scanServer(servers, server, pattern, () => servers.backgroundCall(), MAX_SCAN_COUNT)) {
      for (let at = 0; at === 0 || at < keys.length; at += KEYS_PER_STEP) {
        await this.nextStep()
        yield keys.slice(at, at + KEYS_PER_STEP)
      }
    }
  }

  markersAmong(keys: readonly string[]): MarkerName[] {
    return keys.flatMap((key) => parseMarkerKey(this.cache.root, key) ?? [])
  }

  /** Returns the keys of entries, each with its namespace. */
  entriesAmong(keys: readonly string[]): EntryKey[] {
    const { root } = this.cache
    return keys.flatMap((key) => {
      const parsed = parseKey(root, key)
      return parsed?.kind === 'entry' ? [{ key, space: spaceAt(root, parsed.path) }] : []
    })
  }

  #beginStep(): void {
    if (this.servers.isClosed) throw new CacheClosedError('the cache was closed while it was converting moved data')
    this.#onStep?.(this.counts)
  }

  async #lease(condition: 'NX' | 'XX', call: OperationContext): Promise<boolean> {
    const sentAt = this.servers.deps.clock.now()
    const reply = await this.request(['SET', moverKeyOf(this.cache.root), '', 'PX', String(LEASE), condition], call)
    this.#leasedAt = reply === null ? Number.NEGATIVE_INFINITY : sentAt
    return reply !== null
  }

  #withinLease(): OperationContext {
    return { ...this.servers.backgroundCall(), deadline: this.#leasedAt + LEASE }
  }
}
