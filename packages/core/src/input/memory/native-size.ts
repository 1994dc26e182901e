/**
 * Estimates the memory that built-in objects hold outside their properties. They're recognized by their type tag,
 * because the global classes may be missing, or belong to another implementation, as in jsdom.
 */
import { sizeOfLeaf, sizeOfString } from './leaf-size.js'

/** Bytes for the offsets of a parsed URL's parts. */
const URL_PARTS = 150
/** Bytes for the record of one header, query parameter, or form field, excluding its text. */
const PAIR = 80
/** Bytes for a form, or for a URL's `searchParams`, with the spare capacity of its list. */
const PAIR_LIST = 200
/** Bytes for a parameter in a URL's `searchParams`: two pointers and two string headers. */
const PARAMETER = 56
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
  readonly search?: string
}

type Pairs = Iterable<[string, string | BuiltIn]>

export function nativeSizeOf(node: BuiltIn): number {
  if (node instanceof RegExp) return REGEXP + REGEXP_CHARACTER * node.source.length
  // Check first, because a `Proxy` may throw when a missing property is read.
  const type = Symbol.toStringTag in node && node[Symbol.toStringTag]
  if (typeof type !== 'string') return 0
  if (type.startsWith('Temporal.')) return TEMPORAL
  if (type === 'URL') return URL_PARTS + sizeOfLeaf(node.href) + sizeOfParsedQuery(node.search)
  if (type === 'FormData') return PAIR_LIST + sizeOfPairs(node as Pairs)
  if (type === 'Headers' || type === 'URLSearchParams') return sizeOfPairs(node as Pairs)
  const hasBytes = type === 'Blob' || type === 'File' || type === 'SharedArrayBuffer'
  if (hasBytes) return Number(node.size ?? node.byteLength) || 0
  return TYPICAL.get(type) ?? (type.startsWith('Intl.') ? OTHER_INTL : 0)
}

/**
 * A URL keeps a second, parsed copy of its query once `searchParams` has been read. Checking for that copy would create
 * it, and any reader can do so later, so it's always counted.
 */
function sizeOfParsedQuery(search: string | undefined): number {
  return search ? PAIR_LIST + PARAMETER * search.split('&').length + search.length : 0
}

function sizeOfPairs(pairs: Pairs): number {
  let size = 0
  for (const [name, value] of pairs) {
    size += PAIR + sizeOfString(name) + (typeof value === 'string' ? sizeOfString(value) : nativeSizeOf(value))
  }
  return size
}
