/**
 * Keeps the calls of one client in their order, even if they are not awaited. The rule:
 *
 *   A call reaches the store only after the store has answered the earlier changes that concern the same entries.
 *
 * A change of a key concerns that key, `clear` and `deleteByPrefix` concern the keys that they name, and a tag invalidation concerns
 * the entries that have the tag or are about to get it. All other calls run at once, so a store may send, retry and reorder
 * whatever it is given. Invalidations do not wait for each other, because their order makes no difference. A read that has
 * to wait keeps its place, but nothing waits for a read that begins at once, so such a read may show a later change.
 *
 * A wait costs a round trip, so three things keep queues short. Calls of one kind that wait for the same key share a turn
 * (`../rounds.ts`, `Sharing`). A write that a later invalidation makes void stops waiting (`ChangeTurn.hurry`). And nothing waits for
 * the end of a long `deleteByPrefix` (`prefix-walk.ts`). A call whose turn does not come by its deadline fails as in an outage.
 */
import { KeyMap, withTimeout } from '@mtaio/core/engine'
import { CacheTimeoutError } from '@mtaio/exceptions'
import type {
  CacheStore,
  Invalidation,
  InvalidationProgress,
  Lookup,
  ReadOptions,
  StoreCall,
  StoreNamespace,
} from '../../store/cache-store.js'
import { markRefused } from '../../store/outcome.js'
import { PrefixWalk } from './prefix-walk.js'
import { type ReadAfterInvalidations, TagInvalidations } from './tag-invalidations.js'
import { Lanes, Turn } from './turn.js'

/** The namespace that a call is made in. */
export interface Scope {
  /** What the namespace's keys start with among all keys of the client: its names joined by `/`, then `:`. */
  readonly keyPrefix: string
  readonly store: StoreNamespace
}

/**
 * A use of a key that needs no order among its own kind, so that such calls run side by side in one turn. `'read'` changes nothing.
 * `'compare-and-set'` replaces what was read before the turn, so the store lets one such call succeed and refuses the others.
 */
export type Sharing = 'read' | 'compare-and-set'

/** What the order has to know of a change besides its keys. */
export interface Footprint {
  /** The tags of the entries that the change stores or has read. */
  readonly tags?: readonly string[] | undefined
  /** True if the effect or the result depends on the stored entry, whose tags are not known. */
  readonly usesEntry?: boolean | undefined
  /** For a commit: the keys that it has read. */
  readonly sharedKeys?: ReadonlyMap<string, Sharing> | undefined
}

/** Cleans up after a change that has failed or never began. It runs before the next call for the same entries. */
export type GiveUp = (error: unknown) => Promise<unknown>

/** What happens in a turn. */
interface Work<R> {
  begin(): Promise<R>
  /** Is called instead of `begin` if the store is not ready or the turn comes too late. */
  readonly giveUp: GiveUp | undefined
  /** Is called if `begin` fails. */
  readonly onFailure: GiveUp | undefined
  end(): void
}

export interface OrderDependencies {
  readonly store: Pick<CacheStore, 'clock' | 'ready'>
  /** Counts work as under way, so that `close` waits for it. */
  track(work: Promise<unknown>): unknown
}

/**
 * A key is busy once this many turns have followed each other without a break. Reads and tag invalidations no longer keep calls
 * from joining a turn of such a key: otherwise its queue could grow faster than the store answers.
 */
const BUSY_DEPTH = 8
/** A tag invalidation waits this fraction of its timeout for changes that only may concern it. They may be stuck on another server. */
const UNCERTAIN_WAIT_FRACTION = 1 / 4
export const HEAD: ReadOptions = { withValue: false, purpose: 'look' }
const NONE: readonly never[] = []

/** The turn of a change of one or several keys. */
export class ChangeTurn extends Turn {
  readonly fullKeys: readonly string[]
  /** How many turns of its keys came before this one without a break. */
  depth = 0
  /** What the turn waits for; `undefined` if it can begin at once. Never rejects. */
  wait: Promise<unknown> | undefined
  /** The invalidations among that. */
  invalidations: readonly Promise<unknown>[] = NONE
  /** Set if the turn depends on stored entries that earlier tag invalidations may concern. */
  readAfterTags: ReadAfterInvalidations | undefined
  /** Set for writes with the same tags: ends their wait for invalidations. If a later deletion removes the value, their order does not matter. */
  hurry: (() => void) | undefined
  /** True once `hurry` has been called. The turn then waits only for the previous turn of its key. */
  isVoid = false
  /** True if those invalidations are all `expireByTag`. A later one then makes the value stale, whatever their order. */
  followsOnlyExpirations = false
  /** Set if the turn does nothing itself, and only keeps the place of these calls. */
  shared: { readonly by: Sharing; readonly calls: Promise<unknown>[] } | undefined

