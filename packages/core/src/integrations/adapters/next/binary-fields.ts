/** Checks and copies the fields of Next.js's cached values that JSON can't represent. */
import { typeTagOf } from '../../../input/realms.js'
import { lossyCodecError } from '../stored-bytes.js'

interface BinaryFields {
  /** A route handler's response. */
  body?: unknown
  /** An optimized image. */
  buffer?: unknown
  /** A page's payload for client-side navigation. */
  rscData?: unknown
  /** The same payload by segment, for prefetching. */
  segmentData?: Map<string, unknown>
}

/** @throws `CacheConfigError` if the cache's codec has converted a field to a type that Next.js can't send. */
export function checkBinaryFields(value: BinaryFields | null | undefined): void {
  const { body, buffer, rscData, segmentData } = value ?? {}
  if ([body, buffer].some((field) => field != null && !isBytes(field))) throw lossyCodecError('binary data')
  if (rscData != null) checkPayload(rscData)
  if (segmentData == null) return
  if (typeTagOf(segmentData) !== 'Map') throw lossyCodecError('a Map')
  segmentData.forEach(checkPayload)
}

/**
 * Returns a page or an image whose payloads have their own memory. Next.js builds the small ones in Node.js's buffer
 * pool, where each would keep a block of up to 64 KiB alive for as long as it's cached.
 */
export function withUnpooledPayloads<Value extends BinaryFields | null | undefined>(value: Value): Value {
  if (value?.buffer != null) return { ...value, buffer: unpooled(value.buffer) }
  if (value?.rscData == null) return value
  const { rscData, segmentData } = value
  const segments = segmentData && new Map([...segmentData].map(([name, payload]) => [name, unpooled(payload)]))
  return { ...value, rscData: unpooled(rscData), ...(segments && { segmentData: segments }) }
}

function unpooled(payload: unknown): unknown {
  const { Buffer } = globalThis as { Buffer?: { from(memory: ArrayBuffer): Uint8Array } }
  const isShared = isBytes(payload) && 'readUInt8' in payload && payload.length < payload.buffer.byteLength
  return isShared && Buffer ? Buffer.from(new Uint8Array(payload).buffer) : payload
}

/** Next.js would mistake a plain `Uint8Array` for a stream. The edge runtime may lack `Buffer`, so check a method. */
function checkPayload(payload: unknown): void {
  if (!isBytes(payload) || !('readUInt8' in payload)) throw lossyCodecError('a Buffer')
}

function isBytes(field: unknown): field is Uint8Array {
  return typeTagOf(field) === 'Uint8Array'
}
