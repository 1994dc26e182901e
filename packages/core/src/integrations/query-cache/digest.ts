import crypto from 'node:crypto'

/** Hashes text for a cache key. The hash must be collision resistant, because end users control query values. */
export function digestOf(text: string): string {
  return crypto.hash('sha256', text, 'base64url')
}
