/** Sends format 1 writes to one server, using scripts that every embedded server supports. */

import { checksumSeed, hasVersion, MIN_TTL, type StoredRecord, VERSION_AT } from '../format/envelope.js'
import { keysOf, NO_MARKERS, Opcode } from '../format/script-arguments.js'
import {
  compareVersions,
  copyVersion,
  instantOf,
  NO_VERSION,
  newest,
  timeOf,
  VERSION_BYTES,
  type Version,
  writerOf,
} from '../format/version.js'
import { UNCERTAINTY } from '../per-server/fence.js'
import {
  type Applied,
  type ApplyOptions,
  DONE,
  type Failure,
  type Incremented,
  type IncrementRequest,
  type Write,
  type WriteOutcome,
} from '../per-server/format.js'
import type { CommandResult, RemoteServer } from '../per-server/remote-server.js'
import { isLuaRefusal } from '../per-server/script-runner.js'
import { unexpectedReplyError } from '../transport/errors.js'
import type { Reply } from '../transport/reply.js'
import type { SendOptions } from '../transport/transport.js'
import {
  argumentsOf,
  type ConditionalWrite,
  INCREMENT_FORMAT_1,
  SET_IF_NEWER,
  SET_IF_NEWEST,
} from './format-1-scripts.js'
import { AHEAD, clearedKeysOf } from './format-1-timestamps.js'
import { oldLayoutOf } from './old-layout.js'

/** One key of the script, and the index of the write that it belongs to. */
type Condition = ConditionalWrite & { readonly key: string; readonly index: number; readonly isTimestamp?: true }

/** Embedded servers that know only the scripts of format 1. */
export type OldServers = WeakSet<RemoteServer>

export function applyFormat1(
  node: RemoteServer,
  writes: readonly Write[],
  options: ApplyOptions,
  oldServers: OldServers,
): Promise<Applied> {
  const run = (some: readonly Write[]): Promise<Applied> => runScript(node, some, options, oldServers)
  const unseen = (write: Write): readonly string[] => oldLayoutOf(node.slotStrategy).apartFromEntry(timestampsOf(write))
  return writes.some((write) => unseen(write).length > 0)
    ? withTimestamps(node, writes, options, run, unseen)
    : run(writes)
}

/**
 * Runs a script that can't read its writes' timestamps, and checks them on the client instead: before an atomic
 * conditional write, and after any other write. A fill needs both checks, because once it's stored, it's readable and
 * blocks its own next version.
 */
export async function withTimestamps(
  node: RemoteServer,
  writes: readonly Write[],
  options: ApplyOptions,
  run: (writes: readonly Write[]) => Promise<Applied>,
  keysFor: (write: Write) => readonly string[],
): Promise<Applied> {
  const keysBefore = (write: Write): readonly string[] => (options.isAtomic || write.fence ? keysFor(write) : [])
  // There is no `await` unless it is needed, because later commands must not overtake these writes.
  const isCompared = writes.some((write) => keysBefore(write).length > 0)
  const before = isCompared
    ? await compareTimestamps(node, writes, options, keysBefore)
    : { outcomes: writes.map(() => DONE) }
  if (before.error !== undefined) return before
  const passed = writes.filter((_, i) => before.outcomes[i] === DONE)
  if (passed.length === 0 || (options.isAtomic && passed.length < writes.length)) return before
  const applied = await run(passed)
  if (applied.error !== undefined || options.isAtomic) return applied
  const after = await compareTimestamps(node, passed, options, keysFor)
  if (after.error !== undefined) return { error: after.error, mayHaveRun: true }
  const isOverruled = (i: number): boolean => applied.outcomes[i]!.kind === 'done' && after.outcomes[i] !== DONE
  const refused = passed.filter((write, i) => write.fence !== undefined && isOverruled(i))
  // Rejected fills must be removed, because reads ignore `deleteByPrefix` timestamps and would return them.
  if (refused.length > 0) await run(refused.map(withdrawalOf))
  const outcomes = passed.map((_, i) => (isOverruled(i) ? withWriter(after.outcomes[i]!) : applied.outcomes[i]!))
  return { outcomes: before.outcomes.map((outcome) => (outcome === DONE ? outcomes.shift()! : outcome)) }
}

