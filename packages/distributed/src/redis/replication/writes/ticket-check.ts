/**
 * With majority quorums, keeps a forced load's result from outranking a `set` or deletion that was called later:
 *
 * 1. The load's ticket (`../../store/loads/forced-loads.ts`) is dated ahead of the writing client's clock.
 * 2. The write reaches its quorum without the key's first replica, so it's acknowledged.
 * 3. The first replica hasn't received the write, so it accepts the result, which has the higher version.
 * 4. The others reject the result, but until it's rolled back, reads return it, and read repair spreads it.
 *
 * A write that the first replica hasn't accepted therefore reads the key's ticket from the servers of its own quorum,
 * which overlaps the ticket's. If the ticket is higher, the write is repeated above it. Other writes don't read it.
 */
import { hasVersion, VERSION_AT } from '../../format/envelope.js'
import type { KeySpace } from '../../format/keys.js'
import { copyVersion, NO_VERSION, newest, type Version } from '../../format/version.js'
import type { ServerSet } from '../../operations/server-set.js'
import type { Server } from '../../per-server/server.js'

export class TicketCheck {
  readonly #key: string
  readonly #tickets = new Map<Server, Promise<Version>>()

  constructor(
    private readonly servers: ServerSet,
    space: KeySpace,
    name: string,
    private readonly deadline: number,
  ) {
    this.#key = space.ticketOf(name, false)
  }

  /** Starts reading the ticket. If that happens along with the write, the check adds no round trip. */
  ask(servers: readonly Server[]): void {
    for (const server of servers) if (!this.#tickets.has(server)) this.#tickets.set(server, this.#read(server))
  }

  /** Returns the highest ticket on these servers. It waits for half of the time left, and skips those that fail. */
  async highestOn(servers: readonly Server[]): Promise<Version> {
    this.ask(servers)
    const { timers, deps } = this.servers
    const until = (deps.clock.now() + this.deadline) / 2
    const tickets = await Promise.all(
      servers.map((server) => timers.until(until, this.#tickets.get(server)!, NO_VERSION)),
    )
    return tickets.reduce((a, b) => newest(a, b)!, NO_VERSION)
  }

  async #read(server: Server): Promise<Version> {
    const { reply } = await server.request(['MGET', this.#key], { deadline: this.deadline })
    const [bytes] = Array.isArray(reply) ? reply : []
    return bytes instanceof Uint8Array && hasVersion(bytes) ? copyVersion(bytes, VERSION_AT) : NO_VERSION
  }
}
