/** Checks the binary data that adapters read back, because a cache's codec may have converted it. */
import { CacheConfigError } from '@mtaio/exceptions'
import { typeTagOf } from '../../input/realms.js'

/**
 * Returns the bytes that an adapter stored, even if the codec returns them in another container.
 *
 * @throws `CacheConfigError` for any other value. That includes a string, whose encoding is unknown.
 */
export function storedBytes(stored: unknown): Uint8Array<ArrayBuffer> {
  const type = typeTagOf(stored)
  if (type === 'Uint8Array') return stored as Uint8Array<ArrayBuffer>
  if (type === 'ArrayBuffer') return new Uint8Array(stored as ArrayBuffer)
  if (Array.isArray(stored) && stored.every(Number.isInteger)) return new Uint8Array(stored)
  throw lossyCodecError('binary data')
}

/**
 * The advice includes a namespace because the default codec can't read a custom codec's entries, and because the
 * cache's other users may depend on its codec.
 */
export function lossyCodecError(lost: string): CacheConfigError {
  return new CacheConfigError(
    `a response was cached with codec: 'json' or a custom codec that doesn't preserve ${lost}: ` +
      'give this adapter a cache with the default codec and its own namespace',
  )
}
