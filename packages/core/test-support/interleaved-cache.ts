/**
 * Runs randomly interleaved operations against a cache and its source, and checks these invariants:
 *
 * 1. A load that began before its key was changed, or a tag of its value invalidated, is never stored.
 * 2. A returned value or cached error was read after every change and invalidation that preceded the call.
 *    A cached error only has the tags that its load had declared.
 *    The exception is that callers that accept stale values may get a value expired by `expireByTag`.
 * 3. Every call eventually returns.
 *
 * Time is the number of events so far.
 */
import type * as fc from 'fast-check'
import type { Cache } from '../src/api/cache.js'
import type { LoadContext } from '../src/api/options.js'
import type { SyncCache } from '../src/api/sync-cache.js'
import { TTLCache } from '../src/local/ttl-cache.js'
import { ManualClock } from '../src/testing/manual-clock.js'
import { type Action, KEYS, type Place, TAGS_OF, VARIANTS } from './interleaved-actions.js'

interface Value {
  readonly key: string
  /** When its load began, and when it was read or stored. */
  readonly began: number
  at: number
  readonly isLoaded: boolean
  /** Keys that the transaction which wrote it also deletes. */
  readonly deletes: readonly string[]
}

class LoadFailure extends Error {
  /** @param at - when each key was read */
  constructor(
    readonly at: Readonly<Record<string, number>>,
    readonly isRememberedWithoutTags = false,
  ) {
    super('the source is down')
  }
}

/** The latest change of each key and tag in one namespace. */
class Changes {
  readonly hard = new Map<string, number>()
  readonly deletedTags = new Map<string, number>()
  readonly expiredTags = new Map<string, number>()

  /** Returns the time of the last event that invalidated the key's older values. */
  lastHard(key: string): number {
    return latest(this.hard, [key], latest(this.deletedTags, TAGS_OF[key]!))
  }

  lastSoft(key: string): number {
    return latest(this.expiredTags, TAGS_OF[key]!)
  }

  last(key: string): number {
    return Math.max(this.lastHard(key), this.lastSoft(key))
  }
}

function latest(events: ReadonlyMap<string, number>, names: readonly string[], otherwise = 0): number {
  return Math.max(otherwise, ...names.map((name) => events.get(name) ?? 0))
}

/** Has an asynchronous `preSet` that waits before a loaded value is stored. */
class HookedCache extends TTLCache<Value> {
  onLoaded: ((value: Value) => Promise<void>) | undefined

  protected override async preSet(_key: string, value: Value): Promise<undefined> {
    if (value.isLoaded) await this.onLoaded?.(value)
    return undefined
  }
}

export class InterleavedCache {
  /** Violated rules. */
  readonly broken: string[] = []
  /** What happened, in order. */
  readonly log: string[] = []
  private readonly clock = new ManualClock()
  private readonly root: TTLCache<Value>
  private readonly caches: Readonly<Record<Place, Cache<Value> & { readonly sync: SyncCache<Value> }>>
  private readonly changes: Readonly<Record<Place, Changes>> = { root: new Changes(), view: new Changes() }
  private readonly outcomes: Promise<unknown>[] = []
  private readonly callers = new Map<string, AbortController[]>()
  private now = 0

  constructor(
    private readonly scheduler: fc.Scheduler,
    hooked: boolean,
  ) {
    this.root = hooked ? new HookedCache({ clock: this.clock }) : new TTLCache({ clock: this.clock })
    if (this.root instanceof HookedCache) this.root.onLoaded = ({ key }) => this.pause(`hook ${key}`)
    this.caches = { root: this.root, view: this.root.namespace('n') as TTLCache<Value> }
    for (const place of ['root', 'view'] as const) {
      this.caches[place].on('set', (key, value) => this.stored(place, key, value))
      // Only a failed refresh may cause an error event.
      this.caches[place].on('error', (error) => {
        if (!((error as Error).cause instanceof LoadFailure)) this.broke(`an unexpected error: ${String(error)}`)
      })
    }
  }

