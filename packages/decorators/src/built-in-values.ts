/** What identifies a Date, a Map, a typed array and the other built-in objects in a key. */
import { nodeModule } from './node-modules.js'

export type Encode = (value: unknown) => string

/** Up to this many elements, listing the properties of a typed array is cheaper than finding that it has no others. */
const FEW_ELEMENTS = 1024
const HEX_DIGITS = /* @__PURE__ */ Uint8Array.from('0123456789abcdef', (digit) => digit.charCodeAt(0))

function members(value: Iterable<unknown>, encode: Encode, ignoresOrder: boolean): string {
  const texts = Array.from(value, encode)
  return (ignoresOrder ? texts.sort() : texts).join()
}

/** Makes one string: a string for each byte would take thirty times the memory. */
function hexOf(bytes: Uint8Array): string {
  const digits = new Uint8Array(2 * bytes.length)
  for (let index = 0; index < bytes.length; index++) {
    digits[2 * index] = HEX_DIGITS[bytes[index]! >> 4]!
    digits[2 * index + 1] = HEX_DIGITS[bytes[index]! & 0xf]!
  }
  return new TextDecoder().decode(digits)
}

const hexOfView = ({ buffer, byteOffset, byteLength }: ArrayBufferView): string =>
  hexOf(new Uint8Array(buffer, byteOffset, byteLength))
const INTEGERS = [Int8Array, Uint8Array, Uint8ClampedArray, Int16Array, Uint16Array, Int32Array, Uint32Array]
// Not every runtime has a Buffer.
const VIEWS = [...INTEGERS, Float32Array, Float64Array, BigInt64Array, BigUint64Array, globalThis.Buffer ?? DataView]

/** What instances hold, by their exact prototype: those of a subclass may hold more. */
export const BUILT_IN = new Map<object | null, (value: never, encode: Encode, ignoresOrder: boolean) => string>([
  [Date.prototype, (date: Date) => `${date.getTime()}`],
  [RegExp.prototype, (regexp: RegExp, encode) => encode([regexp.source, regexp.flags, regexp.lastIndex])],
  [URL.prototype, (url: URL, encode) => encode(url.href)],
  [URLSearchParams.prototype, (parameters: URLSearchParams, encode) => encode(`${parameters}`)],
  [Map.prototype, members],
  [Set.prototype, members],
  [ArrayBuffer.prototype, (buffer: ArrayBuffer) => hexOf(new Uint8Array(buffer))],
  ...[DataView, ...VIEWS].map((View) => [View.prototype, hexOfView] as const),
])

/** Returns the length of a typed array, and 0 for any other object. */
export function countElements(value: object): number {
  return ArrayBuffer.isView(value) ? ((value as Partial<Uint8Array>).length ?? 0) : 0
}

/**
 * Whether the value is a large typed array without further properties. The language can tell that only by making a string of
 * each index. Node's comparison skips the indices; it sees enumerable properties only.
 */
export function isBareTypedArray(value: object): boolean {
  if (countElements(value) <= FEW_ELEMENTS || Object.getOwnPropertySymbols(value).length > 0) return false
  return nodeModule('node:util')?.isDeepStrictEqual(value, (value as Uint8Array).subarray()) ?? false
}