/** Adds the timestamp's writer, so that a stored write isn't retried after its own client has invalidated it. */
function withWriter(outcome: WriteOutcome): WriteOutcome {
  return outcome.kind === 'older' ? { ...outcome, writer: writerOf(outcome.version) } : outcome
}

/** Builds a write that removes this exact record. */
function withdrawalOf({ key, envelope }: Write): Write {
  return { action: Opcode.remove, key, envelope, ttl: 0, markers: NO_MARKERS, expected: NO_VERSION }
}

async function runScript(
  node: RemoteServer,
  writes: readonly Write[],
  options: ApplyOptions,
  oldServers: OldServers,
): Promise<Applied> {
  const seen = (write: Write): readonly string[] => oldLayoutOf(node.slotStrategy).withEntry(timestampsOf(write))
  const stores = writes.filter(({ action }) => action !== Opcode.check)
  const timestamps = [...new Set(stores.flatMap(seen))]
  const conditions = writes.flatMap((write, index) => conditionsOf(write, index, seen(write)))
  if (conditions.length === 0) return { outcomes: writes.map(() => DONE) }
  const keys = [...timestamps, ...conditions.map(({ key }) => key)]
  const args = argumentsOf(timestamps.length, options.isAtomic ? 'all' : 'each', conditions)
  const script = oldServers.has(node) ? SET_IF_NEWER : SET_IF_NEWEST
  const result = await node.runScript(script, keys, args, options, options.onSlow)
  if (script === SET_IF_NEWEST && isLuaRefusal(result.error)) {
    oldServers.add(node)
    return runScript(node, writes, options, oldServers)
  }
  if (result.error !== undefined) return result
  const { reply } = result
  const isOutcome = Array.isArray(reply) ? reply.length === conditions.length : Number(reply) === 1
  if (!isOutcome) return { error: unexpectedReplyError(node.id), mayHaveRun: true }
  const outcomes = writes.map(() => DONE)
  for (const [i, { index, isTimestamp }] of conditions.entries()) {
    const conflict: Reply = Array.isArray(reply) ? reply[i]! : reply
    if (!(conflict instanceof Uint8Array)) continue
    const [write, version] = [writes[index]!, copyVersion(conflict, 0)]
    if (conflict.length === VERSION_BYTES && !isTimestamp) outcomes[index] = { kind: 'newer', version }
    else if (options.isAtomic || timestampsOf(write).length >= timestamps.length)
      outcomes[index] = olderThan(write, timestampsOf(write), version)
    else {
      // The timestamp may belong to another record in this command.
      const alone = await runScript(node, [write], options, oldServers)
      if (alone.error !== undefined) return alone
      outcomes[index] = alone.outcomes[0]!
    }
  }
  return { outcomes }
}

function timestampsOf({ markers, isCopy }: Write): readonly string[] {
  return isCopy ? [] : keysOf(markers)
}

/** @param timestamps - The write's timestamp keys that the script can read. */
function conditionsOf(write: Write, index: number, timestamps: readonly string[]): Condition[] {
  const { action, key, envelope, ttl, expected } = write
  if (action !== Opcode.check) return [{ key, index, envelope, ttl: action === Opcode.remove ? -1 : ttl, expected }]
  const check = { index, envelope: '', ttl: 0 } as const
  const version = copyVersion(envelope, VERSION_AT)
  return [
    ...timestamps.map((timestamp): Condition => ({ ...check, key: timestamp, expected: version, isTimestamp: true })),
    ...(expected === undefined ? [] : [{ ...check, key, expected }]),
  ]
}

