/** Turns the options that `CacheNode` had in release 0.1 into those of today. */
import type { TlsOptions } from 'node:tls'
import type { Duration } from '@mtaio/core'
import { isRecord } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { removedError, withoutIgnored } from '../front/removed.js'

/** Earlier options of `CacheNode`: see CHANGELOG.md. */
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

/** @deprecated Write `{ key, cert, ca, requestCert: true }`. */
export interface NodeTlsOptions {
  readonly key: string | Uint8Array
  readonly cert: string | Uint8Array
  /** The authorities whose clients are let in. Every client has to show a certificate. */
  readonly clientCa?: string | Uint8Array | undefined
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
  snapshot: 'a node keeps nothing over a restart; use Valkey or Redis',
  http: 'check health with PING, and read getStats()',
  clock: 'a node reads Date.now(); fake that in tests',
}

/** Returns what the check of names is to see. @throws CacheConfigError for an option whose machinery is gone */
export function withoutEarlierNodeOptions<O extends object>(given: O): Omit<O, keyof typeof IGNORED>
export function withoutEarlierNodeOptions(given: object): object {
  if (!isRecord(given)) return given
  const options: Record<string, unknown> = { ...withoutIgnored(given, IGNORED) }
  for (const [name, wayOut] of Object.entries(REMOVED)) {
    // `workers: 0` was the default.
    if (options[name]) throw removedError(`the option \`${name}\` of CacheNode`, wayOut)
    delete options[name]
  }
  return options
}

/** Node would ignore `clientCa`, and let in clients without a certificate. @throws CacheConfigError if it is empty */
export function currentTlsOptions(given: TlsOptions | NodeTlsOptions | undefined): TlsOptions | undefined {
  if (!isRecord(given) || !('clientCa' in given) || given.clientCa === undefined) return given as TlsOptions | undefined
  const { clientCa, ...options } = given
  if (!clientCa?.length) throw new CacheConfigError('tls.clientCa must be PEM, as a string or bytes')
  return { ...(options as TlsOptions), ca: Buffer.from(clientCa), requestCert: true, rejectUnauthorized: true }
}

/** @deprecated Throws. Use `CacheNode`. */
export class NodeEngine {
  constructor(_options?: object) {
    throw removedError('NodeEngine', 'start a CacheNode with `port: 0`, and connect to its address')
  }
}
