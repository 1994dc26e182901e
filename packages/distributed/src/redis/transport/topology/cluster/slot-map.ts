/** Parses the CLUSTER SLOTS reply into a map from hash slots to servers. */
import { SLOT_COUNT } from '../../../format/slot.js'
import type { CommandTracker } from '../../command-tracker.js'
import { unexpectedReplyError } from '../../errors.js'
import type { Server } from '../../pending-reply.js'
import { type Command, fieldsOf, type Reply, textOf } from '../../protocol/reply.js'
import type { NodeDescription, SendOptions } from '../../transport.js'
import { isPort, splitAddress } from '../announced-address.js'

export interface ClusterMember {
  /** The address that the server announces, as `host:port`. */
  readonly address: string
  /** The server's id within the Cluster. */
  readonly id: string
  /** The host name that the server announces in addition to its IP address. */
  readonly hostname: string | undefined
}

interface SlotRange {
  readonly first: number
  readonly last: number
  readonly master: ClusterMember
  readonly replicas: readonly ClusterMember[]
}

export class SlotMap {
  /** The addresses of the servers that own slots. */
  readonly masters: readonly string[]
  /** Masters and replicas, by their addresses. */
  readonly members: ReadonlyMap<string, ClusterMember>
  /** The slot ranges and their masters as text, for comparing two maps. */
  readonly ownership: string

  constructor(readonly ranges: readonly SlotRange[]) {
    this.masters = [...new Set(ranges.map(({ master }) => master.address))]
    const members = ranges.flatMap(({ master, replicas }) => [master, ...replicas])
    this.members = new Map(members.map((member) => [member.address, member]))
    this.ownership = ranges.map(({ first, last, master }) => `${first}-${last} ${master.address}`).join()
  }

  /** Returns the address of a slot's master. O(ranges). */
  ownerOf(slot: number): string | undefined {
    return this.ranges.find(({ first, last }) => first <= slot && slot <= last)?.master.address
  }

  /** Whether the maps have a server in common, which means that they describe the same Cluster. */
  sharesMemberWith(other: SlotMap): boolean {
    const ids = new Set([...this.members.values()].map(({ id }) => id))
    return [...other.members.values()].some(({ id }) => ids.has(id))
  }

  /** Returns a map that lists `known` at its known address, unless this map already lists a server there. */
  keeping(known: ClusterMember | undefined): SlotMap {
    if (known === undefined || this.members.has(known.address)) return this
    const keep = (member: ClusterMember): ClusterMember => (member.id === known.id ? known : member)
    return new SlotMap(
      this.ranges.map((range) => ({ ...range, master: keep(range.master), replicas: range.replicas.map(keep) })),
    )
  }

  /** @param request - sends a command to the server at an address */
  describe(request: (address: string, command: Command, options: SendOptions) => Promise<Reply>): NodeDescription {
    const servers = [...this.members.keys()].map((address) => ({
      address,
      role: this.masters.includes(address) ? ('master' as const) : ('replica' as const),
      slots: this.ranges
        .filter(({ master, replicas }) => [master, ...replicas].some((member) => member.address === address))
        .map(({ first, last }) => [first, last] as const),
      request: (command: Command, options: SendOptions) => request(address, command, options),
    }))
    return { kind: 'cluster', servers }
  }
}

/** Asks a server for its slot map. The server's name must be its address. */
export async function readSlotMap(server: Server, options: SendOptions, tracker: CommandTracker): Promise<SlotMap> {
  const reply = await tracker.request(server, ['CLUSTER', 'SLOTS'], options)
  const map = parseSlotMap(reply, splitAddress(server.name).host)
  if (map === undefined) throw unexpectedReplyError(server.name)
  return map
}

/**
 * Parses a reply to CLUSTER SLOTS. Returns `undefined` for any other reply.
 *
 * @param askedHost - the host to use for servers that announce none
 */
export function parseSlotMap(reply: Reply, askedHost: string): SlotMap | undefined {
  if (!Array.isArray(reply)) return undefined
  const ranges: SlotRange[] = []
  for (const entry of reply) {
    const [from, to, ...servers] = Array.isArray(entry) ? entry : []
    const [first, last] = [slotIn(from), slotIn(to)]
    if (first === undefined || last === undefined) return undefined
    if (servers.length === 0 || !servers.every(Array.isArray)) return undefined
    const [master, ...replicas] = servers.map((server) => memberOf(server, askedHost))
    if (master !== undefined) ranges.push({ first, last, master, replicas: replicas.filter((each) => !!each) })
  }
  // Redis 6.0 lists the ranges server by server, in an order that differs between servers.
  return new SlotMap(ranges.sort((a, b) => a.first - b.first))
}

function slotIn(reply: Reply | undefined): number | undefined {
  // Some user-supplied clients return integers as strings.
  const slot = typeof reply === 'string' ? Number.parseInt(reply, 10) : reply
  return typeof slot === 'number' && slot >= 0 && slot < SLOT_COUNT ? slot : undefined
}

/** Returns `undefined` for a server whose address is not known. */
function memberOf([endpoint, port, id, metadata]: readonly Reply[], askedHost: string): ClusterMember | undefined {
  const host = textOf(endpoint ?? '') || askedHost
  if (host === '?' || !isPort(Number(port))) return undefined
  const address = `${host}:${port}`
  return { address, id: id ? textOf(id) : address, hostname: fieldsOf(metadata).get('hostname') }
}
