/**
 * Recorded data must never be edited. The checksum detects even edits that a read would miss, such as in a tombstone.
 */
import { createHash } from 'node:crypto'
import type { RecordedData } from '../recorded.js'

export function checksumOf({ cases, dump, file }: RecordedData): string {
  return sha256Of(JSON.stringify({ cases, dump, file }))
}

export function sha256Of(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('hex')
}
