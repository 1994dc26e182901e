/** One process of an application, which reads and changes rows through the API that the plan names. */
import type { Cache, GetOrSetOptions, Load, LoadContext, LoadMany } from '@mtaio/core'
import { memoize } from '@mtaio/decorators'
import type { Settings } from '../deployments/client.js'
import type { Deployment, Member } from '../deployments/deployment.js'
import { TIMEOUT } from './callers.js'
import { KEYS, type Plan } from './plan.js'
import type { Connection, Row } from './source.js'

const TAG = 'rows'
/** The key that every `getOrSetMany` call also requests, so that batches overlap. */
const COMMON_KEY = 'common'

type Find = (key: string, signal?: AbortSignal) => Promise<Row>
type Memoized = Find & { invalidate(key: string): Promise<unknown> }

export class Application {
  readonly member: Member
  readonly #cache: Cache<Row>
  readonly #tags: string[] | undefined
  /** A memoized function has a fixed `timeout`, so each one needs its own function. They share their entries. */
  readonly #memoizedByTimeout = new Map<number | undefined, Memoized>()

  constructor(
    name: string,
    deployment: Deployment,
    settings: Settings,
    private readonly plan: Plan,
    private readonly query: Connection,
  ) {
    const loading = { ...settings.loading, ...plan.loading }
    this.member = deployment.start(name, {
      ...settings,
      defaultTtl: plan.ttl / 1000,
      loading,
      loadMany: this.#loadMany,
    })
    this.#cache = this.member.cache as Cache<Row>
    this.#tags = plan.tagging === 'tags' ? [TAG] : undefined
  }

  /** Returns the keys that a read of `key` needs from the source. */
  keysOf(key: string): string[] {
    return this.plan.api === 'getOrSetMany' ? [key, COMMON_KEY] : [key]
  }

  /** @param timeout - In seconds. */
  async read(key: string, timeout: number | undefined, signal: AbortSignal | undefined): Promise<Row> {
    const cache = this.#cache
    const options = { timeout, signal, tags: this.#tags }
    switch (this.plan.api) {
      case 'getOrSet':
        return cache.getOrSet(key, this.#load, options)
      case 'getOrSetMany':
        return (await cache.getOrSetMany(this.keysOf(key), this.#loadMany, options)).get(key)!
      case 'loadMany':
        return cache.getOrSet(key, options)
      case 'memoize':
        return this.#memoized(timeout)(key)
      case 'memoize with signal':
        return this.#memoized(timeout)(key, signal ?? new AbortController().signal)
      case 'nested':
        return cache.getOrSet(parentOf(key), (context) => this.#loadParent(key, options, context), options)
    }
  }

  /** Tells the cache that every key has changed to `row`. */
  async write(row: Row): Promise<void> {
    const cache = this.#cache
    const { api, change } = this.plan
    if (change === 'deleteByTag') return void (await cache.deleteByTag(TAG))
    const writeKey = async (key: string): Promise<void> => {
      if (api.startsWith('memoize')) await this.#memoized(undefined).invalidate(key)
      else await (change === 'set' ? cache.set(key, row) : cache.delete(key))
      if (api === 'nested') await cache.delete(parentOf(key))
    }
    await Promise.all(KEYS.map(writeKey))
  }

  readonly #load: Load<Row> = async (context) => {
    const row = await this.query([context.key], context.signal)
    this.#tagLate(context)
    return row
  }

  readonly #loadMany: LoadMany<Row> = async (keys, { signal, of }) => {
    const row = await this.query(keys, signal)
    for (const key of keys) this.#tagLate(of(key))
    return keys.map((key) => [key, row] as const)
  }

  async #loadParent(key: string, outer: GetOrSetOptions, context: LoadContext<Row>): Promise<Row> {
    const timeout = outer.timeout === undefined ? undefined : TIMEOUT / 1000
    const row = await this.#cache.getOrSet(key, this.#load, { ...outer, timeout, signal: context.signal })
    this.#tagLate(context)
    return row
  }

  #tagLate(context: LoadContext<Row>): void {
    if (this.plan.tagging === 'setTags') context.setTags([TAG])
  }

  #memoized(timeout: number | undefined): Memoized {
    const find: Find = (key, signal) => this.query([key], signal)
    const resultTags = this.plan.tagging === 'setTags' ? () => [TAG] : undefined
    const memoized =
      this.#memoizedByTimeout.get(timeout) ??
      memoize(this.#cache, find, { namespace: 'find', keyThis: null, timeout, tags: this.#tags, resultTags })
    this.#memoizedByTimeout.set(timeout, memoized)
    return memoized
  }
}

function parentOf(key: string): string {
  return `page:${key}`
}
