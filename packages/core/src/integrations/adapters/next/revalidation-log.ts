/**
 * A log of recent revalidations, sharded across 256 cache entries by tag hash.
 *
 * Invalidating a tag only affects entries that are already cached. The log covers the other cases: in-flight renders,
 * prerendered pages, and paths that read shared data for the first time.
 *
 * One record per tag wouldn't work, because an evicted record would look like a tag that was never revalidated.
 * Instead, all shards are created up front, so a missing shard is known to be lost. When a shard drops old rows, it
 * merges them into `forgotten`.
 */
import { CacheConnectionError, CacheQuorumError, CacheTransactionError } from '@mtaio/exceptions'
import type { Cache } from '../../../api/cache.js'
import { withFailover } from '../../failover.js'
import { expiryAt, type History, hashOfTag, merge, NO_HISTORY, now } from './history.js'

type Row = [tagHash: number, expiredAt: number, staleAt: number, staleUntil: number]

interface Shard {
  /**
   * The combined revalidation times of rows that were dropped or lost. Their tags are no longer known, so these times
   * apply to every tag in the shard.
   */
  readonly forgotten: History
  /** One row per tag, with the most recently revalidated tag last. */
  readonly rows: readonly Row[]
}

/** A marker entry that shows that all of the log's shards have been created. */
interface Head {
  /** When the log was created. This distinguishes it from a log that's recreated after data loss. */
  readonly createdAt: number
}

type Revalidation = readonly [tagHash: number, history: History]

const HEAD = 'head'
/** The key under which older mtaio versions stored the whole log. Its rows are migrated when the shards are created. */
const UNSHARDED_LOG = 'log'
const SHARD_KEYS = Array.from({ length: 256 }, (_, index) => `shard:${index}`)
/** The maximum number of rows per shard. A full shard takes about 500 bytes. */
const MAX_ROWS = 16
/** How many times to retry a write that conflicts with another server's write to the same shard. */
const MAX_RETRIES = 10
/**
 * The log has no TTL because prerendered pages never expire. This also protects it from Redis's `volatile-*` eviction
 * policies.
 */
const FOREVER = Number.POSITIVE_INFINITY

export class RevalidationLog {
  readonly #cache: Cache
  /**
   * The earliest log creation time that this process has seen. A later one means that the log was lost and recreated.
   */
  #oldest = Number.POSITIVE_INFINITY
  #creating: Promise<Head> | undefined
  #isRestoring = false
  /** Revalidations to write as one batch once the in-flight write finishes. */
  #batch: { revalidations: Revalidation[][]; written: Promise<void> } | undefined
  #lastWrite: Promise<unknown> = Promise.resolve()

  constructor(cache: Cache) {
    this.#cache = cache
  }

  /** Records a log's creation time, and returns the earliest one seen so far. */
  remember(createdAt: number): number {
    this.#oldest = Math.min(this.#oldest, createdAt)
    return this.#oldest
  }

  /** Creates the log if there is none. Returns when it was created. */
  async open(): Promise<number> {
    const { createdAt } = (await this.#cache.get<Head>(HEAD)) ?? (await this.#createOnce())
    this.remember(createdAt)
    return createdAt
  }

  /** Returns the history of these tags, and when the log was created. */
  async read(tags: readonly string[]): Promise<History & { logCreatedAt: number }> {
    const hashes = new Set(tags.map(hashOfTag))
    const [logCreatedAt, found] = await Promise.all([
      this.open(),
      this.#cache.getMany<Shard>(new Set([...hashes].map(shardKeyOf))),
    ])
    const shards = await Promise.all([...found].map(([key, shard]) => shard ?? this.#replaceLost(key)))
    if ([...found.values()].includes(undefined)) await this.#restoreAll()
    const histories = shards.flatMap(({ forgotten, rows }) => [
      forgotten,
      ...rows.filter(([hash]) => hashes.has(hash)).map(historyOfRow),
    ])
    return { ...merge(histories, now()), logCreatedAt }
  }

  append(tags: readonly string[], history: History): Promise<void> {
    if (this.#batch === undefined) {
      const revalidations: Revalidation[][] = []
      const written = this.#lastWrite.then(async () => {
        this.#batch = undefined
        await this.open()
        await Promise.all([...byShard(revalidations.flat())].map(([key, added]) => this.#write(key, added)))
      })
      this.#batch = { revalidations, written }
      this.#lastWrite = written.catch(() => undefined)
    }
    this.#batch.revalidations.push(tags.map((tag) => [hashOfTag(tag), history]))
    return this.#batch.written
  }

  /** Deletes all shards. Readers treat them as lost, and assume that every tag has just been revalidated. */
  async forget(): Promise<void> {
    await this.#cache.deleteMany(SHARD_KEYS)
  }

  #createOnce(): Promise<Head> {
    this.#creating ??= this.#create().finally(() => {
      this.#creating = undefined
    })
    return this.#creating
  }

