/** Key masking and trace types that are kept for backward compatibility. */

/** Matches a key's alphabetic prefix, such as `user:` in `user:123`. The rest of the key may be personal data. */
const KIND = /^[A-Za-z][A-Za-z_-]{0,31}[:/|#.]/

/**
 * Masks everything after a key's prefix, so `'user:123'` becomes `'user:*'`. A key without a prefix becomes `'*'`. You
 * can pass this function as the `showKey` option of `traceCaches`.
 */
export function keyTemplate(key: string): string {
  return `${KIND.exec(key)?.[0] ?? ''}*`
}

/** @deprecated Caches don't publish to tracing channels. Use `traceCaches` or events. */
export interface CacheTrace {
  readonly cache: string
  readonly namespace: string
  readonly operation: string
  readonly key: string | undefined
  keys?: number | undefined
  isHit?: boolean | undefined
  hits?: number | undefined
  attempts?: number | undefined
}
