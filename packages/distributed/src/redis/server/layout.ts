/** Which keys one command may have together, and so where the markers of a record are. The one place that knows of hash slots. */
import { CacheConfigError } from '@mtaio/exceptions'
import type { KeySpace, SignalKind } from '../format/keys.js'
import { SLOT_COUNT, slotOf } from '../format/slot.js'
import type { Transport } from '../transport/transport.js'

export class Layout {
  /** @param usedSlots - the slots that can hold entries. @defaultValue all */
  constructor(
    private readonly transport: Transport,
    private readonly usedSlots?: readonly number[],
  ) {}

  /** Whether the keys of one command must share a slot. Known once a node has answered. */
  get isSlotted(): boolean {
    return this.transport.isSlotted
  }

  slotOf(key: string): number {
    return this.transport.slotOf?.(key) ?? slotOf(key)
  }

  get slots(): readonly number[] {
    return this.usedSlots ?? Array.from({ length: SLOT_COUNT }, (_, slot) => slot)
  }

  /** The markers of the namespaces of an entry, that of the cache first. One command can use them together with its key. */
  spaceMarkersOf(space: KeySpace, key: string): readonly string[] {
    return this.isSlotted ? space.markersIn(this.slotOf(key)) : space.markers
  }

  tagMarkersOf(space: KeySpace, tags: readonly string[]): readonly string[] {
    return tags.length === 0 ? tags : tags.map((tag) => space.tagMarkerOf(tag, this.isSlotted))
  }

  tagSignalOf(space: KeySpace, kind: SignalKind, tag: string): string {
    return space.tagSignalOf(kind, tag, this.isSlotted)
  }

  /** The keys in groups that one command may have. */
  groupsOf(keys: readonly string[]): readonly (readonly string[])[] {
    if (!this.isSlotted || keys.length === 1) return keys.length === 0 ? [] : [keys]
    const bySlot = new Map<number, string[]>()
    for (const key of keys) {
      const slot = this.slotOf(key)
      if (bySlot.has(slot)) bySlot.get(slot)!.push(key)
      else bySlot.set(slot, [key])
    }
    return [...bySlot.values()]
  }

  /** @throws CacheConfigError if the name of the cache keeps its markers from sharing a slot with its entries */
  check(space: KeySpace): void {
    const key = space.keyOf('key')
    if (!this.isSlotted || this.slotOf(this.spaceMarkersOf(space, key)[0]!) === this.slotOf(key)) return
    const text = `in a Redis Cluster the namespace '${space.root}' must have no '{', or a whole hash tag such as '{shop}'`
    throw new CacheConfigError(text)
  }
}
