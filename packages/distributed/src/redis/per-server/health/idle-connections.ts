/**
 * Detects connections that have been idle for so long that a load balancer may have silently dropped them. In a Redis
 * Cluster, each master has its own connection, so each is tracked separately.
 */
import { firstKeyOf } from '../../transport/protocol/command-keys.js'
import type { Command } from '../../transport/protocol/reply.js'
import type { Transport } from '../../transport/transport.js'
import type { SharedClock } from '../clock/shared-clock.js'

/** The idle time after which a load balancer may have dropped a connection, in ms. */
const IDLE = 30_000

export class IdleConnections {
  /**
   * When each Redis Cluster master last responded, by `SharedClock.elapsed`. Outside a cluster, the map's only key is
   * `undefined`.
   */
  readonly #answeredAt = new Map<string | undefined, number>()
  /** The time of the first response, used as the default for masters that aren't in `#answeredAt` yet. */
  #firstAnswerAt: number | undefined

  constructor(
    private readonly server: string,
    private readonly deps: { readonly transport: Transport; readonly time: SharedClock },
  ) {}

  answered(command: Command): void {
    const now = this.deps.time.elapsed()
    this.#firstAnswerAt ??= now
    this.#answeredAt.set(this.#masterOf(firstKeyOf(command)), now)
  }

  /** Returns a harmless command that tests the key's connection, or `undefined` if that connection isn't idle. */
  testFor(key: Command[number] | undefined): Command | undefined {
    const master = this.#masterOf(key)
    const answeredAt = this.#answeredAt.get(master) ?? this.#firstAnswerAt
    if (answeredAt === undefined || this.deps.time.elapsed() - answeredAt <= IDLE) return undefined
    // In a Redis Cluster, PING could go to any master, so use a command that's routed by the key.
    return master === undefined ? ['PING'] : ['GETRANGE', key!, '0', '0']
  }

  #masterOf(key: Command[number] | undefined): string | undefined {
    return key === undefined ? undefined : this.deps.transport.masterOf?.(this.server, key)
  }
}
