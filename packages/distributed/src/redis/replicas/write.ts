/**
 * One write: a record goes to the replicas of its key, each of which stores it only if it has no newer one. So it can be sent again
 * after any failure. An invalidation goes to all servers in the same way.
 *
 * - There is a newer record, or a marker with a newer invalidation: clocks differ, or another client writes at the same time. The
 *   record gets a version past that one and is sent again, unless the write is conditional.
 * - A loaded value is refused by one replica: others that lack the reason, such as one that restarted empty, have stored it. The value
 *   is removed there.
 * - A replica is down or slow: another server takes its place (`'sloppy'`), and this client queues the write as missed.
 */

import type { CacheError } from '@mtaio/exceptions'
import { markRefused } from '../../store/outcome.js'
import { isTombstone } from '../format/envelope.js'
import type { KeySpace } from '../format/keys.js'
import {
  areSiblings,
  compareVersions,
  type Derivation,
  isDerivedFrom,
  NO_VERSION,
  newest,
  predecessorOf,
  successorOf,
  type Version,
} from '../format/version.js'
import type { Call } from '../server/call.js'
import type { Write, WriteOutcome } from '../server/format.js'
import { preferUp, type Replica, type WriteHandler } from '../server/replica.js'
import { lacksRoom } from '../transport/errors.js'
import { tooFew } from './failures.js'
import { compareCopies } from './read.js'
import { deletionOf, gapOf, removalOf } from './removal.js'
import type { ReplicaSet } from './replica-set.js'
import { pauseBeforeRetry } from './retry.js'

export interface WriteRequest {
  /**
   * - `'set'` replaces whatever is older, and takes a newer version if it has to.
   * - `'change'` has an expected version, and fails on any conflict.
   * - `'fill'` is the same for a loaded value, which is taken back where it was stored if one replica refuses it.
   * - `'copy'` spreads a record that one replica has stored. A newer record or invalidation counts as stored.
   * - `'invalidation'` goes past the newest record that each server has stamped.
   */
  readonly kind: 'set' | 'change' | 'fill' | 'copy' | 'invalidation'
  readonly space: KeySpace
  /** Decides on which servers it is, unless it is for all. */
  readonly name: string
  readonly isForAllServers?: boolean | undefined
  /** That of the first attempt. */
  readonly version: Version
  /** Called for each attempt, in the format of that moment. */
  make(version: Version): Write

  /** For a fill: there was no value before, so that others which follow the same version were loaded, too. */
  readonly isNew?: boolean | undefined
  /** For a fill: how its next version follows from that of an earlier invalidation. @defaultValue `'fill'` */
  readonly derivation?: Derivation | undefined
  /**
   * The first replica decides, and the others get the record only after that. Conditional writes that go to all replicas at once can
   * arrive in different orders, and are then all refused. This costs a round trip if there are several replicas.
   */
  readonly isOrdered?: boolean | undefined
  /** For all servers: keeps it for a server that has missed it. */
  readonly queue?: ((replica: Replica, version: Version) => void) | undefined
}

export interface WriteResult {
  /** `'changed'`: the key holds a newer record than expected. `'invalidated'`: one of its markers refuses it. */
  readonly kind: 'stored' | 'changed' | 'invalidated'
  /** That of the last attempt. */
  readonly version: Version
  /** A replica had no record to patch. */
  readonly isPartial: boolean
  /** An invalidation has hit records that never expire. */
  readonly isImmortal: boolean
}

/** After so many attempts, the newer record counts as a later write. */
const MAX_VERSIONS = 5
const NO_ERRORS: ReadonlyMap<string, CacheError> = new Map()

export function writeRecord(replicas: ReplicaSet, request: WriteRequest, call: Call): Promise<WriteResult> {
  return new Promise((resolve, reject) =>
    new QuorumWrite(replicas, request, call, resolve, reject, request.version).start(),
  )
}

