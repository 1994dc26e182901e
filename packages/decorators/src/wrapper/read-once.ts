/** Recognizes results that reading uses up, so that they can't be cached or shared between callers. */
import { isPlainObject } from '../keys/plain-objects.js'
import { isObject } from '../keys/snapshot.js'

/**
 * - `standard`: an iterator, a Node.js or web stream, or a `Response`.
 * - `sdk`: an SDK's stream, such as OpenAI's. Other async iterables may replay their items, so they don't count.
 * - `runner`: an SDK's runner that's still receiving its reply. It collects the reply, so methods such as
 *   `finalContent()` work on hits, but its events aren't repeated.
 */
type StreamKind = 'standard' | 'sdk' | 'runner'

/** Returns the kind of unread stream that a result is, or contains, as S3 responses do. */
export function streamIn(result: unknown): StreamKind | undefined {
  const value: { bodyUsed?: unknown; getStream?: unknown } = Object(result)
  if (typeof value.bodyUsed === 'boolean') return 'standard'
  let kind = kindOf(result)
  // Only look inside plain objects and NestJS's `StreamableFile` (which has `getStream`). Other instances, such as
  // clients, may legitimately hold a socket.
  if (typeof value.getStream === 'function' || isPlainObject(result)) {
    // A runner can be cached, so keep looking for a stream that can't.
    for (const part of Object.values(value)) if (!kind || kind === 'runner') kind = kindOf(part) ?? kind
  }
  return kind
}

function kindOf(part: unknown): StreamKind | undefined {
  if (!isObject(part) && typeof part !== 'function') return undefined
  const value: Partial<Iterator<unknown> & ReadableStream & NodeJS.ReadableStream & { ended: unknown }> = part
  const isAsync = Symbol.asyncIterator in value
  const reads = value.getReader ?? (isAsync || Symbol.iterator in value ? (value.next ?? value.read) : undefined)
  // Allow consumed streams, because HTTP clients return them alongside the response body.
  if (typeof reads === 'function') return value.readable === false ? undefined : 'standard'
  const isOfSdk = isAsync && ('toReadableStream' in value || 'abort' in value)
  if (!isOfSdk || value.ended) return undefined
  return 'ended' in value ? 'runner' : 'sdk'
}
