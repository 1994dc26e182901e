/** The options that both HTTP stores share. */

/** Options for `HttpCacheStore` and `WebCacheStorage`. */
export interface HttpStoreOptions {
  /** The maximum size of a response body, in bytes. Larger responses aren't cached. @defaultValue 5 MiB */
  maxEntrySize?: number | undefined
  /** Called when a cache operation fails. The request continues as if it were a cache miss. */
  onError?: ((error: unknown) => void) | undefined
}

export const OPTIONS = ['maxEntrySize', 'onError'] as const
