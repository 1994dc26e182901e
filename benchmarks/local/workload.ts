/** The workloads, their keys, and the order in which they are requested. The same for all contenders of a round. */
import { seededRandom, shuffled } from '../measure/random.js'
import { zipfSequence } from '../measure/zipf.js'

export const KEY_FORMS = ['short', 'mixed', 'url', 'sql'] as const
export type KeyForm = (typeof KEY_FORMS)[number]

export interface Workload {
  readonly entries: number
  readonly keys: KeyForm
  readonly ttlSeconds: number
}

export const DEFAULT_WORKLOAD: Workload = { entries: 10_000, keys: 'short', ttlSeconds: 3600 }
/** The workload that all contenders run. The other workloads only compare mtaio with the reference library. */
export const DEFAULT_WORKLOAD_NAME = '10,000 entries'

/** Each differs from the default in one way. The names label the chart. */
export const WORKLOADS: Readonly<Record<string, Workload>> = {
  '1,000 entries': { ...DEFAULT_WORKLOAD, entries: 1000 },
  [DEFAULT_WORKLOAD_NAME]: DEFAULT_WORKLOAD,
  '100,000 entries': { ...DEFAULT_WORKLOAD, entries: 100_000 },
  'keys of five forms': { ...DEFAULT_WORKLOAD, keys: 'mixed' },
  'long URLs as keys': { ...DEFAULT_WORKLOAD, keys: 'url' },
  'SQL as keys': { ...DEFAULT_WORKLOAD, keys: 'sql' },
  'TTL of 30 s': { ...DEFAULT_WORKLOAD, ttlSeconds: 30 },
  'TTL of 5 s': { ...DEFAULT_WORKLOAD, ttlSeconds: 5 },
}

/** The default exponent in the Yahoo! Cloud Serving Benchmark (YCSB). */
const ZIPF_EXPONENT = 0.99

const short = (number: number) => `user:${1_000_000 + number}`
const long = (number: number) => `tenant:0004711:customers:${1_000_000 + number}:profile`
const MIXED = [
  short,
  long,
  (number: number) => `https://api.example.com/v2/orders/${number}?page=1`,
  (number: number) => `${1_000_000 + number}`,
  // Looks like a random UUID, and costs no more to build than the others.
  (number: number) => UUID_HEADS[number & 1023] + UUID_TAILS[(number ^ (number >> 10)) & 1023],
]

const UUID_HEADS = randomDigits(1, /^(.{8})(.{4})(.{3}).*/, '$1-$2-4$3-')
const UUID_TAILS = randomDigits(2, /^(.{3})(.{12}).*/, 'a$1-$2')

function randomDigits(seed: number, pattern: RegExp, replacement: string): string[] {
  const random = seededRandom(seed)
  const word = () => random().toString(16).padStart(8, '0')
  return Array.from({ length: 1024 }, () => (word() + word()).replace(pattern, replacement))
}

/** Builds the nth key in each format, for n below 1,000,000. Each call creates a new string, as a server would. */
export const buildKey: Readonly<Record<KeyForm, (number: number) => string>> = {
  short,
  // 100 characters, of which the last 68 are the same.
  url: (number) =>
    `https://example.com/u/${1_000_000 + number}/orders?status=open&sort=created_at&order=desc&fields=id,total&limit=50`,
  sql: (number) =>
    `SELECT * FROM t WHERE id=${1_000_000 + number} AND deleted_at IS NULL AND paid ORDER BY created_at DESC LIMIT 1000`,
  mixed: (number) => MIXED[number % MIXED.length](number),
}

/**
 * Builds reusable keys as flat strings, like those read from a socket. A concatenated string is a rope until it's first
 * read.
 */
export function preparedKeys(form: KeyForm, from: number, to: number): string[] {
  const build = buildKey[form]
  return Array.from({ length: to - from }, (_, index) => Buffer.from(build(from + index), 'latin1').toString('latin1'))
}

/** Returns `count` Zipf-distributed key numbers below `keys`. The seed determines which keys are hot. */
export function zipf(keys: number, count: number, seed: number): Uint32Array {
  const keyOfRank = shuffled(Array(keys).keys(), seededRandom(seed))
  return zipfSequence(keys, ZIPF_EXPONENT, count, seededRandom(seed + 1)).map((rank) => keyOfRank[rank])
}

export function uniform(keys: number, count: number, seed: number): Uint32Array {
  const random = seededRandom(seed)
  return Uint32Array.from({ length: count }, () => random() % keys)
}
