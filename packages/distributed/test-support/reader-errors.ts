import { CacheSerializationError } from '@mtaio/exceptions'
import { expect } from 'vitest'

/**
 * Asserts that a codec rejected a damaged payload on purpose. Codecs wrap every exception, so a bug in the MessagePack
 * reader only shows in the cause. Other causes may have any type, because built-ins such as `Map` check their own input.
 *
 * @returns whether the MessagePack reader found the damage
 */
export function expectCleanRejection(error: unknown): boolean {
  expect(error).toBeInstanceOf(CacheSerializationError)
  const cause = (error as Error).cause as Error
  const thrownIn = cause.stack?.match(/([\w-]+\.ts):\d+/)?.[1]
  if (thrownIn !== 'msgpack-reader.ts') return false
  expect(cause.name, cause.message).toBe('Error')
  return true
}
