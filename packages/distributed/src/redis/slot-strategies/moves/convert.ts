/**
 * Converts data that has moved between a server without hash slots and one with them. Entries have the same keys on
 * both, but the *markers* that make them valid don't (`../../format/keys.ts`).
 *
 * 1. If both layouts have markers, delete those that may have missed an invalidation (`survey.ts`).
 * 2. Set the cache's state to `moving`. From then on, an entry counts if it's valid in either layout.
 * 3. Make the entries valid in the server's layout, by copying their markers or storing them again.
 * 4. Delete the other layout's markers, so that a later move can't bring back what's invalidated here.
 * 5. Name the server's layout in the state, which lets clients start.
 *
 * A conversion can stop at any point. The next client repeats it, even if the data has moved back by then.
 */
import { formatKeyOf, type Layout } from '../../format/keys.js'
import { currentState, FORMAT_TTL, layoutIn } from '../../format/old-data.js'
import type { MoveProgress } from '../../per-server/slot-strategy.js'
import { textOf } from '../../transport/protocol/reply.js'
import { copyMarkers } from './copy-markers.js'
import { EvictionGuard } from './eviction-guard.js'
import { Move, type MoveSettings } from './move.js'
import { restampEntries } from './restamp.js'
import { survey } from './survey.js'

/** How often a client checks whether another has finished, in ms. */
const POLL_EVERY = 100

export async function convertMovedData(settings: MoveSettings): Promise<MoveProgress> {
  const move = new Move(settings)
  const { timers, deps } = move.servers
  const guard = new EvictionGuard(move, settings.mayEvict)
  await guard.announceOriginals()
  while ((await storedLayout(move)) !== move.to.kind) {
    if (await move.takeLease()) {
      await timers.keptAlive(() => convert(move, guard).finally(() => move.releaseLease()))
      break
    }
    await new Promise<void>((resolve) => deps.clock.setTimer(resolve, POLL_EVERY))
  }
  return move.counts
}

async function convert(move: Move, guard: EvictionGuard): Promise<void> {
  const { from, to } = move
  // The lease's previous holder may have just finished.
  const stored = await storedLayout(move)
  if (stored === to.kind) return
  // Each refused call tries again, so don't scan first if the state already shows a move.
  if (stored !== undefined) await guard.check()
  const { hasMoved, outdated } = stored === 'moving' ? { hasMoved: true, outdated: undefined } : await survey(move)
  if (outdated !== undefined) await deleteMarkers(move, outdated)
  if (hasMoved && outdated !== from.kind) {
    await guard.check()
    await storeLayout(move, 'moving')
    // A namespace's markers in different slots have different stamps, so no one marker can replace them.
    const areCopied = from.kind === 'single' && (await copyMarkers(move, guard))
    if (!areCopied) await restampEntries(move, guard)
    await deleteMarkers(move, from.kind)
  }
  await storeLayout(move, to.kind)
}

async function storedLayout(move: Move): Promise<string | undefined> {
  return layoutIn(textOf(await move.request(['GET', formatKeyOf(move.cache.root)])))
}

async function storeLayout(move: Move, layout: Layout | 'moving'): Promise<void> {
  await move.write([['SET', formatKeyOf(move.cache.root), currentState(layout), 'PX', String(FORMAT_TTL)]])
}

async function deleteMarkers(move: Move, layout: Layout): Promise<void> {
  for await (const keys of move.scan(move.cache.markerPattern)) {
    const markers = move.markersAmong(keys).filter((marker) => marker.layout === layout)
    await move.write(markers.map(({ key }) => ['DEL', key]))
    move.counts.cleaned += markers.length
  }
}
