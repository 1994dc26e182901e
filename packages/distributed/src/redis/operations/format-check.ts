/**
 * Refuses a cache that holds data in a record format before 2. The check runs on each new connection and every minute,
 * and reads the keys that `../format/old-data.ts` describes.
 *
 * Old releases left no key that's certain to exist, so a server that no client has checked yet is also sampled. If the
 * sample misses an old record, the read that meets it rejects. Invalidations have no such safeguard: their markers
 * expire, and `migrate` would then bring the old entries back. So they must wait for the check.
 *
 * The cache's state also names the layout of its markers. If that isn't the server's, the data has moved to or from Redis
 * Cluster, and calls wait for its conversion. If it names none, the check looks for markers of the other layout once.
 */
import { CacheConfigError, type CacheError } from '@mtaio/exceptions'
import { VERSION_AT } from '../format/envelope.js'
import { backupMarkerKey, formatKeyOf, KeySpace, parseMarkerKey } from '../format/keys.js'
import {
  CHECKED,
  checkedKeyOf,
  currentState,
  FORMAT_1,
  FORMAT_TTL,
  isCurrentState,
  isOldEnvelope,
  isOldState,
  layoutIn,
  presenceKeyOf,
} from '../format/old-data.js'
import { VERSION_BYTES } from '../format/version.js'
import { sendInBackground } from '../per-server/commands/send-in-background.js'
import type { CommandResult, RemoteServer } from '../per-server/remote-server.js'
import type { SlotStrategyChoice } from '../per-server/slot-strategy.js'
import { isTransient } from '../transport/errors.js'
import { type Reply, stringsOf, textOf } from '../transport/protocol/reply.js'
import { conversionFailedError, convertingError, movedWhileRunningError, unconvertedError } from './layout-errors.js'

/** A sample takes at most `pages` SCAN commands of `count` keys each, and reads at most `bytes` of `reads` keys. */
const SAMPLE = { pages: 4, count: 5000, reads: 32, bytes: 2 ** 16 }
/** A sample that takes longer than this many ms puts the first write, with its five round trips, near the default timeout. */
const SLOW_SAMPLE = 250

export function needsMigrationError(root: string, node: string, key?: string): CacheConfigError {
  const text = `the cache '${root}' on ${node} has data in an older format: stop its other clients, and run \`mtaio migrate\` with this cache's --url and --namespace`
  return new CacheConfigError(text, { node, key, code: 'NEEDS_MIGRATION' })
}

/** A running conversion of moved data. */
interface Conversion {
  /** In ms on the monotonic clock. */
  readonly beganAt: number
  /** Never rejects. `FormatCheck.refusal` then has the outcome. */
  readonly ended: Promise<void>
}

interface Sample {
  readonly hasOldData: boolean
  readonly hasSlottedMarkers: boolean
}

export class FormatCheck {
  /**
   * Each server's latest check, while it's running or if it has passed. A settled promise isn't kept, because it would
   * retain the async context of the request that started it.
   */
  readonly #latest = new Map<RemoteServer, Promise<CacheError | undefined> | 'passed'>()
  readonly #refusals = new Map<RemoteServer, CacheError>()
  /** The servers on which this client has found its own layout. */
  readonly #accepted = new WeakSet<RemoteServer>()
  readonly #conversions = new Map<RemoteServer, Conversion>()
  #hasPassed = false
  #isForMigration = false

  constructor(private readonly convert: SlotStrategyChoice['convertMovedData']) {}

  /** Whether a server has passed the check, and none has old or moved data. */
  get isClear(): boolean {
    return this.#hasPassed && this.#refusals.size === 0
  }

  /** The error for a server whose latest check found old or moved data. */
  get refusal(): CacheError | undefined {
    return this.#refusals.size === 0 ? undefined : this.#refusals.values().next().value
  }

