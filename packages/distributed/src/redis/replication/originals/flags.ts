/**
 * Flags the namespaces that hold data which can't be reloaded, in their markers on each replica. A resync or a sweep may
 * run in a process that has never opened them, and it must treat their restored records differently (`confirmation.ts`).
 *
 * A flag lasts as long as the namespace's records, and covers those that were stored before it. Setting it is best
 * effort. Without it, a resync leaves records that all replicas hold for a later read to confirm.
 */
import { NO_TAGS } from '../../format/envelope.js'
import { type KeySpace, unusedKeyBeside } from '../../format/keys.js'
import { HOLDS_ORIGINALS } from '../../format/marker.js'
import type { MarkerSource } from '../../format/record-status.js'
import { markerOperation, Opcode } from '../../format/script-arguments.js'
import { NO_VERSION } from '../../format/version.js'
import type { RedisLookup, ServerResponse } from '../../per-server/redis-lookup.js'
import type { Server } from '../../per-server/server.js'

/** How long a flag is assumed to stay on a server, in ms. A new marker lasts five times as long. */
const TRUSTED_FOR = 60_000

/** When a server was last sent a flag or seen with it, in ms on the monotonic clock, and on which connection. */
interface Sighting {
  readonly at: number
  readonly connection: number
}

/** Whether a server has flagged the namespace, or one around it. */
export function isFlagged({ markers }: KeySpace, responses: readonly MarkerSource[]): boolean {
  return responses.some((response) => markers.some((key) => response.marker(key)?.run === HOLDS_ORIGINALS))
}

export class OriginalsFlags {
  /** Whether this client has used such a namespace. */
  areInUse = false
  readonly #sightings = new WeakMap<KeySpace, Map<Server, Sighting>>()

  /** Flags a namespace ahead of a write, which may be the only call that its process makes. */
  beforeWrite(space: KeySpace, owners: readonly Server[]): void {
    this.areInUse = true
    for (const server of owners) if (server.isUp && this.#isDue(space, server)) flag(space, server)
  }

  /** Flags a namespace on the servers that a read shows to lack the flag. */
  afterRead(space: KeySpace, found: RedisLookup): void {
    this.areInUse = true
    for (const response of found.responses as readonly ServerResponse<Server>[]) {
      const marker = response.marker(space.markers.at(-1)!)
      // Looking up a missing key mustn't create a marker.
      if (!marker && found.entry === undefined) continue
      if (this.#isDue(space, response.server) && marker?.run !== HOLDS_ORIGINALS) flag(space, response.server)
    }
  }

  /** Whether the server's flag is due to be checked. If so, it isn't due again for a while. */
  #isDue(space: KeySpace, server: Server): boolean {
    // With hash slots, a namespace has no single marker, and restarts aren't detected.
    if (!server.isReplicated || server.deps.isVisitor || server.slotStrategy.kind === 'slotted') return false
    const at = server.deps.clock.now()
    const { connection } = server.restartCheck
    const sightings = this.#sightings.getOrInsertComputed(space, () => new Map())
    const last = sightings.get(server)
    if (last?.connection === connection && at < last.at + TRUSTED_FOR) return false
    sightings.set(server, { at, connection })
    return true
  }
}

function flag(space: KeySpace, server: Server): void {
  const marker = space.markers.at(-1)!
  const group = { spaces: [marker], tags: NO_TAGS, watched: NO_TAGS }
  void server.store(() => markerOperation(Opcode.flagOriginals, unusedKeyBeside(marker), NO_VERSION, group))
}