  constructor(
    readonly scope: Scope,
    readonly keys: readonly string[],
    /** Those of its first change. */
    readonly tags: readonly string[],
  ) {
    super()
    this.fullKeys = keys.map((key) => scope.keyPrefix + key)
  }
}

export class KeyOrder {
  /** The latest open change of each key. All names here start with the `keyPrefix` of their namespace. */
  readonly #changes = new KeyMap<ChangeTurn>()
  readonly #changesByTag = new Lanes<ChangeTurn>()
  /** By namespace: the changes that depend on entries with unknown tags. */
  readonly #entryUsers = new Lanes<ChangeTurn>()
  readonly #deletionsByTag = new Lanes()
  readonly #expirationsByTag = new Lanes()
  /** `clear` and `deleteByPrefix`, by what the keys that they delete start with. */
  readonly #invalidationsByPrefix = new Lanes()
  readonly #tagInvalidations = new Map<string, TagInvalidations>()
  readonly #walks = new Set<PrefixWalk>()

  constructor(private readonly dependencies: OrderDependencies) {}

  // Reading.

  /** Reads a key after the earlier changes that concern it. */
  read(scope: Scope, key: string, options: ReadOptions, call: StoreCall): Promise<Lookup> {
    const wait = this.#beforeRead(scope, key)
    const admitted = this.#admit(wait, call)
    const readAfterTags = this.#tagInvalidationsIn(scope)
    // The common case makes no promise of its own.
    if (admitted === undefined && readAfterTags === undefined) return scope.store.read(key, options, call)
    const read = (): Promise<Lookup> => scope.store.read(key, options, call)
    const run = (): Promise<Lookup> => readAfterTags?.(read, (end) => this.#limit(end, call), options.tags) ?? read()
    const found = admitted?.then(run) ?? run()
    if (wait !== undefined) this.#keepPlace(scope, key, found)
    // `close` waits for the earlier changes, and would otherwise end the store just when this read's turn has come.
    if (wait !== undefined || readAfterTags !== undefined) this.dependencies.track(found.catch(noop))
    return found
  }

  /** Resolves when the store is ready, and the earlier changes of the keys with a prefix have ended. */
  async beforeListing(scope: Scope, prefix: string, call: StoreCall): Promise<void> {
    const changes = this.#changesWith([scope.keyPrefix + prefix])
    await this.#admit(allOf(changes.map((turn) => turn.follow())), call)
  }

  /** Resolves when the store is ready, and the earlier changes that may concern the key have ended. */
  async beforeReport(scope: Scope, key: string, call: StoreCall): Promise<void> {
    if (this.#tagInvalidationsIn(scope) !== undefined) await this.read(scope, key, HEAD, call)
    else await this.#admit(this.#beforeRead(scope, key), call)
  }

  #beforeRead(scope: Scope, key: string): Promise<unknown> | undefined {
    if (this.#changes.size === 0 && this.#invalidationsByPrefix.isEmpty && this.#walks.size === 0) return undefined
    const keys = [key]
    const latest = this.#changes.get(scope.keyPrefix + key)
    const change = latest?.shared?.by === 'read' ? latest.wait : latest?.ended
    const invalidations = this.#invalidationsOf(scope, keys, NONE)
    return this.#thenWalks(scope, keys, allOf(change === undefined ? invalidations : [change, ...invalidations]))
  }

  /** Lets later changes wait for a read that itself waits for a change of its key. Reads in a row share one turn. */
  #keepPlace(scope: Scope, key: string, read: Promise<unknown>): void {
    const latest = this.#changes.get(scope.keyPrefix + key)
    if (latest === undefined || latest.depth >= BUSY_DEPTH) return
    if (latest.shared?.by !== 'read' || !latest.isSealed) this.#share(scope, key, 'read', read, { usesEntry: true })
  }

  /** Adds a call to the key's latest turn if calls of its kind still gather there, or else to a new turn. Returns that turn. */
  #share(scope: Scope, key: string, by: Sharing, call: Promise<unknown>, footprint: Footprint): ChangeTurn {
    const latest = this.#changes.get(scope.keyPrefix + key)
    if (latest?.shared !== undefined && !latest.isSealed) {
      // Commits that read a busy key and commits that change it would take turns one by one. The store decides between them, too.
      const takesAll = latest.shared.by === 'compare-and-set' && latest.depth >= BUSY_DEPTH
      if (latest.shared.by === by || takesAll) {
        latest.shared.calls.push(call)
        return latest
      }
    }
    const turn = this.reserve(scope, [key], footprint)
    const calls = [call]
    turn.shared = { by, calls }
    void Promise.resolve(turn.wait).then(async () => {
      turn.isSealed = true
      await Promise.allSettled(calls)
      this.#end(turn)
    })
    return turn
  }

