/**
 * Determines the backend from a cache address. Errors never quote the address, because a misconfigured one may contain
 * a secret.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { NOT_OVER_HTTP } from '../redis/transport/addresses/node-url.js'
import { isFileUrl } from '../sqlite/file/file-path.js'

export type CacheKind = 'memory' | 'file' | 'redis'

const MEMORY = /^(memory(:(\/\/)?)?|((file|sqlite3?):(\/\/\/?)?)?:memory:)?$/i
/** A `host:port` address always means Redis, even if the host is named `memory` or `cache.db`. */
const HOST_AND_PORT = /^(\[[^\]]+\]|[\w.-]+):\d+\s*(,|$)/
const REDIS_URL = /^(redis|valkey)[\w+-]*:\/\//i
/** A SQLite path can have a colon only after a drive letter. Any other colon indicates a URL or a password. */
const DATABASE_PATH = /^([a-z]:[/\\])?[^:]+\.(db3?|sqlite3?)$/i
const SCHEME = /^[a-z][a-z\d+.-]{0,15}:\/\//i

/** @throws `CacheConfigError` if the address doesn't match any backend. */
export function kindOf(url: string): CacheKind {
  if (MEMORY.test(url)) return 'memory'
  if (HOST_AND_PORT.test(url) || REDIS_URL.test(url)) return 'redis'
  if (isFileUrl(url) || DATABASE_PATH.test(url)) return 'file'
  const scheme = SCHEME.exec(url)?.[0]
  const what = scheme === undefined ? 'this address' : `an address that begins with ${scheme}`
  if (/^https?:/i.test(url)) throw new CacheConfigError(`createCache does not recognize ${what}: ${NOT_OVER_HTTP}`)
  throw new CacheConfigError(
    `createCache does not recognize ${what}: use 'memory:', 'file:.cache/app.db', a path that ends in .db or .sqlite, 'redis://host:6379' or 'host:6379'`,
  )
}
