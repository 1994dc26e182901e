/** The `SqliteCache` options, with their validation and defaults. */
import type { Bytes } from '@mtaio/core'
import { checkBoolean, checkKnownOptions, parseBytes } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import {
  type CheckedSharedOptions,
  checkSharedOptions,
  SHARED_OPTIONS,
  type SharedCacheOptions,
} from '../shared-cache/options.js'
import type { CacheFileOptions } from './file/cache-file.js'
import { filePathOf } from './file/file-path.js'
import { limitsOf } from './file/limits.js'

/** Options for `SqliteCache`. Only `path` is required. */
export interface SqliteCacheOptions<T = any> extends SharedCacheOptions<T> {
  /**
   * The path to the cache file, or a `file:` or `sqlite:` URL. It must be on a local disk. If the file or its
   * directories are missing, they're created with owner-only permissions.
   */
  path: string | URL
  /**
   * The approximate size limit for the file and its write-ahead log, in bytes or as a string such as `'64mb'` (values
   * below 256 KiB are raised to 256 KiB). The least recently used entries are evicted first, except in `originals`
   * namespaces. Use the same limit in all processes.
   *
   * @defaultValue '1gb'
   */
  maxBytes?: Bytes | undefined
  /**
   * If `true`, a missing cache file isn't created, and operations fail with the code `FILE_NOT_FOUND` until it exists.
   * @defaultValue false
   */
  mustExist?: boolean | string | undefined
}

export type CheckedSqliteOptions<T> = CheckedSharedOptions<T> & CacheFileOptions

/** Validates the options and applies defaults. @throws CacheConfigError for an invalid option */
export function checkSqliteOptions<T>(raw: SqliteCacheOptions<T>): CheckedSqliteOptions<T> {
  if (typeof raw === 'string')
    throw new CacheConfigError('SqliteCache expects an options object, not a string: write new SqliteCache({ path })')
  checkKnownOptions(raw, ['path', 'maxBytes', 'mustExist', ...SHARED_OPTIONS], 'SqliteCache')
  const { path, maxBytes = '1gb', mustExist = false } = raw
  return {
    ...checkSharedOptions(raw),
    path: filePathOf(path),
    limits: limitsOf(parseBytes(maxBytes, 'maxBytes')),
    mustExist: checkBoolean(mustExist, 'mustExist'),
  }
}
