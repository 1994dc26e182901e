/**
 * Resolves the settings for `mtaio node` and `mtaio cluster`. Options override environment variables, which override
 * the config file.
 */
import type { TlsOptions } from 'node:tls'
import { checkKnownOptions, isRecord, parseDurationOrZero } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { POLICIES } from '@mtaio/policies'
import type { CacheNodeOptions } from '../../embedded/index.js'
import { readOptionFile } from '../option-file.js'
import { parsePolicy } from '../policy-names.js'
import { numberOf, warn } from '../terminal.js'
import { readTlsFiles } from '../tls-files.js'
import { parseByteSize } from '../units.js'
import { mistakeInJson } from './json-mistake.js'

/** Maps each CLI option to its property path in the `--config` file. */
const SETTINGS = {
  port: 'port',
  host: 'host',
  'max-memory': 'maxMemory',
  'max-size': 'maxSize',
  policy: 'evictionPolicy',
  password: 'password',
  'tls-key': 'tls.key',
  'tls-cert': 'tls.cert',
  'tls-client-ca': 'tls.clientCa',
  'tls-passphrase': 'tls.passphrase',
  drain: 'drain',
  // This option is accepted but ignored, because the server doesn't log.
  'log-level': 'logLevel',
} as const

const USE_REDIS = 'run Valkey or Redis, which has'
const USE_TOP = 'check a node with mtaio top --once, and get its statistics with --json'
const USE_DASHBOARD = 'run mtaio dashboard --url HOST:PORT alongside the server'
const USE_SNAPSHOTS = `a node starts empty; for entries that survive a restart, ${USE_REDIS} snapshots`

/** Maps each removed option to its config file property and the alternative to suggest. */
const REMOVED = {
  workers: ['workers', 'a node is one process; run several with mtaio cluster, or run Valkey or Redis'],
  'max-clients': [
    'maxClients',
    `the server accepts up to 10,000 clients; for a different limit, ${USE_REDIS} maxclients`,
  ],
  'idle-timeout': ['idleTimeout', `the server keeps idle connections open; to close them, ${USE_REDIS} timeout`],
  'http-port': ['http', USE_TOP],
  'http-host': ['http', USE_TOP],
  'http-token': ['http', USE_TOP],
  'dashboard-token': [undefined, USE_DASHBOARD],
  snapshot: ['snapshot', USE_SNAPSHOTS],
  'snapshot-every': ['snapshot', USE_SNAPSHOTS],
  'on-damaged': ['snapshot', USE_SNAPSHOTS],
} as const

type Setting = keyof typeof SETTINGS
type Option = Setting | keyof typeof REMOVED | 'config'

/** The names of the server options, to pass to `parseOptions`. */
export const NODE_OPTIONS = [...Object.keys(SETTINGS), ...Object.keys(REMOVED), 'config'] as Option[]
export const NODE_FLAGS = ['json', 'dashboard'] as const

export type NodeArguments = { readonly [option in Option]?: string } & { readonly dashboard?: boolean }

export interface NodeSettings {
  readonly node: CacheNodeOptions
  /** How long to keep serving connected clients after a shutdown signal, in milliseconds. */
  readonly drain: number
}

/** @throws CacheConfigError if a setting is invalid or no longer supported. */
export function settingsOf(values: NodeArguments, env = process.env): NodeSettings {
  refuseRemoved(values, env)
  const path = values.config ?? fromEnvironment('config', env)
  const file = path === undefined ? new Map<string, string>() : readConfig(path)
  const given = (name: Setting): string | undefined =>
    values[name] ?? fromEnvironment(name, env) ?? file.get(SETTINGS[name])
  const maxMemory = given('max-memory')
  const node = {
    host: given('host'),
    port: numberOf(given('port'), '--port'),
    // Text that is not a size is passed on, so that the node's error quotes it.
    maxMemory: maxMemory === undefined ? undefined : (parseByteSize(maxMemory) ?? maxMemory),
    maxSize: numberOf(given('max-size'), '--max-size'),
    evictionPolicy: POLICIES[parsePolicy(given('policy') ?? 'lru')],
    password: given('password'),
    tls: tlsOf(given),
  }
  return { node, drain: parseDurationOrZero(given('drain') ?? 0, '--drain') }
}

