/** Recognizes loaded values that reading uses up, so that they can be neither cached nor shared between callers. */

/**
 * Whether a value is a `Response`, an unread stream, or an iterator. A plain object that holds a stream or iterator
 * counts too, as S3's responses do. Other instances aren't searched, because a client may hold a stream of its own.
 */
export function isReadOnce(value: unknown): boolean {
  if (!isObject(value)) return false
  if (('bodyUsed' in value && 'arrayBuffer' in value) || isUnreadStream(value)) return true
  const prototype: object | null = Object.getPrototypeOf(value)
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null) return false
  // Read the descriptors, because a getter may open a connection or throw.
  return Object.keys(value).some((name) => isUnreadStream(Object.getOwnPropertyDescriptor(value, name)?.value))
}

/** It uses `in`, because a client may be a proxy that has a method for every name. */
function isUnreadStream(value: unknown): boolean {
  if (!isObject(value)) return false
  if (!(Symbol.asyncIterator in value))
    return hasMethod(value, 'getReader') || (Symbol.iterator in value && hasMethod(value, 'next'))
  // HTTP clients return a consumed stream alongside its contents.
  if ('readable' in value && value.readable === false) return false
  // A duplex stream is a connection, unless it only transforms its input, as gzip does.
  if ('write' in value) return '_transform' in value
  // An SDK's stream has `toReadableStream`. One with `ended` collects its reply, so it can be asked for it again.
  const isOfSdk = 'toReadableStream' in value && !('ended' in value)
  return isOfSdk || ['getReader', 'read', 'next'].some((name) => hasMethod(value, name))
}

function hasMethod(value: object, name: string): boolean {
  return name in value && typeof (value as Record<string, unknown>)[name] === 'function'
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null
}