  get conversions(): readonly Conversion[] {
    return [...this.#conversions.values()]
  }

  /** Stops checks from storing their result, which `migrate` would take as a sign that a client has used the cache. */
  reserveForMigration(): void {
    this.#isForMigration = true
  }

  /** Undoes `reserveForMigration`. Returns true if the servers must be checked again, to store the result this time. */
  endReservation(): boolean {
    if (!this.#isForMigration) return false
    this.#isForMigration = false
    this.#hasPassed = false
    this.#latest.clear()
    return true
  }

  /** Starts a check. Resolves with the error that prevented it, if any. */
  begin(server: RemoteServer): Promise<CacheError | undefined> {
    const check = this.#check(server).then((error) => {
      if (this.#latest.get(server) !== check) return error
      if (error === undefined && !this.#refusals.has(server)) this.#latest.set(server, 'passed')
      else this.#latest.delete(server)
      return error
    })
    this.#latest.set(server, check)
    return check
  }

  /** Like `begin`, but joins a check that's running or has passed. */
  whenChecked(server: RemoteServer): Promise<CacheError | undefined> {
    const latest = this.#latest.get(server) ?? this.begin(server)
    return latest === 'passed' ? Promise.resolve(undefined) : latest
  }

  /** Checks the servers that were refused again, so that the cache works as soon as it has been migrated. */
  async repeatRefusals(): Promise<void> {
    await Promise.all([...this.#refusals.keys()].map((server) => this.whenChecked(server)))
  }

  async #check(server: RemoteServer): Promise<CacheError | undefined> {
    const error = await server.timeCheck.join().answered
    if (isTransient(error)) return error
    if (this.#conversions.has(server)) return undefined
    try {
      const refusal = await this.#findRefusal(server)
      // Another check may have started a conversion meanwhile, which has the last word.
      this.#conclude(server, this.#conversions.has(server) ? convertingError(server) : refusal)
      return undefined
    } catch (failure) {
      return failure as CacheError
    }
  }

  #conclude(server: RemoteServer, refusal: CacheError | undefined): void {
    if (refusal === undefined) {
      this.#refusals.delete(server)
      this.#hasPassed = true
    } else this.#refusals.set(server, refusal)
  }

  /** @throws CacheError if the server, or a shard that the check needs, is unavailable. */
  async #findRefusal(server: RemoteServer): Promise<CacheError | undefined> {
    const { root, isVisitor } = server.deps
    const { internalKeys } = server
    const readingState = internalKeys.get(formatKeyOf(root))
    const readingOthers = Promise.all([internalKeys.get(checkedKeyOf(root)), internalKeys.get(presenceKeyOf(root))])
    const stateReply = replyOf(await readingState)
    const state = textOf(stateReply)
    if (isOldState(state)) return needsMigrationError(root, server.id)
    const { kind } = server.slotStrategy
    const layout = layoutIn(state)
    if (layout !== undefined && layout !== kind) return this.#onMoved(server)
    const isUnlabeled = layout === undefined && stateReply !== undefined
    const mayHaveMoved = isUnlabeled && !this.#accepted.has(server)
    const hasSingleMarkers = mayHaveMoved && kind === 'slotted' && (await hasSingleRootMarker(server))
    // In a Redis Cluster, the other keys may be on a shard that's away. Invalidations needn't wait for it, because this
    // state makes `migrate` assume that there have been some.
    if (isCurrentState(state) && kind === 'slotted' && !hasSingleMarkers) this.#hasPassed = true

    const [checked, presence] = (await readingOthers).map(replyOf)
    if (presence instanceof Uint8Array) return needsMigrationError(root, server.id)
    const isChecked = textOf(checked) === CHECKED
    const looksForSlots = mayHaveMoved && kind === 'single'
    const sample = !isChecked || looksForSlots ? await takeSample(server, !isChecked) : undefined
    if (sample?.hasOldData) return needsMigrationError(root, server.id)
    if (hasSingleMarkers || (looksForSlots && sample!.hasSlottedMarkers)) return this.#onMoved(server)

    if (this.#isForMigration) return undefined
    this.#accepted.add(server)
    if (isVisitor) return undefined
    if (isUnlabeled) remember(server, formatKeyOf(root), currentState(kind))
    if (!isChecked) remember(server, checkedKeyOf(root), CHECKED)
    return undefined
  }

  #onMoved(server: RemoteServer): CacheError {
    if (server.deps.isVisitor || this.#isForMigration) return unconvertedError(server)
    // A client keeps the layout that it started with. If the server has changed, it would undo a newer client's work.
    if (this.#accepted.has(server)) return movedWhileRunningError(server)
    this.#conversions.getOrInsertComputed(server, () => ({
      beganAt: server.deps.clock.now(),
      ended: this.#runConversion(server),
    }))
    return convertingError(server)
  }

  async #runConversion(server: RemoteServer): Promise<void> {
    const failure = await this.convert(server.id).then(
      () => undefined,
      (cause: Error) => conversionFailedError(server, cause),
    )
    this.#conversions.delete(server)
    if (failure === undefined) this.#accepted.add(server)
    this.#conclude(server, failure)
  }
}

