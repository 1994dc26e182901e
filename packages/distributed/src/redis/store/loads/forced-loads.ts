/**
 * Orders *forced loads* (loads with `force: true`) and stores their results.
 *
 * A forced load reads the key, and then takes a *ticket*: a fresh version, written to the key `…//ticket:NAME`. That key
 * accepts only newer versions, so a load that starts later gets a higher ticket, whatever the clocks say. The entry
 * itself isn't touched. The result is stored with the ticket as its version, like a `set` made when the load started.
 *
 * The write expects the version that was read. If it finds another, that version's kind says what wrote it, and
 * `verdictOn` decides what to do. A forced load's result therefore proves that the key wasn't written or deleted since
 * that load's read, which is why a load with a higher ticket may replace it.
 */

import type { FillResult, ReadOptions } from '../../../store/cache-store.js'
import { outcomeOf } from '../../../store/outcome.js'
import { DELETION, isGap, isTombstone, MIN_TTL, VERSION_AT } from '../../format/envelope.js'
import type { KeySpace } from '../../format/keys.js'
import { Flag } from '../../format/script-arguments.js'
import {
  compareVersions,
  copyVersion,
  incrementedVersionOf,
  isLoadedOver,
  kindOf,
  loadedVersionOf,
  newest,
  successorOf,
  type Version,
} from '../../format/version.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { buildRecordWrite, buildTombstoneWrite } from '../../per-server/record-writes.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import type { Write } from '../../per-server/write.js'
import type { ReadKey } from '../../servers/requests.js'
import type { Servers } from '../../servers/servers.js'
import { readEntry } from '../reads.js'
import { newestSeen } from '../writes/derived-writes.js'
import { overwrite } from '../writes/overwrite.js'
import { isAfterTicket, tagsReadBy, verdictOn } from './forced-load-verdict.js'

type WriteFor = (version: Version, expected: Version) => Write

/** The fraction of a call's remaining time that's spent on conflicts. The rest is reserved for deleting the key. */
const TRYING_FRACTION = 3 / 4
/** The maximum number of conflicts that a result handles. */
const MAX_ROUNDS = 20

/** Starts a forced load. The read must come first, or a write between the two could go unnoticed by a later load. */
export async function readForForcedLoad(
  servers: Servers,
  space: KeySpace,
  name: string,
  options: ReadOptions,
  call: OperationContext,
): Promise<RedisLookup> {
  const { clock } = servers
  // The caller's timeout is meant for a single read, so each further step gets it again.
  const timeout = call.deadline - clock.now()
  const nextStep = (): OperationContext => ({ ...call, deadline: clock.now() + timeout })
  const read = async (step: OperationContext): Promise<RedisLookup> => {
    const found = await readEntry(servers, space, name, options, step)
    found.isForced = true
    return found
  }
  const first = await read(call)
  if (await takeTicket(servers, { space, name, found: first }, 'change', nextStep())) return first
  // Another load has a higher ticket, and may have read later. If this load passed it with the older read, an
  // invalidation between the reads would reject this load, which would then delete the other's result.
  const second = await read(nextStep())
  // Reading the ticket advances this client's clock past it. Any ticket that's still higher belongs to a load that
  // started after the second read, so there's no need to pass it, and a crowd of loads doesn't keep retrying.
  const key = ticketKeyOf(servers, space, name)
  await servers.readRecord({ space, name, key, isThorough: true, isPassive: true }, nextStep())
  await takeTicket(servers, { space, name, found: second }, 'copy', nextStep())
  return second
}

function ticketKeyOf(servers: Servers, space: KeySpace, name: string): string {
  return space.ticketOf(name, servers.slotStrategy.kind === 'slotted')
}

/**
 * Sets the read's `ticket`, or else its `startError`.
 *
 * @param kind - If there's a higher ticket, a `'change'` sets nothing and returns `false`, but a `'copy'` succeeds.
 */
async function takeTicket(
  servers: Servers,
  { space, name, found }: ReadKey,
  kind: 'change' | 'copy',
  call: OperationContext,
): Promise<boolean> {
  // The ticket must be newer than anything that was read. An unreadable record's version may be far in the future.
  if (found.error === undefined)
    servers.time.observe(newestSeen(servers, space, space.keyOf(name), found, tagsReadBy(found)))
  const key = ticketKeyOf(servers, space, name)
  // The ticket only has to outlast the difference between two clients' clocks. `KEEPS_OLDER` lets a server that's out
  // of memory reject it if there's no entry to refresh, so that it doesn't gain a key with every load.
  const limits = { ttl: MIN_TTL, flags: found.entry === undefined ? Flag.KEEPS_OLDER : 0 }
  const make = (version: Version): Write => ({ ...buildTombstoneWrite(key, version), ...limits })
  const request = { kind, space, name, version: servers.time.nextVersion(), make }
  try {
    const result = await servers.write(request, call)
    if (result.kind !== 'stored') return false
    found.ticket = result.version
  } catch (error) {
    if (outcomeOf(error) !== 'refused') throw error
    found.startError = error
  }
  return true
}

