/**
 * Decides which markers a conversion can trust. Clients before 3.1 don't convert moved data, so they leave the markers of
 * both layouts behind. Those of the layout that was used first have missed every invalidation since, and would bring
 * removed entries back.
 */
import { FORMAT, isTombstone, VERSION_AT } from '../../format/envelope.js'
import type { Layout } from '../../format/keys.js'
import { changedAt, type Marker } from '../../format/marker.js'
import { decodeScans } from '../../format/scan-log.js'
import { type Instant, instantOf, timeOf, versionAt } from '../../format/version.js'
import { belongsToAnotherCache, readHeaderDirectly } from '../../operations/scans/scanned-keys.js'
import { MAX_LEAD } from '../../per-server/clock/shared-clock.js'
import type { Move } from './move.js'

/**
 * If a Redis Cluster has only been used for this many ms, its invalidations have all left their traces. It's well below
 * `INVALIDATION_TTL`, after which they expire.
 */
const BRIEF_USE = 60_000

export interface Survey {
  /** Whether there are markers of the layout that the server doesn't use. */
  readonly hasMoved: boolean
  /** The layout whose markers must not be trusted. */
  readonly outdated: Layout | undefined
}

/** What the slotted layout shows of its use, in ms since the epoch. The actual period can be longer. */
interface SlottedUse {
  first: number
  last: number
  hasRemovals: boolean
}

export async function survey(move: Move): Promise<Survey> {
  const layouts = new Set<Layout>()
  const use = { first: Number.POSITIVE_INFINITY, last: Number.NEGATIVE_INFINITY, hasRemovals: false }
  for await (const keys of move.scan(move.cache.markerPattern)) {
    const names = move.markersAmong(keys)
    for (const { layout } of names) layouts.add(layout)
    const slotted = names.filter(({ layout }) => layout === 'slotted').map(({ key }) => key)
    for (const marker of (await move.readMarkers(slotted)).values()) if (marker !== null) addMarker(use, marker)
  }
  const hasMoved = layouts.has(move.from.kind)
  const outdated = hasMoved && layouts.has('single') ? await findOutdated(move, use) : undefined
  return { hasMoved, outdated: outdated !== undefined && layouts.has(outdated) ? outdated : undefined }
}

function addMarker(use: SlottedUse, marker: Marker): void {
  use.first = Math.min(use.first, changedAt(marker))
  use.last = Math.max(use.last, lastUseOf(marker))
  use.hasRemovals ||= marker.invalidated > 0 || marker.prefixed > 0
}

/** Returns a time at or after which a marker was last used, in ms since the epoch. */
function lastUseOf(marker: Marker): number {
  // With hash slots, a namespace's marker doesn't track its newest version.
  const written = Number.isFinite(marker.newest) ? timeOf(versionAt(marker.newest)) - MAX_LEAD : 0
  return Math.max(changedAt(marker), written)
}

async function findOutdated(move: Move, use: SlottedUse): Promise<Layout | undefined> {
  // In the single layout, every entry needs the root marker, and every write and invalidation updates it.
  const root = await move.readSingleMarker(move.cache.markers[0]!)
  if (root === null) return 'single'
  const singleUse = lastUseOf(root)
  if (await hasScannedSince(move, singleUse)) return 'single'
  if (use.last > singleUse) {
    // While a client's first check is slow, its writes go ahead. They must not cost the cache its entries.
    const isHarmless = !use.hasRemovals && use.first > move.servers.time.now() - BRIEF_USE
    return isHarmless ? undefined : 'single'
  }
  // Most writes leave no time in the slotted markers, so make sure before deleting those that a cluster may be using.
  const mayBeInUse = move.to.kind === 'slotted' && Number.isFinite(use.last)
  return mayBeInUse && (await hasEntryAfter(move, root.newest)) ? 'single' : 'slotted'
}

/** The log of scans is the only trace of a `clear` in a Redis Cluster, which deletes markers. */
async function hasScannedSince(move: Move, time: number): Promise<boolean> {
  const log = await move.request(['GET', move.cache.scanLog])
  return log instanceof Uint8Array && decodeScans(log).some(({ isOver, startedAt }) => isOver && startedAt > time)
}

async function hasEntryAfter(move: Move, instant: Instant): Promise<boolean> {
  for await (const keys of move.scan(move.cache.patternBelow)) {
    const call = move.servers.backgroundCall()
    const verdicts = move.entriesAmong(keys).map(async ({ key, space }) => {
      const header = await readHeaderDirectly(move.server, key, call)
      if (header?.[0] !== FORMAT || isTombstone(header) || belongsToAnotherCache(space, key, header)) return false
      return instantOf(header, VERSION_AT) > instant
    })
    if ((await Promise.all(verdicts)).includes(true)) return true
  }
  return false
}
