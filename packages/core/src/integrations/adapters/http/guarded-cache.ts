/** The body size limit and error handling that both HTTP stores share. */
import type { Cache } from '../../../api/cache.js'
import { valid } from '../../../input/invalid.js'
import { type Report, reportTo } from '../failures.js'
import { storedBytes } from '../stored-bytes.js'
import type { HttpStoreOptions } from './options.js'

/** A cache whose errors are reported instead of thrown. */
export class GuardedCache {
  readonly maxSize: number
  readonly #report: Report

  constructor(
    readonly cacheOf: () => Cache,
    { maxEntrySize = 5 * 1024 * 1024, onError }: HttpStoreOptions,
  ) {
    this.maxSize = valid(maxEntrySize >= 0, 'maxEntrySize', 'a number of bytes', maxEntrySize)
    this.#report = reportTo(onError, '@mtaio/core/http')
  }

  /** Runs a cache operation. If it fails, reports the error and returns `undefined`. */
  async attempt<R>(run: (cache: Cache) => Promise<R>): Promise<R | undefined> {
    try {
      return await run(this.cacheOf())
    } catch (error) {
      return this.#report(error)
    }
  }

  /** Returns a stored body. If the cache's codec has lost its bytes, reports that and returns `undefined`. */
  bodyOf(stored: unknown): Uint8Array<ArrayBuffer> | undefined {
    try {
      return storedBytes(stored)
    } catch (error) {
      return void this.#report(error)
    }
  }
}