/**
 * Stores a forced load's result. Unless this returns `'invalidated'`, no value from before the load remains afterward.
 *
 * @param writeFor - Builds the write. By default, the result is a deletion.
 */
export async function storeForced(
  servers: Servers,
  load: ReadKey,
  call: OperationContext,
  writeFor = deletionFor(servers, load),
): Promise<FillResult> {
  const { space, name, found } = load
  const { clock, random } = servers
  const giveUpAt = clock.now() + (call.deadline - clock.now()) * TRYING_FRACTION
  let later = found
  for (let round = 0; ; round++) {
    const expected = newest(later.version, found.version)!
    const verdict = verdictOn(servers, load, later)
    const mustWait = verdict !== 'delete' && round > 0 && hasOddReplica(found, later, verdict)
    if (verdict === 'keep' && !mustWait) {
      found.isSuperseded = kindOf(later.version) === 'refresh'
      return 'changed'
    }
    // One conflict is always handled, however little time is left.
    if (round === MAX_ROUNDS || (round > 1 && clock.now() >= giveUpAt)) break
    if (mustWait) await servers.timers.pause(Math.min(2 ** round, Math.max(0, giveUpAt - clock.now())))
    else if (verdict === 'replace') {
      const version = successorOf(newest(found.ticket, expected)!, random(), 'refresh')
      const make = (own: Version): Write => {
        const write = writeFor(own, expected)
        // The server handles the most common conflict itself, which saves two round trips and a replica's rollback.
        return own === version ? { ...write, flags: (write.flags ?? 0) | Flag.OVER_REFRESHES } : write
      }
      const kind = await servers.fillInOrder({ space, name, version, make }, call)
      if (kind !== 'changed') return kind
    } else {
      const version = replaceableVersionOf(found, later, random)
      if (version === undefined) break
      const make = (own: Version): Write => deletionFor(servers, load)(own, expected)
      const kind = await servers.fillInOrder({ space, name, version, make }, call)
      if (kind === 'stored') return 'changed'
    }
    // A read could spread a result that's about to be rolled back, so it may only copy a record that stays.
    const request = { space, name, key: space.keyOf(name), tags: tagsReadBy(found), isThorough: true }
    later = await servers.readRecord({ ...request, isPassive: verdict !== 'keep' }, call)
  }
  await overwrite(servers, space, name, DELETION, call)
  return 'changed'
}

/**
 * Returns a version with which to delete the record in `later` as an ordinary load would replace it, or `undefined` if
 * the deletion needs a fresh one. A fresh version looks like a user's `delete`, so it would also discard the result of a
 * forced load that began after this one.
 */
function replaceableVersionOf(found: RedisLookup, later: RedisLookup, random: () => number): Version | undefined {
  const { version, record } = later
  const kind = kindOf(version)
  if (kind === 'expiry') return successorOf(version, random(), 'fill')
  if ((kind !== 'load' && kind !== 'raised-load') || (record !== undefined && isGap(record.bytes))) return undefined
  // Dating the tombstone just after the ticket keeps an earlier forced load from replacing it.
  return loadedVersionOf(version, incrementedVersionOf(found.ticket!, found.ticket!), random())
}

function deletionFor(servers: Servers, { space, name }: ReadKey): WriteFor {
  return (version, expected) => buildRecordWrite(servers, space, space.keyOf(name), DELETION, version, { expected })
}

/**
 * Whether the verdict on the newest record doesn't hold for another replica's. Before `'keep'`, that replica may still
 * serve an old value. Before `'replace'`, it may hold a write, which will roll the newest record back.
 */
function hasOddReplica(found: RedisLookup, later: RedisLookup, verdict: 'replace' | 'keep'): boolean {
  return later.responses.some(({ record }) => {
    if (record === undefined || compareVersions(record, later.version, VERSION_AT) === 0) return false
    const version = copyVersion(record, VERSION_AT)
    const kind = kindOf(version)
    const isLater = (kind === 'refresh' || kind === 'write') && isAfterTicket(found, version)
    if (verdict === 'keep') return !isTombstone(record) && !isLater
    const isWrite = kind !== 'refresh' && !isGap(record) && !isLoadedOver(version, found.version)
    return isWrite && compareVersions(version, found.version) > 0
  })
}
