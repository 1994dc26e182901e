import crypto from 'node:crypto'

/** Hashes text for a cache key. The hash must be collision resistant, because end users control query values. */
export function digestOf(text: string): string {
  // `crypto.hash` (Node.js 20.12 and later) is faster because it doesn't allocate a `Hash` object.
  return crypto.hash?.('sha256', text, 'base64url') ?? crypto.createHash('sha256').update(text).digest('base64url')
}