/** A record of one version on its way to all its replicas. */
class QuorumWrite implements WriteHandler {
  readonly write: Write
  readonly deadline: number
  readonly #needed: number
  readonly #owners: readonly Replica[]
  /** The servers to send it to, in this order. */
  readonly #targets: readonly Replica[]
  #next = 0
  #pending: Replica[] = []
  readonly #stored: Replica[] = []
  #errors = NO_ERRORS
  #rounds = 0
  #attempt = 1
  /** For an invalidation: the servers whose newest record an earlier attempt has learned of. */
  #passed: readonly Replica[] | undefined
  #isPartial = false
  #isImmortal = false
  /** Whether a replica that has failed may have stored the record, or may still get it. */
  #mayHaveRun = false
  /** `'settled'`: the caller has its answer, and the write is queued for replicas that fail later. `'replaced'`: the write was refused or is sent anew. */
  #state: 'open' | 'settled' | 'replaced' = 'open'
  /** Whether a loaded value is sent again with another version. */
  #hasSuccessor = false

  constructor(
    private readonly replicas: ReplicaSet,
    private readonly request: WriteRequest,
    private readonly call: Call,
    private readonly resolve: (result: WriteResult) => void,
    private readonly reject: (error: unknown) => void,
    private readonly version: Version,
  ) {
    this.write = request.make(version)
    this.deadline = call.deadline

    const { all } = replicas
    const { read, write, isStrict } = call.quorums
    const route = request.isForAllServers ? undefined : replicas.routing.routeOf(request.name)
    this.#owners = route?.owners ?? all
    this.#targets = preferUp(route === undefined || isStrict ? this.#owners : route.all)
    // An invalidation must meet every read, and every write whose version it has to pass.
    this.#needed = route === undefined ? all.length - Math.min(read, write) + 1 : write
  }

