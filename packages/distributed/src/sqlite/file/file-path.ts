/** Resolves the `path` option, which can be a path or a URL, to an absolute file path. */
import { homedir } from 'node:os'
import { join, resolve } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { typeTagOf } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'

const FILE_URL = /^(?<scheme>file|sqlite3?):(?<slashes>\/\/)?(?<rest>.*)$/is
const FORMS = "write './cache.db', 'file:./cache.db' or 'file:///var/cache/app.db'"

export function isFileUrl(text: string): boolean {
  return FILE_URL.test(text)
}

/**
 * Returns an absolute path, so that changing the working directory doesn't affect the cache.
 *
 * @throws CacheConfigError if the path is invalid. The message omits the input, because a URL can contain a password.
 */
export function filePathOf(given: unknown): string {
  const text = typeTagOf(given) === 'URL' ? String(given) : given
  if (typeof text !== 'string') throw new CacheConfigError(`path must be a string or a file URL: ${FORMS}`)
  const path = isFileUrl(text) ? pathInUrl(text) : text
  if (path === ':memory:') throw new CacheConfigError("for an in-memory cache, use TTLCache, or createCache('memory:')")
  if (path.trim() === '' || /[/\\]$|\0/.test(path) || /^[a-z][a-z\d+.-]+:\/\//i.test(path)) {
    throw new CacheConfigError(`path must name a file: ${FORMS}`)
  }
  // Expand `~` ourselves, because values from an .env file don't pass through a shell.
  return resolve(/^~[/\\]/.test(path) ? join(homedir(), path.slice(2)) : path)
}

function pathInUrl(url: string): string {
  const { scheme = '', slashes, rest = '' } = FILE_URL.exec(url)!.groups!
  if (/[?#]/.test(rest)) {
    throw new CacheConfigError(
      'the URL of a cache file takes no options: pass them separately, and write ? as %3F and # as %23',
    )
  }
  // In a standard URL, `//` is followed by a host. We also accept a relative path there, as in Keyv's
  // `sqlite://data/cache.db` or the unambiguous `file://./cache.db`.
  const host = slashes === undefined ? '' : rest.split('/')[0]!
  const isLocal = /^(localhost)?$/i.test(host)
  const isPath = scheme.toLowerCase() !== 'file' || host === rest || /^(\.\.?|~|[a-z]:)$/i.test(host)
  if (!isLocal && (!isPath || host.includes('@'))) {
    throw new CacheConfigError(`the URL of a cache file must not include a host or user: ${FORMS}`)
  }
  const path = isLocal ? rest.slice(host.length) : rest
  try {
    return path.startsWith('/') ? fileURLToPath(`file://${driveFor(path)}${path}`) : decodeURIComponent(path)
  } catch {
    throw new CacheConfigError(`the URL of a cache file could not be parsed: ${FORMS}, and % as %25`)
  }
}

/**
 * Returns the current drive if the path has none, because Windows rejects file URLs without one. Returns `''` on other
 * systems.
 */
function driveFor(path: string): string {
  return /^\/[a-z]([:|]|%3a)/i.test(path) ? '' : pathToFileURL('/').pathname.slice(0, -1)
}
