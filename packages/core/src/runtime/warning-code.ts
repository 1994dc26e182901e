/**
 * The `code` of each process warning. Users look codes up in docs/debugging.md and pass them to `--disable-warning`, so
 * never rename one.
 */
export type WarningCode =
  | 'MTAIO_ADAPTER_ERROR'
  | 'MTAIO_ARGUMENTS_CHANGED'
  | 'MTAIO_CACHE_ERROR'
  | 'MTAIO_CALLBACK_FAILED'
  | 'MTAIO_CANCELED_REFRESH'
  | 'MTAIO_DURATION_UNIT'
  | 'MTAIO_HUNG_LOAD'
  | 'MTAIO_MISSED_INVALIDATION'
  | 'MTAIO_MISSING_COMMIT'
  | 'MTAIO_REPEATED_LOAD'
  | 'MTAIO_SQLITE_LIMIT'
  | 'MTAIO_STREAM_RESULT'
  | 'MTAIO_TAG_INHERITANCE'
  | 'MTAIO_UNCACHED_CALL'
  | 'MTAIO_VERIFY_HITS'
