/**
 * Protects the cache from bugs in a custom store. It detects missing methods up front, and enforces deadlines even if
 * the store never responds.
 */
import { withTimeout } from '@mtaio/core/engine'
import { CacheConfigError, CacheTimeoutError } from '@mtaio/exceptions'
import type { CacheStore, ChangeFeed, Invalidation, StoreCall, StoreNamespace } from '../../store/cache-store.js'
import { aboutMs, LIMIT_ADVICE } from '../../store/timeouts.js'

const STORE_METHODS = ['now', 'start', 'namespace', 'close']
const OPTIONAL_STORE_METHODS = ['ready', 'watch']
// biome-ignore format: a list
const NAMESPACE_METHODS = [
  'read', 'write', 'fill', 'hasChanged', 'remove', 'replace', 'touch', 'commit', 'invalidate', 'scan', 'lease',
]
const OPTIONAL_NAMESPACE_METHODS = ['increment', 'explain', 'watchLoad', 'keepOriginals']
/**
 * Extra milliseconds to wait after a deadline, so that a store that enforces the deadline can report its own error
 * first.
 */
const GRACE = 25

/** @throws CacheConfigError naming the methods that are missing */
export function checkStore(store: CacheStore): void {
  // Don't include `store` in the message, because the user may have passed a URL that contains a password.
  const missing = [
    ...missingMethods(store?.clock, ['now', 'setTimer'], []).map((name) => `clock.${name}`),
    ...missingMethods(store, STORE_METHODS, OPTIONAL_STORE_METHODS),
  ]
  if (missing.length > 0) throw new CacheConfigError(`store must be a CacheStore, with ${missing.join(', ')}`)
}

/**
 * Wraps a store so that its asynchronous methods time out.
 *
 * @param timeout - The limit in milliseconds for methods that don't receive a `StoreCall`.
 */
export function guardStore(store: CacheStore, timeout: number): CacheStore {
  const deadlines = new Deadlines(store)
  const guarded: CacheStore = {
    clock: store.clock,
    needsWellFormedNames: store.needsWellFormedNames,
    now: () => store.now(),
    start: (call) => deadlines.until('start', call, () => store.start(call)),
    namespace: (names) => guardNamespace(checkNamespace(store.namespace(names)), deadlines),
    close: () => deadlines.within('close', timeout, () => store.close()),
  }
  const { ready, watch } = store
  if (ready) {
    guarded.ready = (call) => {
      const preparing = ready.call(store, call)
      return preparing && deadlines.until('ready', call, () => preparing)
    }
  }
  if (watch) guarded.watch = (listener) => guardFeed(watch.call(store, listener), deadlines, timeout)
  return guarded
}

function checkNamespace(space: StoreNamespace): StoreNamespace {
  const missing = missingMethods(space, NAMESPACE_METHODS, OPTIONAL_NAMESPACE_METHODS)
  if (missing.length === 0) return space
  const text = `store.namespace() must return a StoreNamespace, and not a promise: its result lacks ${missing.join(', ')}`
  throw new CacheConfigError(text)
}

function missingMethods(object: unknown, needed: readonly string[], optional: readonly string[]): string[] {
  const members: Record<string, unknown> = Object(object)
  const given = optional.filter((name) => members[name] !== undefined)
  return [...needed, ...given].filter((name) => typeof members[name] !== 'function')
}

function guardNamespace(space: StoreNamespace, deadlines: Deadlines): StoreNamespace {
  /**
   * Returns a callback that deletes the keys when a timed-out write finally completes, because that write may have
   * overwritten a newer value. Data that can't be reloaded (`isOriginal`), such as a session, is left alone.
   */
  const deleteLater = (keys: Iterable<string>, call: StoreCall) => async (): Promise<void> => {
    if (call.isOriginal) return
    await Promise.allSettled([...keys].map(async (key) => space.remove(key, deadlines.renewed(call))))
  }
  const guarded: StoreNamespace = {
    read: (key, options, call) => deadlines.until('read', call, () => space.read(key, options, call)),
    write: (key, entry, call) =>
      deadlines.until('write', call, () => space.write(key, entry, call), deleteLater([key], call)),
    fill: (key, entry, found, call) => deadlines.until('fill', call, () => space.fill(key, entry, found, call)),
    hasChanged: (key, earlier, later) => space.hasChanged(key, earlier, later),
    remove: (key, call, options) => deadlines.until('remove', call, () => space.remove(key, call, options)),
    replace: (key, entry, found, call) =>
      deadlines.until('replace', call, () => space.replace(key, entry, found, call)),
    touch: (key, lifetime, found, call) =>
      deadlines.until('touch', call, () => space.touch(key, lifetime, found, call)),
    commit(reads, writes, call, touched) {
      const commit = () => space.commit(reads, writes, call, touched)
      return deadlines.until('commit', call, commit, deleteLater(writes.keys(), call))
    },
    invalidate: (invalidation, call, progress) =>
      whileDeleting(invalidation, call, deadlines, (watched) => space.invalidate(watched, call, progress)),
    scan: (prefix, call) => guardScan(space.scan(prefix, call), deadlines, call.timeout),
    async lease(key, ttl, call) {
      const release = await deadlines.until('lease', call, () => space.lease(key, ttl, call))
      return release && (() => deadlines.within('lease', call.timeout, release))
    },
  }
  const { increment, explain, watchLoad, keepOriginals } = space
  if (increment) {
    guarded.increment = (key, by, expiresAt, call) =>
      deadlines.until('increment', call, () => increment.call(space, key, by, expiresAt, call))
  }
  if (explain) {
    guarded.explain = (key, options, call) =>
      deadlines.until('explain', call, () => explain.call(space, key, options, call))
  }
  if (watchLoad) guarded.watchLoad = watchLoad.bind(space)
  if (keepOriginals) guarded.keepOriginals = keepOriginals.bind(space)
  return guarded
}

