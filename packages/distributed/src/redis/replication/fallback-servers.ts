/**
 * With `replicationFactor: 1`, while a key's server is down, the next servers in its preference order act as *fallback
 * servers* (sloppy quorum). Property names and the stored flag key call them stand-ins.
 *
 * After recovery, writes go to the replicas again, so a fallback copy must not be read during a later outage. The copy
 * therefore expires before the tombstone of any later change does. The fallback server also gets a flag key, and while
 * that key exists, clients remove an entry from that server whenever they change it on the replicas.
 */
import { LONG_AGO } from '@mtaio/core/engine'
import { INVALIDATION_TTL } from '../format/marker.js'
import { fallbackFlagKey } from '../format/note.js'
import { sendInBackground } from '../per-server/commands/send-in-background.js'
import type { Server } from '../per-server/server.js'
import type { Write } from '../per-server/write.js'
import type { NotePoller } from './missed-write-notes/note-poller.js'

/** The maximum TTL of an entry on a fallback server, in ms. */
const FALLBACK_TTL = INVALIDATION_TTL - 10_000
/** How often a client that writes to a fallback server renews the key that flags it as a fallback, in ms. */
const RENEW_EVERY = 1000

export class FallbackServers {
  /** When each fallback server's flag key was last renewed, in ms on the monotonic clock. */
  readonly #announcedAt = new WeakMap<Server, number>()

  constructor(private readonly notes: NotePoller) {}

  /**
   * Flags the server as a fallback and returns the write with a capped TTL. The caller must send the write to that
   * server next.
   */
  prepare(server: Server, write: Write): Write {
    const { clock, root } = server.deps
    if (clock.now() - (this.#announcedAt.get(server) ?? LONG_AGO) >= RENEW_EVERY) {
      this.#announcedAt.set(server, clock.now())
      void sendInBackground(server, ['SET', fallbackFlagKey(root), '1', 'PX', String(INVALIDATION_TTL)])
    }
    this.notes.noteFallback(server)
    return { ...write, ttl: write.ttl === 0 ? FALLBACK_TTL : Math.min(write.ttl, FALLBACK_TTL) }
  }
}
