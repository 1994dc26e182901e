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
import { numberOf } from '../terminal.js'
import { readTlsFiles } from '../tls-files.js'
import { parseByteSize } from '../units.js'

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
} as const

/**
 * Settings that the server lacks, and that a deployment may count on. The environment is shared with other programs, so
 * only these variables are rejected, instead of every unknown one.
 */
const UNSUPPORTED =
  /^MTAIO_(WORKERS|MAX_CLIENTS|IDLE_TIMEOUT|HTTP_(PORT|HOST|TOKEN)|SNAPSHOT(_EVERY)?|ON_DAMAGED|LOG_LEVEL)$/

type Setting = keyof typeof SETTINGS
type Option = Setting | 'config'

/** The names of the server options, to pass to `parseOptions`. */
export const NODE_OPTIONS = [...Object.keys(SETTINGS), 'config'] as Option[]
export const NODE_FLAGS = ['json'] as const

export type NodeArguments = { readonly [option in Option]?: string }

export interface NodeSettings {
  readonly node: CacheNodeOptions
  /** How long to keep serving connected clients after a shutdown signal, in milliseconds. */
  readonly drain: number
}

/** @throws CacheConfigError if a setting is invalid or unknown. */
export function settingsOf(values: NodeArguments, env = process.env): NodeSettings {
  checkEnvironment(env)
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

function checkEnvironment(env: NodeJS.ProcessEnv): void {
  for (const [name, value] of Object.entries(env)) {
    // Kubernetes sets MTAIO_HTTP_PORT=tcp://… for a service named mtaio-http.
    if (!UNSUPPORTED.test(name) || !value || value.startsWith('tcp://')) continue
    throw new CacheConfigError(`the server has no option ${name}: unset this environment variable`)
  }
}

/** Reads the config file into a map from property paths, such as `tls.key`, to string values. */
function readConfig(path: string): Map<string, string> {
  const { tls = {}, ...rest } = parseConfig(path)
  const ofTls = Object.entries(Object(tls)).map(([name, value]): [string, unknown] => [`tls.${name}`, value])
  const settings = [...Object.entries(rest), ...ofTls]
  const places: readonly string[] = Object.values(SETTINGS)
  for (const [name, value] of settings) {
    checkKnownOptions({ [name]: value }, places, path)
    if (typeof value !== 'string' && typeof value !== 'number') {
      throw new CacheConfigError(`'${name}' in ${path} must be a string or a number`)
    }
  }
  return new Map(settings.map(([name, value]) => [name, String(value)]))
}

function parseConfig(path: string): Record<string, unknown> {
  const parsed = readJson(path)
  if (isRecord(parsed)) return parsed as Record<string, unknown>
  throw new CacheConfigError(`${path} must be a JSON object, such as {"port": 5000}`)
}

function readJson(path: string): unknown {
  const bytes = readOptionFile(path, '--config')
  try {
    // Without `fatal`, a password in another encoding would silently change.
    return JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(bytes))
  } catch (error) {
    // The parser's error can quote a password, so it's neither shown nor kept as the cause.
    throw new CacheConfigError(
      error instanceof SyntaxError
        ? `${path} is not valid JSON: write an object such as {"port": 5000}, with names and strings in double quotes, each backslash doubled, and no comments or trailing commas`
        : `${path} is not UTF-8 text: if it's UTF-16 or Latin-1, save it as UTF-8`,
    )
  }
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
