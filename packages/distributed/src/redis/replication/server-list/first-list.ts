/**
 * Chooses the *stored list* (`../../format/server-list.ts`) of a cache that has none. That cache is either new, or has
 * had only one server. A wrong guess would discard that server's entries, so empty servers first wait for a silent one.
 */
import { tentativeRestartNoteFor } from '../../format/note.js'
import { FIRST_LIST_WAIT, type ServerList } from '../../format/server-list.js'
import type { SharedClock } from '../../per-server/clock/shared-clock.js'
import { type PastUse, storeWait } from '../../per-server/documents/server-list.js'
import { storeNote } from '../../per-server/documents/store-note.js'
import type { Server } from '../../per-server/server.js'

/** The part of a `ServerSet` that is used here. */
interface ServerSetView {
  readonly wanted: readonly Server[]
  readonly connected: readonly Server[]
  readonly wantedFactor: number
  readonly time: SharedClock
  readonly notes: { pollNow(servers: readonly Server[]): Promise<void> }
}

/** A new cache's first write or queued removal can reach a server before the list does, but not by this many ms. */
const FIRST_LIST_DELAY = 10_000

export class FirstList {
  /** What each server showed at its first read. */
  readonly #pastUses = new Map<Server, PastUse>()
  /** When the first of the cache's clients began to wait, in ms since the epoch. */
  #waitingSince = Number.POSITIVE_INFINITY
  #storingWait: Promise<unknown> | undefined
  #requestingResync: Promise<void> | undefined

  constructor(private readonly servers: ServerSetView) {}

  learn(server: Server, pastUse: PastUse): void {
    this.#pastUses.set(server, pastUse)
  }

  /** A server that hasn't answered and may hold all of the cache's entries, unless the wait for it is over. */
  get awaited(): Server | undefined {
    const { wanted, time } = this.servers
    const areOthersUnused = [...this.#pastUses.values()].every(({ kind }) => kind === 'unused')
    if (!areOthersUnused || time.now() >= this.#waitingSince + FIRST_LIST_WAIT) return undefined
    return wanted.find((server) => !this.#pastUses.has(server))
  }

  get hasWaited(): boolean {
    return this.#storingWait !== undefined
  }

  /** Whether the wait has run out, so that replicas count as new although a silent one may hold their entries. */
  get isGuess(): boolean {
    const { wanted, wantedFactor, time } = this.servers
    const hasRunOut = time.now() >= this.#waitingSince + FIRST_LIST_WAIT
    return hasRunOut && wantedFactor > 1 && wanted.some((server) => !this.#pastUses.has(server))
  }

  /** Records a guess on the empty servers, so that no client takes their lack of a session for a logout. */
  requestResync(): Promise<void> {
    const { time, notes } = this.servers
    const empty = [...this.#pastUses].filter(([, { kind }]) => kind === 'unused').map(([server]) => server)
    const store = (server: Server): Promise<unknown> =>
      storeNote(server, tentativeRestartNoteFor(server.id, time.now()))
    this.#requestingResync ??= Promise.all(empty.map(store)).then(() => notes.pollNow(empty))
    return this.#requestingResync
  }

  /** Starts the wait, or joins another client's. The servers keep its time, because a process may live for one call. */
  beginWait(): Promise<unknown> {
    const now = Math.floor(this.servers.time.now())
    const join = (since: number): void => {
      this.#waitingSince = Math.min(this.#waitingSince, since)
    }
    join(now)
    this.#storingWait ??= Promise.all([...this.#pastUses.keys()].map((server) => storeWait(server, now).then(join)))
    return this.#storingWait
  }

  /** Returns the list of the server that seems to have been the cache's only one, if there is such a server. */
  get ofOnlyServer(): ServerList | undefined {
    const alone = this.servers.connected.filter((server) => this.#wasAlone(server))
    return alone.length === 1 ? { ids: [alone[0]!.id], replicationFactor: 1 } : undefined
  }

  #wasAlone(server: Server): boolean {
    const { connected, wantedFactor, time } = this.servers
    const pastUse = this.#pastUses.get(server)
    if (pastUse?.kind !== 'unreplicated') return pastUse?.kind === 'alone'
    if (time.now() - pastUse.changedAt <= FIRST_LIST_DELAY) return false
    if (wantedFactor > 1) return true
    // It may be one of this client's shards, and the others' entries would be discarded when they're added.
    return connected.every((each) => each === server || this.#pastUses.get(each)?.kind === 'unused')
  }
}