  /** Runs the actions in an order that the scheduler chooses. */
  async run(actions: readonly Action[]): Promise<void> {
    this.scheduler.scheduleSequence(
      actions.map((action) => ({ label: action.do, builder: async () => void this.soon(action) })),
    )
    // Timers fire once everything else has ended.
    for (let round = 0; round < 3; round++) {
      await this.scheduler.waitIdle()
      await settle()
      this.clock.advance(10)
    }
    await Promise.all(this.outcomes)
    for (const place of ['root', 'view'] as const) {
      for (const key of KEYS) {
        this.look(place, key)
      }
    }
    await this.root.close()
  }

  private async soon(action: Action): Promise<void> {
    try {
      for (let hop = 0; hop < action.hops; hop++) await undefined
      this.perform(action)
      for (const key of KEYS) this.look(action.place, key)
    } catch (error) {
      this.broke(`${action.do} failed: ${String(error)}`)
    }
  }

  private perform(action: Action): void {
    const { place } = action
    const cache = this.caches[place]
    const changes = this.changes[place]
    const now = this.tick(
      `${action.do} ${'key' in action ? action.key : ''}${'tag' in action ? action.tag : ''} ${place}`,
    )
    switch (action.do) {
      case 'load':
        return this.load(place, action)
      case 'loadMany':
        return this.loadMany(place, action)
      case 'leave':
        return this.callers
          .get(place + action.key)
          ?.pop()
          ?.abort(new Error('left'))
      case 'set':
        // `hard` is noted when the value is stored, which a hook may delay.
        return this.expectDone(cache.set(action.key, this.written(action.key), { tags: TAGS_OF[action.key], ttl: 5 }))
      case 'add':
        return this.expectDone(cache.add(action.key, this.written(action.key), { tags: TAGS_OF[action.key], ttl: 5 }))
      case 'delete':
        changes.hard.set(action.key, now)
        return this.expectDone(cache.delete(action.key))
      case 'touch':
        cache.sync.touch(action.key, 5)
        return undefined
      case 'clear':
        for (const key of KEYS) {
          changes.hard.set(key, now)
          if (place === 'root') this.changes.view.hard.set(key, now)
        }
        return this.expectDone(cache.clear())
      case 'deleteByTag':
        changes.deletedTags.set(action.tag, now)
        return this.expectDone(cache.deleteByTag(action.tag))
      case 'deleteTags':
        for (const tag of ['t', 'u']) changes.deletedTags.set(tag, now)
        return this.expectDone(cache.deleteByTag(['t', 'u']))
      case 'expireByTag':
        changes.expiredTags.set(action.tag, now)
        return this.expectDone(cache.expireByTag(action.tag))
      case 'deleteByPrefix':
        for (const key of KEYS) if (key.startsWith(action.prefix)) changes.hard.set(key, now)
        return this.expectDone(cache.deleteByPrefix(action.prefix))
      case 'transaction':
        return this.expectDone(this.transact(place, action.key, action.other))
      case 'advance':
        return this.clock.advance(action.ms)
    }
  }

  private load(place: Place, { key, variant, fails, late }: Extract<Action, { do: 'load' }>): void {
    const controller = new AbortController()
    const waiting = this.callers.get(place + key) ?? []
    this.callers.set(place + key, [...waiting, controller])
    const tags = late ? undefined : TAGS_OF[key]
    const options = { ...VARIANTS[variant], tags, signal: controller.signal }
    const check = this.judge(place, key, variant, controller.signal)
    const load = (context: LoadContext<Value>) => this.read(context.key, fails, late ? context : undefined)
    this.outcomes.push(this.caches[place].getOrSet(key, load, options).then(check, check))
  }

  private loadMany(place: Place, { variant, fails }: Extract<Action, { do: 'loadMany' }>): void {
    // Each key has tags of its own.
    const checks = KEYS.map((key) => [key, this.judge(place, key, variant)] as const)
    const outcome = this.caches[place].getOrSetMany(
      KEYS,
      async (keys) => {
        const read = await Promise.all(keys.map((key) => this.read(key, false, undefined)))
        if (fails)
          throw new LoadFailure(Object.fromEntries(read.map(({ key, at }) => [key, at])), variant === 'errorTtl')
        return read.map((value) => [value.key, value, { tags: TAGS_OF[value.key] }] as const)
      },
      VARIANTS[variant],
    )
    // A batch fails as a whole, so the key that caused the failure is unknown.
    const failed = (error: unknown) => {
      if (!(error instanceof LoadFailure)) checks[0]![1](error)
    }
    const checked = (found: ReadonlyMap<string, Value>) => {
      for (const [key, check] of checks) check(found.get(key))
    }
    this.outcomes.push(outcome.then(checked, failed))
  }

