/** The types that programs for release 0.1 import. */
import type { CacheEntry as Entry } from '@mtaio/core'
import type { EncryptionKey } from '../../../codec/encryption.js'
import type { CallOptions } from '../../../front/types.js'
import type { Consistency } from '../../server/quorums.js'
import type { NodeInput, NodeOptions } from '../../transport/node-address.js'

/** @deprecated Use `CallOptions`. */
export type CallSettings = CallOptions

/** @deprecated Use `Consistency`. */
export type CallConsistency = Consistency

/** @deprecated Import it from `@mtaio/core`. */
export type CacheEntry<T> = Entry<T>

/** @deprecated Write `{ signal }`. */
export interface RepairOptions {
  readonly signal?: AbortSignal | undefined
}

/** @deprecated Write `compression: true`. These settings have no effect. */
export interface CompressionOptions {
  algorithm?: 'deflate' | 'brotli' | undefined
  threshold?: number | undefined
  level?: number | undefined
}

/** @deprecated Write `encryption: [newKey, oldKey]`. Keys need no ids. */
export interface EncryptionOptions {
  /** The first encrypts, and all decrypt. */
  keys: readonly { readonly id: string; readonly key: EncryptionKey }[]
  /** Also reads values that are not encrypted. Whoever writes to a server can then make up values. @defaultValue false */
  acceptPlain?: boolean | undefined
}

/** @deprecated Use `NodeOptions`. All nodes hold the same share of the keys. */
export interface WeightedNode extends NodeOptions {
  readonly weight?: number | undefined
}

/** A list in which nodes have weights. */
export type DeprecatedNodes = readonly (NodeInput | WeightedNode)[]
