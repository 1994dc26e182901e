/** Converts, ignores, or rejects the deprecated `CacheNode` options. */
import type { TlsOptions } from 'node:tls'
import type { Duration } from '@mtaio/core'
import { isRecord } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { removedError, withoutIgnored } from '../shared-cache/removed-features.js'

/** Deprecated `CacheNode` options, which are accepted but ignored. */
export interface DeprecatedNodeOptions {
  /** @deprecated Has no effect. */
  readonly maxClients?: number | undefined
  /** @deprecated Has no effect. */
  readonly maxTracked?: number | undefined
  /** @deprecated Has no effect. */
  readonly idleTimeout?: Duration | undefined
  /** @deprecated Has no effect. */
  readonly logger?: object | undefined
}

/** @deprecated Use the Node.js TLS options: `{ key, cert }`. Replace any `clientCa` with `ca` and `requestCert: true`. */
export interface NodeTlsOptions {
  /** The server's private key, in PEM format. */
  readonly key: string | Uint8Array
  /** The server's certificate, in PEM format. */
  readonly cert: string | Uint8Array
  /**
   * The trusted certificate authorities, in PEM format. If set, every client must present a certificate signed by one
   * of them.
   */
  readonly clientCa?: string | Uint8Array | undefined
  /** The passphrase for an encrypted `key`. */
  readonly passphrase?: string | undefined
}

const IGNORED = {
  maxClients: 'the limit is fixed',
  maxTracked: 'the limit is fixed',
  idleTimeout: 'idle clients stay connected',
  logger: 'a node logs nothing; read getStats()',
}
const REMOVED = {
  workers: 'a node uses one core; start several nodes, or use Valkey or Redis',
  users: 'give `password`, or use the ACLs of Valkey or Redis',
  snapshot: 'entries do not survive a restart; use Valkey or Redis',
  http: 'check health with PING, and read getStats()',
  clock: 'a node reads Date.now(); fake that in tests',
}

/**
 * Strips deprecated options so that they aren't reported as unknown. @throws CacheConfigError if one enables a removed
 * feature
 */
export function withoutEarlierNodeOptions<O extends object>(given: O): Omit<O, keyof typeof IGNORED>
export function withoutEarlierNodeOptions(given: object): object {
  if (!isRecord(given)) return given
  const options: Record<string, unknown> = { ...withoutIgnored(given, IGNORED) }
  for (const [name, wayOut] of Object.entries(REMOVED)) {
    // Falsy values, such as `workers: 0`, leave the removed feature off, so they're still accepted.
    if (options[name]) throw removedError(`the \`${name}\` option of CacheNode`, wayOut)
    delete options[name]
  }
  return options
}

/**
 * Converts `clientCa` to standard TLS options. Node.js would ignore it and accept clients without a certificate.
 * @throws CacheConfigError if `clientCa` is empty
 */
export function currentTlsOptions(given: TlsOptions | NodeTlsOptions | undefined): TlsOptions | undefined {
  if (!isRecord(given) || !('clientCa' in given) || given.clientCa === undefined) return given as TlsOptions | undefined
  const { clientCa, ...options } = given
  if (!clientCa?.length) throw new CacheConfigError('tls.clientCa must be PEM, as a string or bytes')
  return { ...(options as TlsOptions), ca: Buffer.from(clientCa), requestCert: true, rejectUnauthorized: true }
}

/** @deprecated The constructor always throws. Use `CacheNode` instead. */
export class NodeEngine {
  constructor(_options?: object) {
    throw removedError('NodeEngine', 'start a CacheNode with `port: 0`, and connect to its address')
  }
}