  // Changing keys.

  /** Gives a change its place in the order. `run` has to follow, at once or later. @param keys - each key once */
  reserve(scope: Scope, keys: readonly string[], footprint: Footprint): ChangeTurn {
    const turn = new ChangeTurn(scope, keys, footprint.tags ?? NONE)
    let earlier: Set<Promise<unknown>> | undefined
    for (const [index, fullKey] of turn.fullKeys.entries()) {
      const sharing = footprint.sharedKeys?.get(keys[index]!)
      if (sharing !== undefined) {
        const { wait } = this.#share(scope, keys[index]!, sharing, turn.ended, {})
        if (wait !== undefined) earlier = (earlier ?? new Set()).add(wait)
        continue
      }
      const previous = this.#changes.get(fullKey)
      this.#changes.set(fullKey, turn)
      if (previous === undefined) continue
      earlier = (earlier ?? new Set()).add(previous.follow())
      turn.depth = Math.max(turn.depth, previous.depth + 1)
    }
    turn.invalidations = this.#invalidationsOf(scope, keys, turn.tags)
    let invalidated = allOf(turn.invalidations)
    if (invalidated !== undefined && keys.length === 1 && !footprint.usesEntry && !footprint.sharedKeys?.size) {
      invalidated = Promise.race([invalidated, new Promise<void>((resolve) => (turn.hurry = resolve))])
      turn.followsOnlyExpirations = this.#deletionsOf(scope, keys, turn.tags).length === 0
    }
    if (invalidated !== undefined) earlier = (earlier ?? new Set()).add(invalidated)
    turn.wait = this.#thenWalks(scope, keys, earlier && allOf([...earlier]))
    this.#enter(turn, footprint)
    return turn
  }

  /** Lets another change of the same key share a turn that has not begun. Returns `false` if that would break the order. */
  join(turn: ChangeTurn, footprint: Footprint): boolean {
    if (turn.isSealed) return false
    const { tags = NONE, usesEntry } = footprint
    const invalidations = this.#invalidationsOf(turn.scope, turn.keys, tags)
    if (!invalidations.every((each) => turn.invalidations.includes(each))) return false
    const hasSameTags = tags.length === turn.tags.length && tags.every((tag, index) => tag === turn.tags[index])
    if (usesEntry || !hasSameTags) turn.hurry = undefined
    this.#enter(turn, footprint)
    return true
  }

  /** Calls `change` when its turn has come, and ends the turn with it. @param giveUp - for every failure */
  run<R>(turn: ChangeTurn, call: StoreCall, change: () => Promise<R>, giveUp?: GiveUp): Promise<R> {
    const begin = (): Promise<R> =>
      turn.readAfterTags === undefined ? change() : this.#awaitTags(turn, turn.readAfterTags, call).then(change)
    const end = (): void => this.#end(turn)
    return this.#runAfter(turn, turn.wait, call, { begin, giveUp, onFailure: giveUp, end })
  }

  #end(turn: ChangeTurn): void {
    for (const fullKey of turn.fullKeys) if (this.#changes.get(fullKey) === turn) this.#changes.delete(fullKey)
    turn.end()
  }

