/**
 * Looks for old data without changing anything. A cache that has none must not be converted: 1.x clients left
 * timestamps in such caches too, and each timestamp is shared by unrelated tags, so it would remove live entries.
 */
import { formatKeyOf, KeySpace, parseKey } from '../format/keys.js'
import { CHECKED, checkedKeyOf, isCurrentState, isOldState } from '../format/old-data.js'
import type { Version } from '../format/version.js'
import { scanServer } from '../operations/scans/scan.js'
import type { Server } from '../per-server/server.js'
import { textOf } from '../transport/protocol/reply.js'
import { format0KeysOn } from './cleanup.js'
import { Origin, originOf } from './formats/format-1-timestamps.js'
import { recordsUnder, timestampsAmong } from './pages.js'
import { type MigrationRun, PAGE } from './run.js'

/** Resolves to whether there's anything to convert, and adds to the run's findings. */
export async function survey(run: MigrationRun): Promise<boolean> {
  const { servers, findings } = run
  const { root } = servers.deps
  /** For each server with old data, whether a client of format 2 has taken it for current. */
  const overlooked: boolean[] = []
  for (const server of servers.all) {
    const state = textOf(await run.request(server, ['GET', formatKeyOf(root)]))
    const hasFormat0 = await hasFormat0Keys(run, server)
    if (hasFormat0) {
      run.old.format0.isPresent = true
      findings.add('format-0')
    }
    if (isOldState(state)) overlooked.push(false)
    else if (hasFormat0 || (await hasOldEnvelopes(run, server))) {
      // Either key may have been evicted.
      overlooked.push(
        isCurrentState(state) || textOf(await run.request(server, ['GET', checkedKeyOf(root)])) === CHECKED,
      )
    }
  }
  // Old data on one server makes clients refuse the whole cache, so they've used it only if they overlooked all of it.
  if (overlooked.length > 0 && !overlooked.includes(false)) findings.add('doubt')
  return overlooked.length > 0 || !findings.isEmpty
}

/** Resolves to the versions of the timestamps among these keys that a client of release 0.2 wrote. */
export async function oldClientTimestamps(
  run: MigrationRun,
  server: Server,
  keys: readonly string[],
): Promise<Version[]> {
  const timestamps = await timestampsAmong(run, server, keys)
  const versions = [...timestamps.values()].map(({ version }) => version)
  return versions.filter((version) => originOf(version) === Origin.oldClient)
}

async function hasFormat0Keys(run: MigrationRun, server: Server): Promise<boolean> {
  for await (const keys of format0KeysOn(run, server)) if (keys.length > 0) return true
  return false
}

async function hasOldEnvelopes(run: MigrationRun, server: Server): Promise<boolean> {
  const { servers } = run
  const { root } = servers.deps
  let scanned = 0
  for await (const keys of scanServer(servers, server, new KeySpace(root).patternBelow, run.call, PAGE)) {
    if ((await oldClientTimestamps(run, server, keys)).length > 0) return true
    const entries = keys.filter((key) => parseKey(root, key)?.kind === 'entry')
    for await (const records of recordsUnder(run, server, entries)) {
      if (records.some(({ old }) => old !== undefined)) return true
    }
    scanned += entries.length
    run.report('checking', scanned)
  }
  return false
}
