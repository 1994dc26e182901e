/**
 * Small JSON documents that multiple clients update on one server using compare-and-swap.
 *
 * A document is stored as a tombstone record with the JSON appended, so that it can use the ordinary write script
 * (`APPLY`). That script already compares versions, and stores tombstones even when the server is out of memory.
 */
import type { CacheError } from '@mtaio/exceptions'
import { murmur3 } from '../../../store/hash.js'
import { DELETION, encodeRecord, hasVersion, STAMPS_AT, VERSION_AT } from '../../format/envelope.js'
import { KeySpace } from '../../format/keys.js'
import { NO_MARKERS, Opcode } from '../../format/script-arguments.js'
import { copyVersion, makeVersion, NO_VERSION, timeOf } from '../../format/version.js'
import type { Reply } from '../../transport/protocol/reply.js'
import type { Server } from '../server.js'

export interface Document {
  readonly content: unknown
  /** The time to live in ms, or 0 for no expiration. */
  readonly ttl: number
}

/** The maximum number of compare-and-swap attempts when other clients keep updating the document first. */
const MAX_CONFLICTS = 20

/** Parses a stored document. Returns `undefined` if it's missing or corrupt. */
export function contentOf(reply: Reply | undefined): unknown {
  if (!(reply instanceof Uint8Array)) return undefined
  try {
    return JSON.parse(Buffer.from(reply.subarray(STAMPS_AT)).toString())
  } catch {
    return undefined
  }
}

/**
 * Updates a document without keeping the process alive. Resolves to an error on failure.
 *
 * @param change - returns the new document, or `undefined` to leave it unchanged; called again after each conflict
 */
export async function changeDocument(
  server: Server,
  key: string,
  change: (content: unknown) => Document | undefined,
): Promise<CacheError | undefined> {
  const { time, root } = server.deps
  const place = new KeySpace(root).placeOf(key)
  for (let conflicts = 0; conflicts < MAX_CONFLICTS; conflicts++) {
    const { reply, error } = await server.internalKeys.get(key)
    if (error !== undefined) return error
    const document = change(contentOf(reply))
    if (document === undefined) return undefined
    const expected = reply instanceof Uint8Array && hasVersion(reply) ? copyVersion(reply, VERSION_AT) : NO_VERSION
    const json = JSON.stringify(document.content)
    // The script treats a write with the stored version as a resend, and reports success. Two different changes that
    // this client makes in the same millisecond therefore need different versions, or one is lost.
    const edition = murmur3(json, 0) & 0xffff
    const version = makeVersion(Math.max(Math.floor(time.now()), timeOf(expected) + 1), 0, time.clientId, edition)
    const envelope = Buffer.concat([encodeRecord(DELETION, version, place), Buffer.from(json)])
    const write = { action: Opcode.store, key, envelope, ttl: document.ttl, markers: NO_MARKERS, expected }
    const applied = await server.slotStrategy.apply(server, [write], {
      deadline: server.probeDeadline,
      background: true,
    })
    if (applied.error !== undefined || applied.outcomes[0]!.kind === 'done') return applied.error
  }
  return server.catchingUp(`could not update ${key} because too many clients are changing it concurrently`)
}
