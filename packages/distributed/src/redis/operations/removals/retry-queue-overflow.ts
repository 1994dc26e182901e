/**
 * Handles an overflow of one server's retry queue. It drops writes to make room. When the server recovers, a *cleanup*
 * removes all entries that those writes may have affected. Until then, this client doesn't read those entries from that
 * server.
 *
 * A Bloom filter remembers the dropped keys, so that other entries can be kept. A dropped tag or prefix invalidation
 * may affect any entry in its namespace.
 *
 * The cleanup finds the entries with a scan. Invalidating the whole namespace would be cheaper, but would include
 * nested namespaces, which may hold sessions. That's normally done only for a dropped `clear`.
 *
 * With standalone servers, a resync then copies the current values back from the other replicas.
 */
import type { CacheError } from '@mtaio/exceptions'
import { BloomFilter } from '../../../store/bloom-filter.js'
import { groupsToDrop, MAX_LOST_NAMESPACES } from '../../../store/overflow.js'
import { hasVersion, isTombstone } from '../../format/envelope.js'
import { type KeySpace, parseKey, spaceAt } from '../../format/keys.js'
import { newest, type Version } from '../../format/version.js'
import type { MissedWrite } from '../../per-server/health/retry-queue.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { buildHardDelete, buildTombstoneWrite } from '../../per-server/record-writes.js'
import type { Server } from '../../per-server/server.js'
import type { ClearProgress } from '../../per-server/slot-strategy.js'
import { requestResync } from '../../replication/missed-write-notes/resync.js'
import { concernsCommand, isForbidden } from '../../transport/errors.js'
import { scanServer } from '../scans/scan.js'
import { belongsToAnotherCache, readHeaderDirectly } from '../scans/scanned-keys.js'
import type { ServerSet } from '../server-set.js'
import { fenceLoadsOn } from './load-fences.js'
import { RetryCutoff } from './retry-cutoff.js'

/**
 * The scope of a queued write: one key (`'key'`), any entries in its namespace (`'entries'`), or nested namespaces as
 * well (`'clear'`).
 */
interface Reach {
  readonly kind: 'key' | 'entries' | 'clear'
  readonly path: string
}

/** A summary of one namespace's writes that were dropped from the retry queue. */
interface Loss {
  /** Records the time of the latest queue overflow. Entries written after that are kept. */
  readonly change: RetryCutoff
  /** The newest version among the dropped writes, which may be later than the time of the overflow. */
  readonly version: Version | undefined
  /** True if a tag or prefix invalidation was dropped, so that any key in the namespace may be stale. */
  readonly concernsAllKeys: boolean
  /**
   * The Redis Cluster slots of the dropped keys. A long outage of one shard saturates the Bloom filter, and this keeps
   * its false positives from removing entries on other shards.
   */
  readonly slots: ClearProgress
  /**
   * True if the stale entries must be replaced with tombstones instead of just removed. That's needed if other replicas
   * may have missed the same writes, because read repair would copy their stale values back.
   */
  readonly needsTombstones: boolean
  /**
   * True if a dropped invalidation targeted entries that are built from other entries (`inheritTags`). Other clients
   * can rebuild them from stale entries that the scan hasn't reached yet, so a second scan is needed.
   */
  readonly hasParents: boolean
}

/** How many namespaces one call to `send` processes. In a Redis Cluster, each may need one command per slot. */
const NAMESPACES_PER_STEP = 16
/** How many SCAN replies one call to `send` processes. Other queued writes are delivered between calls. */
const PAGES_PER_STEP = 8

export class RetryQueueOverflow implements MissedWrite {
  readonly id: string
  /**
   * The namespaces that still hold stale entries, by path. Those in `#losses` need a scan, and those in `#clears` must
   * be invalidated entirely.
   */
  readonly #losses = new Map<string, Loss>()
  readonly #clears = new Map<string, ClearProgress>()
  /** The keys of dropped writes in all namespaces. The filter is freed once their stale entries have been removed. */
  #droppedKeys: BloomFilter | undefined
  /**
   * One of the dropped writes, sent as a cheap test before scanning. If it fails, for example because a shard is down,
   * the scan would fail too, after much more work.
   */
  #probe: MissedWrite | undefined
  #scan: AsyncGenerator<void> | undefined
  /**
   * The other servers whose resync must wait until this server's stale entries are gone, so that it doesn't copy them.
   */
  readonly #waitingResyncs = new Set<RetryQueueOverflow>()

  constructor(
    private readonly servers: ServerSet,
    private readonly server: Server,
  ) {
    this.id = `lost writes of ${server.id}`
  }

  get isUnfinished(): boolean {
    return this.#losses.size + this.#clears.size > 0
  }

