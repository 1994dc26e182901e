/**
 * The few keys that all clients contend for in a round. A key is replaced after too many calls, or too many changes
 * with an unknown outcome. Each such change may take effect at any later time, and the checker has to try every
 * possibility.
 */
import type { Call, Witness } from './history.js'

const MAX_CALLS = 250
const MAX_UNKNOWN = 3

interface Slot {
  readonly name: (generation: number) => readonly string[]
  generation: number
  calls: number
  unknown: number
}

export class HotKeys implements Witness {
  /** Two independent keys, and a pair that shares a hash tag so that it can be used in transactions. */
  private readonly slots: readonly Slot[]
  private readonly slotOf = new Map<string, Slot>()

  /** @param round - included in every key, so that rounds never share keys */
  constructor(round: string) {
    const slot = (name: Slot['name']) => ({ name, generation: 0, calls: 0, unknown: 0 })
    this.slots = [
      slot((generation) => [`${round}-a${generation}`]),
      slot((generation) => [`${round}-b${generation}`]),
      slot((generation) => [`{${round}-t${generation}}c`, `{${round}-t${generation}}d`]),
    ]
    for (const each of this.slots) this.open(each)
  }

  /** The keys in use. */
  get current(): string[] {
    return this.slots.flatMap(({ name, generation }) => name(generation))
  }

  /** Every key that was ever in use. */
  get all(): string[] {
    return [...this.slotOf.keys()]
  }

  /** The two current keys that share a hash tag. */
  get pair(): readonly string[] {
    const { name, generation } = this.slots.at(-1)!
    return name(generation)
  }

  began(call: Call): void {
    const slot = this.slotOf.get(call.key ?? '')
    if (slot === undefined || !this.isCurrent(slot, call.key!)) return
    if (++slot.calls >= MAX_CALLS) this.renew(slot)
  }

  ended(call: Call): void {
    const slot = this.slotOf.get(call.key ?? '')
    if (call.error === undefined || call.isVoid || slot === undefined || !this.isCurrent(slot, call.key!)) return
    if (++slot.unknown >= MAX_UNKNOWN) this.renew(slot)
  }

  private isCurrent({ name, generation }: Slot, key: string): boolean {
    return name(generation).includes(key)
  }

  private renew(slot: Slot): void {
    slot.generation++
    slot.calls = 0
    slot.unknown = 0
    this.open(slot)
  }

  private open(slot: Slot): void {
    for (const key of slot.name(slot.generation)) this.slotOf.set(key, slot)
  }
}
