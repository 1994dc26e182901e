/** Deprecated types, kept so that existing imports still compile. */
import type { CacheEntry as Entry } from '@mtaio/core'
import type { EncryptionKey } from '../../../codec/encryption.js'
import type { CallOptions } from '../../../shared-cache/types.js'
import type { Consistency } from '../../per-server/quorums.js'
import type { NodeInput, NodeOptions } from '../../transport/node-address.js'

/** @deprecated Use `CallOptions`. */
export type CallSettings = CallOptions

/** @deprecated Use `Consistency`. */
export type CallConsistency = Consistency

/** @deprecated Import it from `@mtaio/core`. */
export type CacheEntry<T> = Entry<T>

/** @deprecated Pass `{ signal }` directly. */
export interface RepairOptions {
  /** Cancels the repair, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined
}

/** @deprecated Use `compression: true`. These settings have no effect. */
export interface CompressionOptions {
  /** Has no effect. Compression always uses deflate. */
  algorithm?: 'deflate' | 'brotli' | undefined
  /** Has no effect. Compression applies to values of 1 KiB or more. */
  threshold?: number | undefined
  /** Has no effect. The compression level is fixed. */
  level?: number | undefined
}

/**
 * @deprecated Use `encryption: [newKey, oldKey]`. Keys don't need IDs. That form rejects unencrypted entries, so if you
 *   use `acceptPlain`, wait until they have expired or been rewritten.
 */
export interface EncryptionOptions {
  /** The encryption keys. The first is used to encrypt, and any of them can decrypt. */
  keys: readonly { readonly id: string; readonly key: EncryptionKey }[]
  /**
   * Also accepts unencrypted values, which lets anyone with write access to a server forge them. @defaultValue false
   */
  acceptPlain?: boolean | undefined
}

/** @deprecated Use `NodeOptions`. Weights are ignored, and keys are distributed evenly across servers. */
export interface WeightedNode extends NodeOptions {
  readonly weight?: number | undefined
}

/** A server list that may include the deprecated `weight` property. */
export type DeprecatedNodes = readonly (NodeInput | WeightedNode)[]