  /**
   * Creates the log, which several servers may do concurrently. The head is written last, so that no server mistakes a
   * shard that hasn't been created yet for a lost one.
   */
  async #create(): Promise<Head> {
    const cache = this.#cache
    const unsharded = await cache.get<Head & Shard>(UNSHARDED_LOG)
    // If this process has seen a log before, that log was lost along with its revalidations, so all existing entries
    // must expire. Otherwise, start with an empty history, so that prerendered pages and existing entries stay valid.
    const isFirst = this.#oldest === Number.POSITIVE_INFINITY
    const head = { createdAt: unsharded?.createdAt ?? now() }
    const empty = { forgotten: unsharded?.forgotten ?? (isFirst ? NO_HISTORY : expiryAt(head.createdAt)), rows: [] }
    const taken = byShard((unsharded?.rows ?? []).map((row) => [row[0], historyOfRow(row)]))
    await Promise.all(
      SHARD_KEYS.map((key) => withFailover(cache).add(key, appended(empty, taken.get(key) ?? []), FOREVER)),
    )
    const isAdded = await withFailover(cache).add(HEAD, head, FOREVER)
    // Delete the unsharded log now that it's migrated. Otherwise, if the shards were lost later, it would be migrated
    // again and mistaken for the complete history.
    if (unsharded) await cache.delete(UNSHARDED_LOG)
    return isAdded ? head : ((await cache.get<Head>(HEAD)) ?? { createdAt: now() })
  }

  async #replaceLost(key: string, revalidations: readonly Revalidation[] = []): Promise<Shard> {
    const shard = appended(shardAfterLoss(), revalidations)
    if (await withFailover(this.#cache).add(key, shard, FOREVER)) return shard
    return (await this.#cache.get<Shard>(key)) ?? shardAfterLoss()
  }

  /**
   * Recreates all missing shards of the log. Recreating a shard expires everything rendered earlier, so discovering
   * them one at a time could waste a render for each. Reading the other shards also marks them as recently used, which
   * protects them from eviction. Never rejects.
   */
  async #restoreAll(): Promise<void> {
    if (this.#isRestoring) return
    this.#isRestoring = true
    const found = await this.#cache.getMany<Shard>(SHARD_KEYS).catch(() => [])
    await Promise.allSettled([...found].map(([key, shard]) => shard ?? this.#replaceLost(key)))
    this.#isRestoring = false
  }

  async #write(key: string, revalidations: readonly Revalidation[]): Promise<void> {
    try {
      await this.#cache.transaction(
        async (txn) => {
          const before = (await txn.get(key)) as Shard | undefined
          // Skip the write if another server has already logged revalidations of these tags that are at least as
          // strict.
          if (before && revalidations.every((revalidation) => covers(before, revalidation))) return txn.rollback()
          await txn.set(key, appended(before ?? shardAfterLoss(), revalidations), FOREVER)
        },
        { retries: MAX_RETRIES },
      )
    } catch (error) {
      if (!isRefusal(error)) throw error
      // Fall back to deleting the shard, which needs neither a quorum nor free memory. Readers of a missing shard
      // assume that all of its tags were just revalidated, so the only cost is extra misses.
      await this.#cache.delete(key)
      await this.#replaceLost(key, revalidations).catch(() => undefined)
    }
  }
}

/**
 * Returns whether a transaction failed even though the cache is reachable, because of conflicts, a missed quorum, a
 * replica that's catching up, or a full server.
 */
function isRefusal(error: unknown): boolean {
  if (error instanceof CacheQuorumError || error instanceof CacheTransactionError) return true
  return error instanceof CacheConnectionError && (error.code === 'OOM' || error.code === 'CATCHING_UP')
}

function shardKeyOf(tagHash: number): string {
  return SHARD_KEYS[tagHash % SHARD_KEYS.length]!
}

function byShard(revalidations: readonly Revalidation[]): Map<string, Revalidation[]> {
  const groups = new Map<string, Revalidation[]>()
  for (const revalidation of revalidations) {
    const key = shardKeyOf(revalidation[0])
    if (!groups.has(key)) groups.set(key, [])
    groups.get(key)!.push(revalidation)
  }
  return groups
}

function shardAfterLoss(): Shard {
  return { forgotten: expiryAt(now()), rows: [] }
}

/** Returns whether the shard's row for the tag is at least as strict as this revalidation. */
function covers({ rows }: Shard, [tagHash, { expiredAt, staleAt, staleUntil }]: Revalidation): boolean {
  const row = rows.find(([hash]) => hash === tagHash)
  if (row === undefined) return false
  const known = historyOfRow(row)
  if (known.expiredAt >= Math.max(expiredAt, staleAt)) return true
  return known.expiredAt >= expiredAt && known.staleAt >= staleAt && known.staleUntil <= staleUntil
}

function appended({ forgotten, rows }: Shard, revalidations: readonly Revalidation[]): Shard {
  const time = now()
  const byHash = new Map(rows.map((row) => [row[0], row]))
  for (const [hash, history] of revalidations) {
    const before = byHash.get(hash)
    const { expiredAt, staleAt, staleUntil } = merge([before ? historyOfRow(before) : NO_HISTORY, history], time)
    // Delete the row first, so that setting it moves it to the end of the map.
    byHash.delete(hash)
    byHash.set(hash, [hash, expiredAt, staleAt, staleUntil])
  }
  const all = [...byHash.values()]
  const dropped = all.slice(0, -MAX_ROWS).map(historyOfRow)
  return { forgotten: merge([forgotten, ...dropped], time), rows: all.slice(-MAX_ROWS) }
}

function historyOfRow([, expiredAt, staleAt, staleUntil]: Row): History {
  return { expiredAt, staleAt, staleUntil }
}
