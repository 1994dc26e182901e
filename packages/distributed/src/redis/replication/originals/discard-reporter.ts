/** Emits an `'error'` event with the code `DISCARDED` when replicas give up entries that can't be reloaded. */
import { LONG_AGO } from '@mtaio/core/engine'
import { CacheConnectionError, type CacheError } from '@mtaio/exceptions'
import { keptUntil } from '../../format/envelope.js'
import type { KeySpace } from '../../format/keys.js'
import type { SharedClock } from '../../per-server/clock/shared-clock.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import type { Server, ServerDependencies } from '../../per-server/server.js'
import type { NotePoller } from '../missed-write-notes/note-poller.js'
import type { OriginalsFlags } from './flags.js'

/** The part of a `ServerSet` that is used here. */
interface ServerSetView {
  readonly all: readonly Server[]
  readonly notes: NotePoller
  readonly time: SharedClock
  readonly originalsFlags: OriginalsFlags
  readonly deps: Pick<ServerDependencies, 'clock' | 'quorums' | 'isVisitor'> & {
    readonly events: { onError(error: CacheError): void }
  }
}

/** The minimum interval between two events, in ms. One restart can discard millions of entries. */
const REPORT_EVERY = 60_000
const ADVICE =
  'to keep them, give every server appendonly yes and a persistent disk, and await repair() after each restart or outage'

export class DiscardReporter {
  #reportedAt = LONG_AGO
  /** Each server's run when this client last knew that no server awaited a resync. */
  #settledRuns: ReadonlyMap<Server, number> = new Map()
  /** The servers that have restarted since then, and were seen to await a resync. */
  readonly #restarted = new Set<Server>()

  constructor(private readonly servers: ServerSetView) {
    servers.notes.listeners.add(() => this.#checkRestarts())
  }

  /** Reports a record that a read has rejected, although all of its replicas have responded. */
  onRejected(space: KeySpace, found: RedisLookup, owners: readonly Server[]): void {
    const { notes, time } = this.servers
    if (keptUntil(found.record!) <= time.now()) return
    // A healthy replica that lacks the key shows that the record is just a leftover from a backup.
    const showsDeletion = (owner: Server): boolean =>
      found.responseFrom(owner)?.record === undefined && !notes.names(owner) && !notes.mayAwaitResync(owner)
    if (!found.isPossiblyStale && owners.some(showsDeletion)) return
    this.#report(
      `entries in the originals namespace ${space.path} were discarded, because no replica could confirm them`,
    )
  }

  /** Reports that servers are being removed while the others may lack some of their entries. */
  onEarlyRemoval(ids: readonly string[]): void {
    this.#report(
      `entries may have been discarded, even in originals namespaces, because ${ids.join(' and ')} had to be removed before the other servers were resynced`,
    )
  }

  /** Servers that restart empty leave no record to reject, so only a client that knew them before can tell. */
  #checkRestarts(): void {
    const { all, notes, deps, originalsFlags } = this.servers
    for (const server of all) {
      const hasRestarted = (this.#settledRuns.get(server) || server.run) !== server.run
      if (hasRestarted && notes.restarts.some(({ servers }) => servers.includes(server.id))) this.#restarted.add(server)
    }
    const restarted = [...this.#restarted]
    const isLoss =
      restarted.length >= deps.quorums.replicationFactor &&
      restarted.some(({ restartCheck }) => !restartCheck.mayHaveRestored)
    if (isLoss && originalsFlags.areInUse) {
      const ids = restarted.map(({ id }) => id).join(' and ')
      this.#report(
        `entries in originals namespaces were discarded, because ${ids} restarted without a resync in between`,
      )
    }
    if (!isLoss && all.some((server) => !server.isUp || notes.mayAwaitResync(server))) return
    this.#restarted.clear()
    this.#settledRuns = new Map(all.map((server) => [server, server.run]))
  }

  #report(what: string): void {
    const { clock, events, isVisitor } = this.servers.deps
    if (isVisitor || clock.now() < this.#reportedAt + REPORT_EVERY) return
    this.#reportedAt = clock.now()
    events.onError(new CacheConnectionError(`${what}; ${ADVICE}`, { code: 'DISCARDED' }))
  }
}