  /** Reads the source between two pauses, during which other events can occur. */
  private async read(key: string, fails: boolean, context: LoadContext<Value> | undefined): Promise<Value> {
    const began = this.tick(`begin ${key}`)
    await this.pause(`read ${key}`)
    const at = this.tick(`read ${key}`)
    await this.pause(`answer ${key}`)
    context?.setTags(TAGS_OF[key]!)
    if (fails) throw new LoadFailure({ [key]: at })
    return { key, began, at, isLoaded: true, deletes: [] }
  }

  private async transact(place: Place, key: string, other: string): Promise<void> {
    await using txn = this.caches[place].transaction()
    await txn.get(key)
    await this.pause('in a transaction')
    await txn.set(key, this.written(key, key === other ? [] : [other]), { tags: TAGS_OF[key], ttl: 5 })
    if (key !== other) await txn.delete(other)
    await this.pause('before a commit')
    await txn.commit().catch((error) => {
      if (error.code !== 'CONFLICT') throw error
    })
  }

  private written(key: string, deletes: readonly string[] = []): Value {
    return { key, began: this.now, at: this.now, isLoaded: false, deletes }
  }

  /** Rule 1. */
  private stored(place: Place, key: string, value: Value): void {
    const changes = this.changes[place]
    const last = changes.last(key)
    if (value.isLoaded) {
      if (value.began < last) this.broke(`a load of ${key} that began at ${value.began} was stored after ${last}`)
      this.log.push(`fill ${key}`)
      return
    }
    value.at = this.tick(`stored ${key}`)
    for (const changed of [key, ...value.deletes]) changes.hard.set(changed, value.at)
  }

  /** Rule 2, for a value in the cache. */
  private look(place: Place, key: string): void {
    const value = this.caches[place].sync.peek(key)
    const changes = this.changes[place]
    const last = Math.max(changes.lastHard(key), changes.lastSoft(key))
    if (value !== undefined && value.at < last) this.broke(`${key} of ${value.at} is served after ${last}`)
  }

  /** Rule 2, for a call that begins now. */
  private judge(place: Place, key: string, variant: string, signal?: AbortSignal): (outcome: unknown) => void {
    const changes = this.changes[place]
    const hard = changes.lastHard(key)
    const ofKey = changes.hard.get(key) ?? 0
    const soft = variant.startsWith('stale') || variant === 'softTimeout' ? 0 : changes.lastSoft(key)
    return (outcome) => {
      const at = outcome instanceof LoadFailure ? outcome.at[key] : (outcome as Partial<Value> | undefined)?.at
      if (at !== undefined) {
        const knowsTags = !(outcome instanceof LoadFailure && outcome.isRememberedWithoutTags)
        if (at < (knowsTags ? Math.max(hard, soft) : ofKey))
          this.broke(`${variant} of ${key} answers what was read at ${at}, before ${hard}, ${soft}`)
      } else if (!signal?.aborted && (outcome as { code?: string } | undefined)?.code !== 'TIMEOUT') {
        this.broke(`${variant} of ${key} failed: ${String(outcome)}`)
      }
    }
  }

  private pause(label: string): Promise<void> {
    return this.scheduler.schedule(Promise.resolve(), label)
  }

  private tick(event: string): number {
    this.log.push(event)
    return ++this.now
  }

  private expectDone(outcome: Promise<unknown>): void {
    this.outcomes.push(outcome.catch((error) => this.broke(String(error))))
  }

  private broke(law: string): void {
    this.broken.push(law)
  }
}

const settle = () => new Promise((resolve) => setImmediate(resolve))
