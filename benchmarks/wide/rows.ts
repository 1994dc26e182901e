/** The rows of the table: which operation runs on which backend, and with which values. */
import type { BackendName } from './backends.js'
import type { CACHE_OPERATIONS } from './cache-operations.js'
import type { FEATURE_OPERATIONS } from './feature-operations.js'
import type { ValueKind } from './values.js'

export type OperationName = keyof typeof CACHE_OPERATIONS | keyof typeof FEATURE_OPERATIONS

export interface Row {
  readonly backend: BackendName
  readonly operation: OperationName
  /** Absent if the operation stores no value. */
  readonly value?: ValueKind
  /** The number of keys per call. Absent if the operation takes one key. */
  readonly batch?: number
}

const SMALL: ValueKind = { shape: 'rows', size: 200 }
const LIST: ValueKind = { shape: 'rows', size: 10_000 }
const LONG_LIST: ValueKind = { shape: 'rows', size: 1_000_000 }
const PAGE: ValueKind = { shape: 'text', size: 100_000 }
/** Above this many bytes per call, a row is heavy. */
const MAX_LIGHT_BYTES = 10_000

export const ROWS: readonly Row[] = [
  ...on('redis', [
    { operation: 'get', value: SMALL },
    { operation: 'get', value: LIST },
    { operation: 'get', value: LONG_LIST },
    { operation: 'get', value: PAGE },
    { operation: 'set', value: SMALL },
    { operation: 'set', value: LIST },
    { operation: 'set', value: LONG_LIST },
    { operation: 'set', value: PAGE },
    { operation: 'miss', value: SMALL },
    { operation: 'getMany', value: SMALL, batch: 100 },
    { operation: 'getMany', value: SMALL, batch: 10_000 },
    { operation: 'setMany', value: SMALL, batch: 100 },
    { operation: 'setMany', value: SMALL, batch: 10_000 },
    { operation: 'has', value: SMALL },
    { operation: 'touch', value: SMALL },
    { operation: 'add', value: SMALL },
    { operation: 'increment' },
    { operation: 'set+delete', value: SMALL },
    { operation: 'set+take', value: SMALL },
    { operation: 'delete-missing' },
    { operation: 'deleteMany', batch: 100 },
    { operation: 'memoized-hit', value: SMALL },
    { operation: 'memoized-query', value: LIST },
    { operation: 'invalidate' },
    { operation: 'cacheEvict' },
    { operation: 'cachePut', value: SMALL },
    { operation: 'session-touch', value: SMALL },
    { operation: 'session-save', value: SMALL },
    { operation: 'rate-limit' },
    { operation: 'withLock' },
  ]),
  ...on('near', [{ operation: 'get', value: LIST }]),
  ...on('memory', [
    { operation: 'get', value: SMALL },
    { operation: 'get', value: LIST },
    { operation: 'set', value: SMALL },
    { operation: 'set', value: LIST },
  ]),
  ...on('sqlite', [
    { operation: 'get', value: SMALL },
    { operation: 'get', value: LONG_LIST },
    { operation: 'set', value: SMALL },
    { operation: 'miss', value: SMALL },
    { operation: 'getMany', value: SMALL, batch: 10_000 },
    { operation: 'setMany', value: SMALL, batch: 10_000 },
    { operation: 'set+delete', value: SMALL },
  ]),
]

/** A heavy row moves so much data per call that it gets few keys, and by default runs only one call at a time. */
export function isHeavy(row: Row): boolean {
  return bytesPerCall(row) > MAX_LIGHT_BYTES
}

export function bytesPerCall({ value = SMALL, batch = 1 }: Row): number {
  return value.size * batch
}

function on(backend: BackendName, rows: readonly Omit<Row, 'backend'>[]): Row[] {
  return rows.map((row) => ({ backend, ...row }))
}
