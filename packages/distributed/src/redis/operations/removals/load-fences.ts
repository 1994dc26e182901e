/**
 * Stops other clients' in-flight loads from caching their results, where no record would. The key or prefix goes into the
 * namespace's log (`../../format/prefix-log.ts`), and the namespace's marker tells loads to check that log.
 */
import type { CacheError } from '@mtaio/exceptions'
import { watchedKeyOf } from '../../../store/watched-key.js'
import { NO_TAGS } from '../../format/envelope.js'
import { KeySpace, unusedKeyBeside } from '../../format/keys.js'
import { INVALIDATION_TTL } from '../../format/marker.js'
import { encodePrefix, nestedItemOf } from '../../format/prefix-log.js'
import { markerOperation, NO_MARKERS, Opcode } from '../../format/script-arguments.js'
import { NO_VERSION } from '../../format/version.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { Server } from '../../per-server/server.js'
import type { SendToMarkers } from '../../per-server/slot-strategy.js'
import { readAll } from '../scans/scan.js'
import type { ServerSet } from '../server-set.js'

/**
 * A client logs rejected keys in at most this many namespaces per `INVALIDATION_TTL`. Each takes a log and a marker, so a
 * namespace per user would otherwise keep the server full. Further namespaces are named in the root namespace's log
 * instead, which stops all their loads.
 */
const MAX_NAMESPACES = 64

/** Stops the loads of all keys with a prefix on one server. Resolves to an error on failure. */
export async function fenceLoadsOn(
  servers: ServerSet,
  server: Server,
  space: KeySpace,
  prefix: string,
  number: number,
  call: OperationContext,
): Promise<CacheError | undefined> {
  const mark = await logPrefix(server, space, prefix, number, call)
  return typeof mark === 'function' ? servers.slotStrategy.forEachMarkerSet(space, call, mark) : mark
}

/**
 * Stops the loads of single keys on the cache's only server, after it has rejected writes to them. Unlike a tombstone for
 * each key, a namespace's log has a bounded size, so this suits a full server.
 */
export class KeyFences {
  /** The paths of the namespaces that have been logged in since `#since`. */
  readonly #paths = new Set<string>()
  #since = Number.NEGATIVE_INFINITY

  constructor(private readonly servers: ServerSet) {}

  /** Also stops the loads of longer keys that start with this one. Resolves to an error on failure. */
  async add(space: KeySpace, name: string, call: OperationContext): Promise<CacheError | undefined> {
    const { all, time, slotStrategy } = this.servers
    const hasOwnLog = space.names.length === 0 || this.#admits(space.path)
    const logSpace = hasOwnLog ? space : new KeySpace(space.root)
    const mark = await logPrefix(all[0]!, logSpace, hasOwnLog ? name : nestedItemOf(space), time.now() * 1000, call)
    if (typeof mark !== 'function') return mark
    // A running `cachePut` watches another key. In a Redis Cluster, its slot has its own markers.
    const markerSets = [name, watchedKeyOf(name)].map((each) =>
      slotStrategy.spaceMarkersOf(logSpace, space.keyOf(each)),
    )
    if (markerSets[0]![0] === markerSets[1]![0]) markerSets.pop()
    const errors = await Promise.all(markerSets.map((markers) => mark(markers, call)))
    return errors.find((error) => error !== undefined)
  }

  /** Implements `StoreNamespace.fenceUnusedTag`. */
  async addForUnusedTag(space: KeySpace, tag: string, prefix: string, call: OperationContext): Promise<boolean> {
    const { all, time, slotStrategy } = this.servers
    // With hash slots, a prefix would need a marker in every slot.
    if (all.length > 1 || !time.isKnown || slotStrategy.kind === 'slotted') return false
    if ((await this.add(space, prefix, call)) !== undefined) return false
    // Storing an entry creates its tags' markers, so this finds any load that ended before the fence.
    const markers = await readAll(this.servers, all[0]!, slotStrategy.tagMarkersOf(space, [tag]), call)
    return markers.values().every((marker) => marker === null)
  }

  #admits(path: string): boolean {
    const now = this.servers.deps.clock.now()
    if (now - this.#since >= INVALIDATION_TTL) {
      this.#since = now
      this.#paths.clear()
    }
    if (this.#paths.size < MAX_NAMESPACES) this.#paths.add(path)
    return this.#paths.has(path)
  }
}

/** Adds a prefix to the log, and returns a function that points a namespace's marker to the new item. */
async function logPrefix(
  server: Server,
  space: KeySpace,
  prefix: string,
  number: number,
  call: OperationContext,
): Promise<SendToMarkers | CacheError | undefined> {
  const envelope = encodePrefix(prefix)
  const item = { action: Opcode.logPrefix, key: space.prefixLog, envelope, ttl: number, markers: NO_MARKERS }
  const logged = await server.apply(item, call.deadline)
  if ('error' in logged) return logged.error
  if (logged.kind !== 'done' || logged.number === undefined) return undefined
  return async (markers, { deadline }) => {
    const group = { spaces: [markers[0]!, markers.at(-1)!], tags: NO_TAGS, watched: NO_TAGS }
    const step = markerOperation(Opcode.markPrefix, unusedKeyBeside(markers[0]!), NO_VERSION, group, logged.number)
    const outcome = await server.apply(step, deadline)
    return 'error' in outcome ? outcome.error : undefined
  }
}