/**
 * Runs an invalidation with a deadline. Deleting by prefix can take many round trips, so its deadline is extended as
 * long as the store keeps reporting deleted keys.
 */
async function whileDeleting(
  invalidation: Invalidation,
  call: StoreCall,
  deadlines: Deadlines,
  invalidate: (invalidation: Invalidation) => Promise<void>,
): Promise<void> {
  if (invalidation.kind !== 'prefix') return deadlines.until('invalidate', call, () => invalidate(invalidation))
  let hasProgressed = false
  let hasEnded = false
  const onDeleted = (key: string): void => {
    hasProgressed = true
    invalidation.onDeleted(key)
  }
  const deleting = Promise.resolve(invalidate({ ...invalidation, onDeleted })).finally(() => {
    hasEnded = true
  })
  for (let step = call; ; step = deadlines.renewed(call)) {
    try {
      return await deadlines.until('invalidate', step, () => deleting)
    } catch (error) {
      if (hasEnded || !hasProgressed) throw error
      hasProgressed = false
    }
  }
}

/** Applies the timeout to each batch of a scan, rather than to the whole scan. */
function guardScan<B>(batches: AsyncIterable<B>, deadlines: Deadlines, timeout: number): AsyncIterable<B> {
  // A generator doesn't pass on `return` once the scan has ended, which could release the store's cursor twice.
  const iterator = (async function* () {
    yield* batches
  })()
  return {
    [Symbol.asyncIterator]: () => ({
      next: () => deadlines.within('scan', timeout, () => iterator.next()),
      return: () => iterator.return(),
    }),
  }
}

/**
 * Adds a timeout to the change feed's health check, `verify`. Failures can be ignored, because the near cache stops
 * serving entries unless checks keep succeeding.
 */
function guardFeed(feed: ChangeFeed, deadlines: Deadlines, timeout: number): ChangeFeed {
  const missing = missingMethods(feed, ['verify', 'close'], [])
  if (missing.length > 0) {
    throw new CacheConfigError(`store.watch() must return a ChangeFeed: its result lacks ${missing.join(', ')}`)
  }
  return {
    verify: (isRoutine) => deadlines.within('verify', timeout, () => feed.verify(isRoutine)).catch(() => undefined),
    close: () => feed.close(),
  }
}

class Deadlines {
  constructor(private readonly store: Pick<CacheStore, 'clock'>) {}

  /** Returns a copy of `call` with its timeout restarted. */
  renewed(call: StoreCall): StoreCall {
    return { ...call, deadline: this.store.clock.now() + call.timeout }
  }

  until<R>(method: string, { deadline }: StoreCall, run: () => R | Promise<R>, onLate?: () => unknown): Promise<R> {
    return this.within(method, Math.max(0, deadline - this.store.clock.now()), run, onLate)
  }

  /** @param onLate - Called if the store's method eventually settles after the timeout. */
  async within<R>(method: string, ms: number, run: () => R | Promise<R>, onLate?: () => unknown): Promise<R> {
    const answer = Promise.resolve(run())
    const late = (): Error => {
      if (onLate) void answer.then(onLate, onLate)
      return new CacheTimeoutError(`the store did not answer ${method}() in ${aboutMs(ms)}; ${LIMIT_ADVICE}`)
    }
    return withTimeout(this.store.clock, answer, ms + GRACE, late)
  }
}
