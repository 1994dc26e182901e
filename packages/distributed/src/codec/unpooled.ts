/** Separates long-lived bytes from the larger blocks of memory that they arrive in. */

/**
 * Prepares a value to be kept for a long time. A small `Buffer` is part of Node.js's shared pool, and would keep a whole
 * block of up to 64 KiB in memory, so it's replaced with a copy. Any other value is returned unchanged.
 */
export function unpooled<T>(value: T): T {
  if (!Buffer.isBuffer(value) || value.length === value.buffer.byteLength) return value
  const copy = Buffer.allocUnsafeSlow(value.length)
  copy.set(value)
  return copy as T
}
