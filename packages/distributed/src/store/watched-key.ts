/**
 * Returns the key that `cachePut` reads to notice invalidations of `key`. It's never written, and matches the same
 * prefixes. See `../shared-cache/transactions/guarded-backend.ts`.
 */
export function watchedKeyOf(key: string): string {
  return `${key}#watched`
}