  /** Makes the turn known to later tag invalidations, and earlier ones known to the turn. */
  #enter(turn: ChangeTurn, { tags = NONE, usesEntry }: Footprint): void {
    const { keyPrefix } = turn.scope
    for (const tag of tags) this.#changesByTag.add(keyPrefix + tag, turn)
    if (!usesEntry) return
    turn.readAfterTags = this.#tagInvalidationsIn(turn.scope)
    if (turn.depth < BUSY_DEPTH) this.#entryUsers.add(keyPrefix, turn)
  }

  /** Waits for the earlier invalidations of tags that the stored entries have. If a read fails, the change meets the same failure. */
  #awaitTags({ scope, keys }: ChangeTurn, readAfterTags: ReadAfterInvalidations, call: StoreCall): Promise<unknown> {
    const wait = (ended: Promise<void>): Promise<unknown> => this.#limit(ended, call)
    return Promise.allSettled(keys.map((key) => readAfterTags(() => scope.store.read(key, HEAD, call), wait)))
  }

  // Invalidating.

  /** Passes an invalidation to the store when its turn has come. @param giveUp - only if the store was never called */
  invalidate(scope: Scope, invalidation: Invalidation, call: StoreCall, giveUp: GiveUp): Promise<void> {
    const turn = new Turn()
    const wait =
      'tags' in invalidation
        ? this.#reserveTags(scope, invalidation.tags, invalidation.kind === 'delete-tags', turn, call)
        : this.#reservePrefixes(prefixesOf(scope, invalidation), turn)
    let walk: PrefixWalk | undefined
    const progress: InvalidationProgress = {
      tookEffect: () => turn.end(),
      beginWalk: () => {
        if (invalidation.kind !== 'prefix') return (_key, remove) => remove()
        walk ??= new PrefixWalk(scope.keyPrefix + invalidation.prefix, async (key) => {
          const deadline = this.dependencies.store.clock.now() + call.timeout
          if (await scope.store.remove(key, { ...call, deadline })) invalidation.onDeleted(key)
        })
        this.#walks.add(walk)
        turn.end()
        return walk.visit
      },
    }
    const end = (): void => {
      if (walk !== undefined) this.#walks.delete(walk)
      turn.end()
    }
    const begin = (): Promise<void> =>
      scope.store.invalidate(invalidation, call, progress).finally(() => walk?.finish())
    return this.#runAfter(turn, wait, call, { begin, giveUp, onFailure: undefined, end })
  }

  #reservePrefixes(prefixes: readonly string[], turn: Turn): Promise<unknown> | undefined {
    for (const prefix of prefixes) this.#invalidationsByPrefix.add(prefix, turn)
    const changes = this.#changesWith(prefixes)
    for (const change of changes) hurryVoidWrite(change)
    return allOf(changes.map((change) => change.follow()))
  }

  #reserveTags(
    { keyPrefix }: Scope,
    tags: readonly string[],
    isDeletion: boolean,
    turn: Turn,
    call: StoreCall,
  ): Promise<unknown> | undefined {
    const open =
      this.#tagInvalidations.get(keyPrefix) ?? new TagInvalidations(() => this.#tagInvalidations.delete(keyPrefix))
    this.#tagInvalidations.set(keyPrefix, open)
    open.add(tags, turn)
    const lanes = isDeletion ? this.#deletionsByTag : this.#expirationsByTag
    const waits = tags.flatMap((tag) => {
      lanes.add(keyPrefix + tag, turn)
      return this.#changesByTag.follow(keyPrefix + tag, isDeletion ? hurryVoidWrite : hurryStaleWrite) ?? NONE
    })
    const uncertain = this.#entryUsers.follow(keyPrefix)
    if (uncertain !== undefined) {
      const { clock } = this.dependencies.store
      waits.push(withTimeout(clock, uncertain, call.timeout * UNCERTAIN_WAIT_FRACTION, noop).catch(noop))
    }
    return allOf(waits)
  }

  // Waiting.

  /** Returns the open changes of all keys that start with one of the prefixes. O(open changes). */
  #changesWith(prefixes: readonly string[]): ChangeTurn[] {
    const isNamed = (key: string): boolean => prefixes.some((prefix) => key.startsWith(prefix))
    return [...new Set(this.#changes.values())].filter((turn) =>
      turn.fullKeys.some((key) => isNamed(key) && this.#changes.get(key) === turn),
    )
  }

  /** Returns the ends of the open invalidations that name one of the keys or tags. */
  #invalidationsOf(scope: Scope, keys: readonly string[], tags: readonly string[]): readonly Promise<unknown>[] {
    const deletions = this.#deletionsOf(scope, keys, tags)
    if (this.#expirationsByTag.isEmpty) return deletions
    return [...deletions, ...tags.flatMap((tag) => this.#expirationsByTag.follow(scope.keyPrefix + tag) ?? NONE)]
  }

  /** The same without `expireByTag`. */
  #deletionsOf({ keyPrefix }: Scope, keys: readonly string[], tags: readonly string[]): readonly Promise<unknown>[] {
    const [byPrefix, byTag] = [this.#invalidationsByPrefix, this.#deletionsByTag]
    if (byPrefix.isEmpty && byTag.isEmpty) return NONE
    const prefixes = [...byPrefix.names()].filter((prefix) => keys.some((key) => (keyPrefix + key).startsWith(prefix)))
    return [
      ...prefixes.flatMap((prefix) => byPrefix.follow(prefix) ?? NONE),
      ...tags.flatMap((tag) => byTag.follow(keyPrefix + tag) ?? NONE),
    ]
  }

  #tagInvalidationsIn({ keyPrefix }: Scope): ReadAfterInvalidations | undefined {
    return this.#tagInvalidations.size === 0 ? undefined : this.#tagInvalidations.get(keyPrefix)?.snapshot()
  }

  /** Extends a wait by the deletion of the keys, if a walk that would delete them is under way by then. */
  #thenWalks(scope: Scope, keys: readonly string[], wait: Promise<unknown> | undefined): Promise<unknown> | undefined {
    if (wait === undefined && this.#walks.size === 0) return undefined
    const deleteKeys = (): Promise<unknown> | undefined =>
      allOf(
        [...this.#walks].flatMap((walk) =>
          keys.filter((key) => (scope.keyPrefix + key).startsWith(walk.fullPrefix)).map((key) => walk.deleteNow(key)),
        ),
      )
    return wait === undefined ? deleteKeys() : wait.then(deleteKeys)
  }

  #runAfter<R>(turn: Turn, wait: Promise<unknown> | undefined, call: StoreCall, work: Work<R>): Promise<R> {
    const { begin, giveUp, onFailure, end } = work
    const run = (): Promise<R> => {
      turn.isSealed = true
      return attempt(begin).then(
        (result) => {
          end()
          return result
        },
        async (error: unknown) => {
          await Promise.resolve(error).then(onFailure).then(end, end)
          throw error
        },
      )
    }
    const admitted = this.#admit(wait, call)
    if (admitted === undefined) return run()
    return admitted.then(run, async (error: unknown) => {
      turn.isSealed = true
      // The caller has waited long enough, but `giveUp` and later calls must still come after the earlier ones.
      const givenUp = Promise.resolve(wait)
        .then(() => giveUp?.(error))
        .then(end, end)
      if (wait === undefined) await givenUp
      else this.dependencies.track(givenUp)
      throw error
    })
  }

  /** Returns what a call has to wait for, the store's readiness included; `undefined` if the call can go on in this tick. */
  #admit(wait: Promise<unknown> | undefined, call: StoreCall): Promise<unknown> | undefined {
    const ready = attempt(() => this.dependencies.store.ready?.(call))
    return wait === undefined ? ready : this.#limit(Promise.all([wait, ready]), call)
  }

  #limit(wait: Promise<unknown>, { deadline }: StoreCall): Promise<unknown> {
    const { clock } = this.dependencies.store
    const late = (): Error =>
      markRefused(new CacheTimeoutError('the call has waited too long for earlier calls of this client'))
    return withTimeout(clock, wait, Math.max(1, deadline - clock.now()), late)
  }
}

/** Returns what the keys that an invalidation deletes start with. `clear` includes the namespaces within its own. */
function prefixesOf({ keyPrefix }: Scope, invalidation: Invalidation): string[] {
  if (invalidation.kind === 'prefix') return [keyPrefix + invalidation.prefix]
  return [keyPrefix, `${keyPrefix.slice(0, -1)}/`]
}

/** For a change that a deletion is about to follow. If another call follows already, that call may need the value. */
function hurryVoidWrite(turn: ChangeTurn): void {
  if (turn.isSealed || turn.hurry === undefined) return
  turn.isVoid = true
  turn.hurry()
}

/** For a change that an `expireByTag` is about to follow. */
function hurryStaleWrite(turn: ChangeTurn): void {
  if (turn.followsOnlyExpirations) hurryVoidWrite(turn)
}

function allOf(waits: readonly Promise<unknown>[]): Promise<unknown> | undefined {
  return waits.length === 0 ? undefined : Promise.all(waits)
}

/** Turns an exception into a rejection: a turn that never ended would block its key for good. */
function attempt<R>(run: () => R): R | Promise<never> {
  try {
    return run()
  } catch (error) {
    return Promise.reject(error)
  }
}

function noop(): void {}
