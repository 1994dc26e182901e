/**
 * Copies the markers of the single layout to their slotted names. A copy has the same stamp and invalidations, so each
 * entry stays as valid or invalid as it was, and none has to be read.
 */
import type { KeySpace } from '../../format/keys.js'
import { encodeMarker, type Marker } from '../../format/marker.js'
import type { Command } from '../../transport/protocol/reply.js'
import type { EvictionGuard } from './eviction-guard.js'
import type { EntryKey, Move } from './move.js'

type Copies = readonly (readonly [key: string, marker: Marker])[]

/** Resolves to false if some names were taken by markers with other stamps, whose entries then have to be restamped. */
export async function copyMarkers(move: Move, guard: EvictionGuard): Promise<boolean> {
  const spaces = new SpaceMarkers(move)
  let isComplete = true
  for await (const keys of move.scan(move.cache.entryOrMarkerPattern)) {
    const copies = await Promise.all([spaces.copiesFor(move.entriesAmong(keys)), tagCopiesAmong(move, keys)])
    await guard.check()
    if (!(await store(move, copies.flat()))) isComplete = false
  }
  return isComplete
}

/** Finds the namespaces' markers that entries need. Only the slots that hold entries get one. */
class SpaceMarkers {
  /** The single layout's markers, by their keys. */
  readonly #originals = new Map<string, Promise<Marker | null>>()
  readonly #copied = new Set<string>()

  constructor(private readonly move: Move) {}

  async copiesFor(entries: readonly EntryKey[]): Promise<Copies> {
    const copies: Promise<Copies>[] = []
    for (const { key, space } of entries) {
      for (const [depth, name] of this.move.to.spaceMarkersOf(space, key).entries()) {
        if (this.#copied.has(name)) continue
        this.#copied.add(name)
        copies.push(this.#originalOf(space, depth).then((marker) => (marker === null ? [] : [[name, marker]])))
      }
    }
    return (await Promise.all(copies)).flat()
  }

  #originalOf({ markers }: KeySpace, depth: number): Promise<Marker | null> {
    return this.#originals.getOrInsertComputed(markers[depth]!, (key) => this.move.readSingleMarker(key))
  }
}

async function tagCopiesAmong(move: Move, keys: readonly string[]): Promise<Copies> {
  const names = move.markersAmong(keys).filter(({ layout, tag }) => layout === 'single' && tag !== undefined)
  const markers = await move.readMarkers(names.map(({ key }) => key))
  return names.flatMap(({ key, space, tag }): Copies => {
    const marker = markers.get(key)
    if (!marker) return []
    // A slotted tag numbers its own invalidations. If its counter were behind, every load would seem to overlap one.
    const sequence = Math.max(marker.sequence, marker.changed)
    return [[move.to.tagMarkersOf(space, [tag!])[0]!, { ...marker, sequence }]]
  })
}

/** Resolves to whether each name now holds the copy's stamp. */
async function store(move: Move, copies: Copies): Promise<boolean> {
  const now = move.servers.time.now()
  const replies = await move.write(copies.map(([key, marker]) => creationOf(key, marker, now)))
  const taken = copies.filter((_, i) => replies[i] === null)
  const existing = await move.readMarkers(taken.map(([key]) => key))
  return taken.every(([key, { stamp }]) => existing.get(key)?.stamp === stamp)
}

function creationOf(key: string, marker: Marker, now: number): Command {
  const ttl = Number.isFinite(marker.keptUntil) ? ['PX', String(Math.max(1, Math.ceil(marker.keptUntil - now)))] : []
  return ['SET', key, encodeMarker(marker), ...ttl, 'NX']
}
