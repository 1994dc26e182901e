/** A minimal store in virtual time, for tests with so much data that a simulated server would take too long. */
import type { SharedCache, StoredEntry } from '@mtaio/distributed'
import { CacheTimeoutError } from '@mtaio/exceptions'
import { checkSharedOptions } from '../../../packages/distributed/src/shared-cache/options.js'
import {
  createRootDependencies,
  SharedCacheImpl,
} from '../../../packages/distributed/src/shared-cache/shared-cache-impl.js'
import { EMPTY_STORE } from '../../../packages/distributed/src/shared-cache/stores/empty-store.js'
import type { Invalidation, StoreCall, StoreNamespace } from '../../../packages/distributed/src/store/cache-store.js'
import { Process } from '../../../simulation/src/deployments/process.js'
import { inVirtualTime, type Testbed } from './virtual-time.js'

/** Supports reads, unconditional writes, deletions, and scans. All namespaces share its entries, which never expire. */
export class SlowStore {
  readonly cache: SharedCache
  readonly entries = new Map<string, StoredEntry>()
  /** How many calls of each kind have arrived, whether or not they've finished. */
  readonly received = { read: 0, write: 0, remove: 0 }
  /** How long a call takes, in ms. A call that would miss its deadline times out without any effect. */
  delayOf: (key: string, method: keyof SlowStore['received']) => number = () => 900
  /** Calls that end at the same time share a timer, because each timer takes a turn of the event loop. */
  readonly #timers = new Map<number, Promise<void>>()

  constructor(readonly testbed: Testbed) {
    const { clock } = new Process(testbed.time)
    const store = { ...EMPTY_STORE, clock, now: clock.now, namespace: () => this.#namespace() }
    this.cache = new SharedCacheImpl(
      createRootDependencies({ kind: 'SlowCache', store, options: checkSharedOptions({ clock }) }),
    )
  }

  get now(): number {
    return this.testbed.time.now
  }

  #namespace(): StoreNamespace {
    const { entries } = this
    const lookupOf = (key: string) => ({ entry: entries.get(key), staleSince: undefined, error: undefined })
    return {
      ...EMPTY_STORE.namespace([]),
      read: (key, _, call) => this.#respond('read', key, call, () => lookupOf(key)),
      write: (key, entry, call) => this.#respond('write', key, call, () => void entries.set(key, entry)),
      remove: (key, call) => this.#respond('remove', key, call, () => entries.delete(key)),
      async invalidate(invalidation) {
        for (const [key, entry] of entries) if (isAffected(key, entry, invalidation)) entries.delete(key)
      },
      async *scan(prefix) {
        yield [...entries.keys()].filter((key) => key.startsWith(prefix))
      },
    }
  }

  #respond<R>(method: keyof SlowStore['received'], key: string, { deadline }: StoreCall, run: () => R): Promise<R> {
    this.received[method]++
    const end = this.now + this.delayOf(key, method)
    return end <= deadline ? this.#until(end).then(run) : this.#until(deadline).then(() => Promise.reject(TIMEOUT))
  }

  #until(time: number): Promise<void> {
    if (!this.#timers.has(time)) this.#timers.set(time, this.testbed.sleep(time - this.now))
    return this.#timers.get(time)!
  }
}

const TIMEOUT = new CacheTimeoutError('the slow store did not answer in time')

function isAffected(key: string, { tags }: StoredEntry, invalidation: Invalidation): boolean {
  if (invalidation.kind === 'clear') return true
  if (invalidation.kind === 'prefix') return key.startsWith(invalidation.prefix)
  return invalidation.tags.some((tag) => tags.includes(tag))
}

/** Runs `test` on a cache with the default `operationTimeout` of 2 seconds. */
export function onSlowStore(test: (cache: SharedCache, store: SlowStore) => Promise<void>): Promise<void> {
  return inVirtualTime({ servers: 0 }, async (testbed) => {
    const store = new SlowStore(testbed)
    await test(store.cache, store)
    await store.cache.close()
  })
}
