/** The interface that each kind of cache implements for this folder's tests, and their shared helpers. */
import type { Cache, CacheError, LoadingOptions, LoadMany } from '@mtaio/core'
import { onTestFinished, vi } from 'vitest'

export interface Options {
  inheritTags?: boolean
  loading?: LoadingOptions
  loadMany?: LoadMany<any>
}

export interface Clients {
  readonly cache: Cache
  /** A second client of the same entries, like another process. For an in-memory cache, it's `cache` itself. */
  readonly other: Cache
  /** Waits for a promise that depends on the cache's timers. */
  finish<R>(waiting: Promise<R>): Promise<R>
  /** Lets `ms` milliseconds pass. */
  pass(ms: number): Promise<void>
}

/** Opens an empty cache, which is closed after the test. */
export type Open = (options?: Options) => Promise<Clients>

export const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

export const until = (check: () => unknown): Promise<unknown> => vi.waitFor(check, { timeout: 20_000, interval: 2 })

/** A point at which a function waits until the test lets it pass. */
export function gate(): { reached: Promise<void>; wait(): Promise<void>; open(): void } {
  let open!: () => void
  let reach!: () => void
  const opened = new Promise<void>((resolve) => (open = resolve))
  const reached = new Promise<void>((resolve) => (reach = resolve))
  const wait = (): Promise<void> => {
    reach()
    return opened
  }
  return { reached, wait, open }
}

export async function tagsOf(cache: Cache, key: string): Promise<string[] | undefined> {
  return (await cache.getEntry(key))?.tags.toSorted()
}

export function errorsOf(cache: Cache): CacheError[] {
  const errors: CacheError[] = []
  cache.on('error', (error) => errors.push(error as CacheError))
  return errors
}

/** Collects the matching process warnings until the test ends. */
export function warningsOf(pattern: RegExp): string[] {
  const warnings: string[] = []
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((text) => {
    if (pattern.test(`${text}`)) warnings.push(`${text}`)
  })
  onTestFinished(() => spy.mockRestore())
  return warnings
}

/** Imitates an ORM query, which only starts when it's awaited. */
export function lazy<R>(query: () => Promise<R>): Promise<R> {
  // biome-ignore lint/suspicious/noThenProperty: that is what a query builder is
  return { then: (resolve: never, reject: never) => query().then(resolve, reject) } as Promise<R>
}
