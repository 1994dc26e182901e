/**
 * Estimates the memory that built-in objects hold outside their properties. They're recognized by their type tag,
 * because the global classes may be missing, or belong to another implementation, as in jsdom.
 */
import { sizeOfLeaf, sizeOfString } from './leaf-size.js'

/** Bytes for the offsets of a parsed URL's parts. */
const URL_PARTS = 150
/** Bytes for the record of one header or query parameter, excluding its text. */
const PAIR = 80
/** Bytes outside the heap for any Temporal object. On Node.js 26, they range from 240 to 340. */
const TEMPORAL = 280
/** Bytes for a regular expression that has run, and for the machine code of each character in its source. */
const REGEXP = 600
const REGEXP_CHARACTER = 25
/** Typical bytes for objects that have been used, measured on Node.js 26. */
const TYPICAL = /* @__PURE__ */ new Map([
  // It takes 33 kB, or 87 kB after `formatRange`.
  ['Intl.DateTimeFormat', 48_000],
  ['Intl.RelativeTimeFormat', 12_000],
  ['Intl.NumberFormat', 9000],
  ['Intl.PluralRules', 8000],
  ['Intl.Segmenter', 8000],
  ['URLPattern', 2000],
  ['CryptoKey', 600],
  ['KeyObject', 400],
])
const OTHER_INTL = 1200

interface BuiltIn {
  readonly [Symbol.toStringTag]?: unknown
  readonly size?: number
  readonly byteLength?: number
  readonly href?: string
}

export function nativeSizeOf(node: BuiltIn): number {
  if (node instanceof RegExp) return REGEXP + REGEXP_CHARACTER * node.source.length
  // Check first, because a `Proxy` may throw when a missing property is read.
  const type = Symbol.toStringTag in node && node[Symbol.toStringTag]
  if (typeof type !== 'string') return 0
  if (type.startsWith('Temporal.')) return TEMPORAL
  if (type === 'URL') return URL_PARTS + sizeOfLeaf(node.href)
  if (type === 'Headers' || type === 'URLSearchParams') return sizeOfPairs(node as Iterable<[string, string]>)
  const hasBytes = type === 'Blob' || type === 'File' || type === 'SharedArrayBuffer'
  if (hasBytes) return Number(node.size ?? node.byteLength) || 0
  return TYPICAL.get(type) ?? (type.startsWith('Intl.') ? OTHER_INTL : 0)
}

function sizeOfPairs(pairs: Iterable<[string, string]>): number {
  let size = 0
  for (const [name, value] of pairs) size += PAIR + sizeOfString(name) + sizeOfString(value)
  return size
}