function remember(server: RemoteServer, key: string, text: string): void {
  void sendInBackground(server, ['SET', key, text, 'PX', String(FORMAT_TTL)])
}

/** No entry of the single layout is valid without this marker or its backup. */
async function hasSingleRootMarker({ internalKeys, deps }: RemoteServer): Promise<boolean> {
  const marker = new KeySpace(deps.root).markers[0]!
  const results = await Promise.all([internalKeys.get(marker), internalKeys.get(backupMarkerKey(marker))])
  return results.some((result) => replyOf(result) instanceof Uint8Array)
}

async function takeSample(server: RemoteServer, readsRecords: boolean): Promise<Sample> {
  const { root, clock } = server.deps
  const began = clock.now()
  const pattern = new KeySpace(root).entryOrMarkerPattern
  const keys: string[] = []
  let hasSlottedMarkers = false
  let cursor = '0'
  for (let page = 0; page < SAMPLE.pages; page++) {
    const reply = replyOf(
      await sendInBackground(server, ['SCAN', cursor, 'MATCH', pattern, 'COUNT', `${SAMPLE.count}`]),
    )
    // SCAN may be forbidden.
    if (!Array.isArray(reply)) break
    cursor = textOf(reply[0])
    for (const key of stringsOf(reply[1]).map(textOf)) {
      if (!key.startsWith('#', root.length)) keys.push(key)
      else hasSlottedMarkers ||= parseMarkerKey(root, key)?.layout === 'slotted'
    }
    if (cursor === '0' || keys.length >= SAMPLE.reads) break
  }
  const records = readsRecords ? keys.slice(0, SAMPLE.reads) : []
  const verdicts = await Promise.all(records.map((key) => holdsOldData(server, key)))
  // On a slow link, the first write has no time left to find out that a new server also lacks the script.
  if (clock.now() - began > SLOW_SAMPLE) server.scripts.expectUnknown()
  return { hasOldData: verdicts.includes(true), hasSlottedMarkers }
}

async function holdsOldData(server: RemoteServer, key: string): Promise<boolean> {
  const readUpTo = async (last: number): Promise<Uint8Array> => {
    const reply = replyOf(await sendInBackground(server, ['GETRANGE', key, '0', String(last)]))
    return reply instanceof Uint8Array ? reply : new Uint8Array(0)
  }
  if ((await readUpTo(0))[0] !== FORMAT_1) return false
  const bytes = await readUpTo(SAMPLE.bytes)
  if (!isOldEnvelope(bytes, key)) return false
  const isEntry = key.includes(':', server.deps.root.length)
  // 1.x clients marked their format 1 invalidations in the version's last byte, and repeated each one in format 2.
  const isRepeated = bytes[VERSION_AT + VERSION_BYTES - 1] !== 0
  return isEntry || !isRepeated
}

/** A forbidden command counts as having no reply, so that a strict ACL doesn't stop the cache. */
function replyOf({ reply, error }: CommandResult): Reply | undefined {
  if (isTransient(error)) throw error
  return reply
}