  /**
   * Drops the largest groups of writes from the server's retry queue. This object is queued in their place, and removes
   * the affected entries when the server recovers.
   */
  makeRoom(): void {
    const { retryQueue } = this.server
    const groupOf = (write: MissedWrite): string => {
      const reach = this.#reachOf(write)
      return `${reach?.kind} ${write.version === undefined} ${reach?.path}`
    }
    const droppable = retryQueue.list().filter((write) => !(write instanceof RetryQueueOverflow))
    const change = new RetryCutoff(this.servers)
    for (const write of [...groupsToDrop(droppable, groupOf).values()].flat()) {
      retryQueue.remove(write)
      if (!this.servers.deps.isVisitor) this.#noteLoss(write, change)
    }
    if (this.#losses.size + this.#clears.size > MAX_LOST_NAMESPACES) {
      this.#losses.clear()
      this.#clears.clear()
      this.#clears.set('', {})
    }
    if (this.isUnfinished) retryQueue.add(this)
  }

  concerns(key: string): boolean {
    const entry = parseKey(this.servers.deps.root, key)
    if (entry === undefined) return false
    if (this.#isLost(key, this.#losses.get(entry.path))) return true
    const names = entry.path.split('/')
    const paths = ['', ...names.map((_, depth) => names.slice(0, depth + 1).join('/'))]
    return paths.some((path) => isLeft(this.#clears.get(path), key))
  }

  /**
   * Removes the next batch of entries that the dropped writes left stale. After a failure, the scan starts over,
   * because its cursor may be invalid if the server has restarted.
   */
  async send(): Promise<CacheError | undefined> {
    try {
      this.#scan ??= this.#makeUp()
      if ((await this.#scan.next()).done) this.#scan = undefined
      if (!this.isUnfinished) this.#finish()
      return undefined
    } catch (error) {
      this.#scan = undefined
      return error as CacheError
    }
  }

  #finish(): void {
    this.#scan = undefined
    this.#droppedKeys = undefined
    for (const each of [this, ...this.#waitingResyncs]) each.#queueResync()
    this.#waitingResyncs.clear()
  }

  /**
   * Requests a resync, which copies the removed entries back from other replicas. The request goes through the retry
   * queue, so it's retried on failure, and other clients keep being told that the server is behind until it succeeds.
   */
  #queueResync(): void {
    const { servers, server } = this
    if (!server.isReplicated || !servers.all.includes(server)) return
    for (const write of servers.all.flatMap(({ retryQueue }) => retryQueue.list())) {
      if (write instanceof RetryQueueOverflow && write.#isUnsafeSource) return void write.#waitingResyncs.add(this)
    }
    server.retryQueue.add({ id: `resync of ${server.id}`, send: () => requestResync(servers, server) })
  }

  /**
   * Whether resyncing another server from this one could bring deleted entries back. That's possible if this server
   * still holds entries whose deletion the others may not remember: a dropped `clear` leaves no trace on them, and
   * their tombstones may expire before this server recovers.
   */
  get #isUnsafeSource(): boolean {
    return this.#clears.size > 0 || [...this.#losses.values()].some(({ needsTombstones }) => needsTombstones)
  }

  /** Returns `undefined` for a write that removes no entry, such as the release of a lease. */
  #reachOf({ id, space }: MissedWrite): Reach | undefined {
    if (space !== undefined) return { kind: 'entries', path: space.names.join('/') }
    const parsed = parseKey(this.servers.deps.root, id)
    if (parsed?.kind === 'entry') return { kind: 'key', path: parsed.path }
    return parsed && { kind: parsed.kind === 'clear' ? 'clear' : 'entries', path: parsed.path }
  }

  #noteLoss(write: MissedWrite, change: RetryCutoff): void {
    const reach = this.#reachOf(write)
    if (reach === undefined) return
    if (reach.kind === 'clear') return void this.#clears.set(reach.path, {})
    const earlier = this.#losses.get(reach.path)
    this.#probe = write
    if (reach.kind === 'key') {
      this.#droppedKeys ??= new BloomFilter()
      this.#droppedKeys.add(write.id)
    }
    this.#losses.set(reach.path, {
      change,
      version: newest(earlier?.version, write.version),
      concernsAllKeys: earlier?.concernsAllKeys || reach.kind !== 'key',
      slots: this.servers.slotStrategy.withLostKey(earlier?.slots, reach.kind === 'key' ? write.id : undefined),
      // A queued write without a version wasn't stored by any server, so other replicas may still hold the stale value.
      needsTombstones: earlier?.needsTombstones || write.version === undefined,
      hasParents: earlier?.hasParents || write.isLast === true,
    })
  }

  /**
   * Removes the entries affected by the writes dropped so far, yielding after each step.
   *
   * @throws CacheError
   */
  async *#makeUp(): AsyncGenerator<void> {
    yield* inSteps([...this.#clears], ([path, progress]) => this.#forget(path, progress))
    const losses = new Map(this.#losses)
    if (losses.size === 0) return
    throwUnlessHopeless(await this.#probe?.send())
    try {
      yield* inSteps([...losses.keys()], (path) => this.#fenceLoads(this.#spaceAt(path)))
      yield* this.#removeEntries(losses)
    } catch (error) {
      if (!isForbidden(error as CacheError) && !concernsCommand(error as CacheError)) throw error
      // If the server doesn't allow SCAN, fall back to invalidating the affected namespaces entirely.
      for (const path of losses.keys()) this.#clears.set(path, {})
    }
    for (const [path, loss] of losses) {
      // If more of this namespace's writes were dropped in the meantime, it needs another scan.
      if (this.#losses.get(path) !== loss) continue
      if (loss.hasParents) this.#losses.set(path, { ...loss, change: new RetryCutoff(this.servers), hasParents: false })
      else this.#losses.delete(path)
    }
  }

  async #forget(path: string, progress: ClearProgress): Promise<void> {
    const { slotStrategy } = this.servers
    const space = this.#spaceAt(path)
    throwUnlessHopeless(await slotStrategy.forgetOn(this.server, space, progress))
    if (this.#clears.get(path) === progress) this.#clears.delete(path)
  }

  /**
   * Stops in-flight loads from caching their results, as the dropped writes would have. The scan can't find keys that
   * haven't been stored yet.
   */
  async #fenceLoads(space: KeySpace): Promise<void> {
    const { servers, server } = this
    const call = this.#call()
    throwUnlessHopeless(await fenceLoadsOn(servers, server, space, '', servers.time.now() * 1000, call))
  }

  /**
   * Removes the stale entries of all affected namespaces in a single scan, because SCAN visits every key regardless of
   * its pattern.
   */
  async *#removeEntries(losses: ReadonlyMap<string, Loss>): AsyncGenerator<void> {
    const [first] = losses.keys()
    const pattern = losses.size === 1 ? this.#spaceAt(first!).patternOf() : this.#spaceAt('').patternBelow
    // Each SCAN reply usually has few keys to remove, so keep scanning while the removals are in flight, and await them
    // every `PAGES_PER_STEP` replies.
    const pages: Promise<CacheError | undefined>[] = []
    const endStep = async (): Promise<void> => {
      for (const error of await Promise.all(pages.splice(0))) throwUnlessHopeless(error)
    }
    for await (const keys of scanServer(this.servers, this.server, pattern, this.#call)) {
      pages.push(this.#removeLostAmong(keys, losses))
      if (pages.length < PAGES_PER_STEP) continue
      await endStep()
      yield
    }
    await endStep()
  }

  /** Removes those of `keys` that a dropped write may affect. Resolves to an error on failure. */
  async #removeLostAmong(keys: readonly string[], losses: ReadonlyMap<string, Loss>): Promise<CacheError | undefined> {
    try {
      await Promise.all(keys.map((key) => this.#removeIfLost(key, losses).catch(throwUnlessHopeless)))
      return undefined
    } catch (error) {
      return error as CacheError
    }
  }

  async #removeIfLost(key: string, losses: ReadonlyMap<string, Loss>): Promise<void> {
    const { servers, server } = this
    const entry = parseKey(servers.deps.root, key)
    if (entry?.kind !== 'entry') return
    const loss = losses.get(entry.path)
    if (loss === undefined || !this.#isLost(key, loss)) return
    const header = await readHeaderDirectly(server, key, this.#call())
    if (header === null || belongsToAnotherCache(this.#spaceAt(entry.path), key, header)) return
    if (hasVersion(header) && isTombstone(header)) return
    const make = loss.needsTombstones ? buildTombstoneWrite : buildHardDelete
    const outcome = await loss.change.sendTo(server, (version) => make(key, newest(version, loss.version)!))
    if ('error' in outcome) throw outcome.error
  }

  /**
   * Whether a dropped write may affect the key.
   *
   * @param loss - the summary of dropped writes for the key's namespace
   */
  #isLost(key: string, loss: Loss | undefined): boolean {
    if (loss === undefined || !isLeft(loss.slots, key)) return false
    return loss.concernsAllKeys || this.#droppedKeys?.mayHave(key) === true
  }

  #spaceAt(path: string): KeySpace {
    return spaceAt(this.servers.deps.root, path)
  }

  readonly #call = (): OperationContext => ({ ...this.servers.backgroundCall(), maxWaitWhileDown: 0 })
}

function isLeft(progress: ClearProgress | undefined, key: string): boolean {
  return progress !== undefined && !progress.hasReached?.(key)
}

/**
 * Throws `error` so that the work is retried later. An error caused by the command itself is ignored instead, because
 * it would recur on every retry and block the remaining removals.
 */
function throwUnlessHopeless(error: CacheError | undefined): void {
  if (error !== undefined && !concernsCommand(error)) throw error
}

async function* inSteps<T>(namespaces: readonly T[], run: (namespace: T) => Promise<void>): AsyncGenerator<void> {
  for (let from = 0; from < namespaces.length; from += NAMESPACES_PER_STEP) {
    await Promise.all(namespaces.slice(from, from + NAMESPACES_PER_STEP).map(run))
    yield
  }
}