/**
 * The outcome of a write that is older than a timestamp. A fenced write may retry with a newer version only if the
 * timestamp was written before its read.
 */
function olderThan({ fence }: Write, keys: readonly string[], version: Version): WriteOutcome {
  const isBefore =
    fence === undefined || instantOf(version) <= fence.knownOf(keys) || timeOf(version) - AHEAD < fence.at - UNCERTAINTY
  return isBefore ? { kind: 'older', version } : { kind: 'invalidated' }
}

async function compareTimestamps(
  node: RemoteServer,
  writes: readonly Write[],
  options: SendOptions,
  keysFor: (write: Write) => readonly string[],
): Promise<Applied> {
  const results = new Map<string, Promise<CommandResult>>()
  const found = await Promise.all(writes.map((write) => newestTimestamp(node, keysFor(write), options, results)))
  const outcomes: WriteOutcome[] = []
  for (const [i, timestamp] of found.entries()) {
    if (timestamp !== undefined && 'error' in timestamp) return timestamp
    const isOlder = timestamp !== undefined && compareVersions(timestamp, writes[i]!.envelope, 0, VERSION_AT) > 0
    outcomes.push(isOlder ? olderThan(writes[i]!, keysFor(writes[i]!), timestamp) : DONE)
  }
  return { outcomes }
}

/** @param results - Reads shared with concurrent calls, by key. */
export async function newestTimestamp(
  node: RemoteServer,
  keys: readonly string[],
  { deadline }: Pick<SendOptions, 'deadline'>,
  results = new Map<string, Promise<CommandResult>>(),
): Promise<Version | undefined | Failure> {
  for (const key of keys) if (!results.has(key)) results.set(key, node.request(['GET', key], { deadline }))
  let found: Version | undefined
  for (const { reply, error } of await Promise.all(keys.map((key) => results.get(key)!))) {
    if (error !== undefined) return { error, mayHaveRun: false }
    if (reply instanceof Uint8Array && hasVersion(reply)) found = newest(found, copyVersion(reply, VERSION_AT))
  }
  return found
}

export async function incrementFormat1(
  node: RemoteServer,
  { space, key, by, expiresAt }: IncrementRequest,
  options: {
    readonly deadline: number
    readonly mayStart: boolean
    /** A counter at or below this version counts as absent. */
    readonly deleted: Version | undefined
    decode(bytes: Uint8Array): StoredRecord
  },
): Promise<Incremented> {
  const { time } = node.deps
  const { slotStrategy } = node
  const { deadline, mayStart } = options
  const timestamps = clearedKeysOf(space)
  const oldLayout = oldLayoutOf(slotStrategy)
  const unseen = oldLayout.apartFromEntry(timestamps)
  const dead = unseen.length > 0 ? await newestTimestamp(node, unseen, { deadline }) : undefined
  if (dead !== undefined && 'error' in dead) return { kind: 'failed', ...dead }
  const now = Math.floor(time.now())
  const [expiry, ttl] = Number.isFinite(expiresAt) ? [expiresAt, Math.max(MIN_TTL, expiresAt - now)] : [0, 0]
  const numbers = [by, now, expiry, ttl, checksumSeed(key)].map(String)
  const args = [time.nextVersion(), ...numbers, newest(dead, options.deleted) ?? '', mayStart ? '' : 'existing']
  const keys = [key, ...oldLayout.withEntry(timestamps)]
  const result = await node.runScript(INCREMENT_FORMAT_1, keys, args, { deadline, once: true })
  if (result.error !== undefined) return { kind: 'failed', ...result }
  const { reply } = result
  if (!(reply instanceof Uint8Array)) return { kind: !mayStart && Number(reply) === 1 ? 'missing' : 'read-and-replace' }
  if (reply.length > VERSION_BYTES) return { kind: 'sum', record: options.decode(reply.slice()) }
  // The reply is another client's timestamp. Observing it gives the next attempt a later version.
  time.observe(reply)
  return { kind: 'again' }
}