function variableOf(option: string): string {
  return `MTAIO_${option.replaceAll('-', '_').toUpperCase()}`
}

function fromEnvironment(option: string, env: NodeJS.ProcessEnv): string | undefined {
  const value = env[variableOf(option)] || undefined
  // Kubernetes and Docker links set MTAIO_PORT=tcp://… for a service named mtaio.
  return option === 'port' && value?.includes('://') ? undefined : value
}

function refuseRemoved(values: NodeArguments, env: NodeJS.ProcessEnv): void {
  if (values.dashboard) throw new CacheConfigError(`--dashboard is no longer supported: ${USE_DASHBOARD}`)
  for (const [option, [, wayOut]] of Object.entries(REMOVED)) {
    const isUsed = (value: string | undefined): boolean =>
      value !== undefined && !(option === 'workers' && value === '0')
    if (isUsed(values[option as Option])) throw new CacheConfigError(`--${option} is no longer supported: ${wayOut}`)
    // For backward compatibility, environment variables for removed options only cause a warning. MTAIO_DASHBOARD_TOKEN
    // is exempt because `mtaio dashboard` still uses it.
    if (option !== 'dashboard-token' && isUsed(fromEnvironment(option, env))) {
      warn(`${variableOf(option)} is ignored: ${wayOut}`)
    }
  }
}

/** Reads the config file into a map from property paths, such as `tls.key`, to string values. */
function readConfig(path: string): Map<string, string> {
  const { tls = {}, ...rest } = parseConfig(path)
  const ofTls = Object.entries(Object(tls)).map(([name, value]): [string, unknown] => [`tls.${name}`, value])
  const settings = [...Object.entries(rest), ...ofTls].filter(([name, value]) => name !== 'workers' || value !== 0)
  const places: readonly string[] = Object.values(SETTINGS)
  for (const [name, value] of settings) {
    const [, wayOut] = Object.values(REMOVED).find(([place]) => place === name) ?? []
    if (wayOut !== undefined) throw new CacheConfigError(`'${name}' in ${path} is no longer supported: ${wayOut}`)
    if (name === 'users')
      throw new CacheConfigError(`'users' in ${path} is no longer supported: set 'password', or ${USE_REDIS} ACLs`)
    checkKnownOptions({ [name]: value }, places, path)
    if (typeof value !== 'string' && typeof value !== 'number') {
      throw new CacheConfigError(`'${name}' in ${path} must be a string or a number`)
    }
  }
  return new Map(settings.map(([name, value]) => [name, String(value)]))
}

function parseConfig(path: string): Record<string, unknown> {
  const text = readOptionFile(path, '--config')
  const mistake = text.trim() === '' ? 'it is empty' : mistakeInJson(text)
  if (mistake !== undefined) throw new CacheConfigError(`${path} is not valid JSON: ${mistake}`)
  const parsed: unknown = JSON.parse(text)
  if (isRecord(parsed)) return parsed as Record<string, unknown>
  throw new CacheConfigError(`${path} must be a JSON object, such as {"port": 5000}`)
}

function tlsOf(given: (name: Setting) => string | undefined): TlsOptions | undefined {
  const [key, cert, ca] = (['tls-key', 'tls-cert', 'tls-client-ca'] as const).map(given)
  if (key === undefined && cert === undefined && ca === undefined) return undefined
  if (key === undefined || cert === undefined) throw new CacheConfigError('TLS needs both --tls-key and --tls-cert')
  const passphrase = given('tls-passphrase')
  return {
    ...readTlsFiles({ key, cert, ca }, 'server', passphrase),
    passphrase,
    requestCert: ca !== undefined,
  }
}