  start(): void {
    this.#next = 0
    this.#sendUpTo(this.request.isOrdered && this.#stored.length === 0 ? 1 : this.#owners.length)
    // In a later round, all that are missing may be down.
    if (this.#pending.length === 0) this.#checkExhausted()
  }

  onOutcome(replica: Replica, outcome: WriteOutcome): void {
    this.#pending.splice(this.#pending.indexOf(replica), 1)
    if (outcome.kind === 'done') this.#isImmortal ||= outcome.isImmortal === true
    else if (outcome.kind === 'missing') this.#missed()
    else if (!this.#countsAsStored(replica, outcome)) return this.#refused(replica, outcome)
    if (this.#state === 'replaced') return this.#takeBack(replica)
    if (!this.#stored.includes(replica)) this.#stored.push(replica)
    if (this.#state !== 'open') return
    if (this.request.isOrdered && this.#stored.length === 1) this.#sendUpTo(this.#owners.length)
    if (this.#stored.length >= this.#needed) this.#settle()
    else this.#checkExhausted()
  }

  onWriteError(replica: Replica, error: CacheError, mayHaveRun: boolean): void {
    this.#pending.splice(this.#pending.indexOf(replica), 1)
    this.#mayHaveRun ||= mayHaveRun
    // The replica may have stored the record all the same.
    if (this.#state === 'replaced') return this.#takeBack(replica)
    if (this.#state === 'settled') return this.#queueFor(replica, error)
    this.#errors = new Map(this.#errors).set(replica.id, error)
    this.#sendNext()
    this.#checkExhausted()
  }

  onSlow(): void {
    if (this.#state !== 'open') return
    this.#sendNext()
    this.#checkExhausted()
  }

  /** Sends the record until so many replicas have it or are about to. */
  #sendUpTo(count: number): void {
    const needed = this.call.quorums.isStrict ? this.#needed : 1
    for (let i = this.#stored.length + this.#pending.length; i < count; i++) {
      // For a replica that is down the write is queued instead, unless the quorum needs that replica.
      if (i >= needed && this.#targets[this.#next]?.isUp === false) break
      this.#sendNext()
    }
  }

  #missed(): void {
    this.#isPartial = true
    if (this.#state === 'settled') compareInBackground(this.replicas, this.request.space, this.request.name)
  }

  #countsAsStored(replica: Replica, outcome: WriteOutcome): boolean {
    const { kind, isNew, isOrdered } = this.request
    if (outcome.kind === 'format-changed') return false
    if (kind === 'copy') return true
    if (outcome.kind === 'newer') {
      // What the first replica has accepted after this record has overtaken it on the way to this one.
      if (isOrdered && this.#stored.length > 0 && isDerivedFrom(outcome.version, this.version)) return true
      // Another client has loaded the value at the same time, and the newer one stays.
      if (kind === 'fill') return isNew === true && areSiblings(outcome.version, this.version)
      // What the server has stamped since its first answer was written during this call.
      return kind === 'invalidation' && this.#passed?.includes(replica) === true
    }
    // A concurrent call of this client has invalidated the record, which has replaced the older one all the same.
    return kind === 'set' && outcome.kind === 'older' && outcome.writer === this.replicas.time.writer
  }

  #refused(replica: Replica, outcome: WriteOutcome): void {
    const { replicas, request } = this
    if (outcome.kind === 'newer' || outcome.kind === 'older') replicas.time.observe(outcome.version)
    if (this.#state === 'settled' && outcome.kind === 'format-changed') return this.#queueFor(replica)
    if (this.#state !== 'open') return
    this.#state = 'replaced'
    const isLast = this.#attempt >= MAX_VERSIONS + (request.kind === 'invalidation' ? replicas.all.length : 0)
    if (request.kind === 'set' || request.kind === 'invalidation') {
      const passed = outcome.kind === 'newer' ? [...(this.#passed ?? []), replica] : this.#passed
      return isLast ? this.#end('stored') : this.#again(replicas.time.nextVersion(), passed)
    }
    if (outcome.kind === 'format-changed' && request.kind === 'copy') return this.#end('stored')
    // The invalidation happened before our read, so the loaded value is valid. Retry with a newer version.
    this.#hasSuccessor = request.kind === 'fill' && outcome.kind === 'older' && !isLast
    // Any target may have stored the value in an earlier round.
    const asked = request.isOrdered && this.#rounds === 0 ? this.#targets.slice(0, this.#next) : this.#targets
    for (const each of asked) {
      if (each !== replica && !this.#pending.includes(each)) this.#takeBack(each)
    }
    if (outcome.kind === 'older' && this.#hasSuccessor)
      this.#again(successorOf(outcome.version, replicas.deps.random(), request.derivation ?? 'fill'))
    else this.#end(outcome.kind === 'newer' ? 'changed' : 'invalidated')
  }

  #again(version: Version, passed = this.#passed): void {
    try {
      const next = new QuorumWrite(this.replicas, this.request, this.call, this.resolve, this.reject, version)
      next.#attempt = this.#attempt + 1
      next.#passed = passed
      next.#isImmortal = this.#isImmortal
      next.start()
    } catch (error) {
      // The other format cannot hold it.
      this.reject(error)
    }
  }

  #end(kind: WriteResult['kind']): void {
    this.resolve({ kind, version: this.version, isPartial: this.#isPartial, isImmortal: this.#isImmortal })
  }

  /** Removes a loaded value that must not be there. */
  #takeBack(replica: Replica): void {
    const { replicas, request, version } = this
    if (request.kind !== 'fill') return
    const { key } = this.write
    // Any other record stays.
    void replica.storeOrQueue(() => removalOf(replicas, key, version, NO_VERSION))
    // A deletion that is newer than before would refuse the next version, too.
    if (this.#hasSuccessor) return
    // The tombstone that the value has replaced comes back, because older values may still be on their way. Its version is newer, so that
    // read repairs under way do not bring the loaded value again.
    const expected = request.isNew ? this.write.expected! : NO_VERSION
    void replica.store(() => deletionOf(replicas, key, successorOf(expected, 0), expected))
  }

  #sendNext(): void {
    while (this.#next < this.#targets.length) {
      const replica = this.#targets[this.#next++]!
      if (this.#stored.includes(replica)) continue
      this.#pending.push(replica)
      replica.write(this)
      return
    }
  }

  #checkExhausted(): void {
    const { replicas, call, reject } = this
    const isEnough = this.#stored.length > 0 && !call.quorums.isStrict
    if (this.#pending.length > 0) {
      // Servers that are down are not waited for.
      if (isEnough && this.#pending.every(({ isUp }) => !isUp)) this.#settle()
      return
    }
    const pause = pauseBeforeRetry(replicas, this.#errors, call, this.#rounds++, isEnough)
    if (pause !== undefined) {
      this.#errors = NO_ERRORS
      return void pause.then(() => this.start())
    }
    if (isEnough) return this.#settle()
    this.#state = 'settled'
    const { length } = this.#stored
    // Some replica has the record of a `'copy'` already, and may have that of an earlier attempt.
    const isRefused = length === 0 && !this.#mayHaveRun && this.#attempt === 1 && this.request.kind !== 'copy'
    if (!isRefused && !isTombstone(this.write.envelope) && this.request.kind === 'set') {
      replicas.newestFailedWrite = newest(replicas.newestFailedWrite, this.version)
    }
    if (length > 0) for (const owner of this.#owners) this.#queueFor(owner)
    const text = `${length} of ${this.#needed} nodes have stored a write; it may take effect on all of them later`
    const error = tooFew(replicas, text, this.#needed, length, this.#errors)
    reject(isRefused ? markRefused(error) : error)
  }

  #settle(): void {
    this.#state = 'settled'
    if (this.#stored.length < this.#owners.length || this.#targets.length > this.#owners.length) {
      // If the write is still under way, its failure is noticed later. But an owner that a fallback stands in for may be read before then.
      const isComplete = this.#stored.every((replica) => this.#owners.includes(replica))
      for (const owner of this.#owners) {
        if (!isComplete || !owner.isUp || !this.#pending.includes(owner)) this.#queueFor(owner)
      }
    }
    this.#end('stored')
  }

  /** Tells an owner of the key that it has missed this write. */
  #queueFor(replica: Replica, error = this.#errors.get(replica.id)): void {
    if (!this.#owners.includes(replica) || this.#stored.includes(replica)) return
    const { replicas, request, version } = this
    if (request.isForAllServers) return request.queue?.(replica, version)
    const { key, envelope, expected } = this.write
    const fallbacks = this.#targets.filter((each) => !this.#owners.includes(each))
    const news = isTombstone(envelope) && !expected ? 'deletion' : newsAfter(error)
    queueMissed(replicas, replica, { space: request.space, name: request.name, key }, version, fallbacks, news)
  }
}

/** How a replica learns of a write that it has missed: by a tombstone, by a gap, or by losing its older record. */
type News = 'deletion' | 'gap' | 'removal'

/** Returns the news of a value that a replica has not stored. A full server would grow by a gap for each value that it refuses. */
export function newsAfter(error: CacheError | undefined): News {
  return error !== undefined && lacksRoom(error) ? 'removal' : 'gap'
}

/**
 * Keeps the news of a write for a replica. When the news has arrived the copies are compared, which brings the value. In a function of its
 * own, the queued closure keeps no value in memory.
 *
 * @param fallbacks - the servers that may have stood in for the replica
 */
export function queueMissed(
  replicas: ReplicaSet,
  replica: Replica,
  { space, name, key }: { readonly space: KeySpace; readonly name: string; readonly key: string },
  version: Version,
  fallbacks: readonly Replica[],
  news: News,
): void {
  const onArrived = (): void => {
    if (!replica.hasCopies) return
    void compareCopies(replicas, space, name).then(
      ({ version: found, copies }) => {
        // A copy that stays on a fallback would be found there when the replicas have evicted newer ones.
        const isOnOwner = ({ server, record }: (typeof copies)[number]): boolean =>
          !fallbacks.includes(server as Replica) && record !== undefined && compareVersions(record, version, 2) >= 0
        if (compareVersions(found, version) < 0 || !copies.some(isOnOwner)) return
        for (const each of fallbacks) void each.storeOrQueue(() => removalOf(replicas, key, version))
      },
      () => undefined,
    )
  }
  const make = (): Write => {
    if (news === 'deletion') return deletionOf(replicas, key, version)
    return (news === 'gap' ? gapOf : removalOf)(replicas, key, predecessorOf(version))
  }
  replica.queue(make, onArrived)
}

export function compareInBackground(replicas: ReplicaSet, space: KeySpace, name: string): void {
  compareCopies(replicas, space, name).catch(() => undefined)
}
