/**
 * Parses the slots that a cluster server reports owning, importing, or migrating, and represents sets of slots as
 * bitmasks.
 */
import { isIP } from 'node:net'
import { SLOT_COUNT } from '../../../format/slot.js'
import { splitAddress } from '../announced-address.js'
import type { SlotMap } from './slot-map.js'

/** A set of slots: bit `n` stands for slot `n`. */
export type SlotBitmap = bigint

export function slotsFrom(first: number, last = first): SlotBitmap {
  return ((1n << BigInt(last - first + 1)) - 1n) << BigInt(first)
}

export const ALL_SLOTS = slotsFrom(0, SLOT_COUNT - 1)

/** Returns any slot of a set that is not empty. */
export function anySlotOf(slots: SlotBitmap): number {
  return slots.toString(2).length - 1
}

/** A line of CLUSTER NODES has 8 fields before its slots. */
const FIELDS_BEFORE_SLOTS = 8

export interface SlotOwnership {
  /** The server's cluster node ID. */
  readonly id: string
  readonly owned: SlotBitmap
  readonly importing: SlotBitmap
  /**
   * The slots that are migrating away from this server, mapped to the target's address if it's known. The whole map is
   * `undefined` if the server doesn't report migrations.
   */
  readonly migrating: ReadonlyMap<number, string | undefined> | undefined
}

/**
 * Parses the reply to CLUSTER NODES, in which only the server's own line shows migrations. Returns `undefined` if that
 * line is missing.
 *
 * @param asked - the address of the server
 */
export function parseSlotOwnership(text: string, asked: string): SlotOwnership | undefined {
  const lines = text.split('\n').map((line) => line.trim().split(' '))
  const own = lines.find(([, , flags]) => flags?.split(',').includes('myself'))
  if (own === undefined) return undefined
  let owned = 0n
  let importing = 0n
  const migrating = new Map<number, string | undefined>()
  for (const entry of own.slice(FIELDS_BEFORE_SLOTS)) {
    const [, first, last = first] = /^(\d{1,5})(?:-(\d{1,5}))?$/.exec(entry) ?? []
    const [, slot, arrow, other] = /^\[(\d{1,5})-([<>])-(\w+)\]$/.exec(entry) ?? []
    if (first !== undefined) owned |= slotsFrom(Number(first), Number(last))
    else if (arrow === '<') importing |= slotsFrom(Number(slot))
    else if (arrow === '>') migrating.set(Number(slot), addressIn(lines.find(([each]) => each === other)?.[1], asked))
  }
  return { id: own[0]!, owned, importing, migrating }
}

/**
 * Parses an `ip:port@bus,hostname` field. Prefers the host name over the IP address if we reached the queried server by
 * host name.
 */
function addressIn(field: string | undefined, asked: string): string | undefined {
  if (field === undefined) return undefined
  const [endpoint = '', hostname] = field.split(',')
  const { host, port } = splitAddress(endpoint.split('@')[0]!)
  const askedHost = splitAddress(asked).host
  return port > 0 ? `${(isIP(askedHost) === 0 && hostname) || host || askedHost}:${port}` : undefined
}

/** Derives the slots that a server owns from its slot map. This is the fallback when CLUSTER NODES isn't allowed. */
export function slotOwnershipIn(map: SlotMap, address: string): SlotOwnership {
  let owned = 0n
  for (const { first, last, master } of map.ranges) if (master.address === address) owned |= slotsFrom(first, last)
  return { id: map.members.get(address)?.id ?? '', owned, importing: 0n, migrating: undefined }
}
