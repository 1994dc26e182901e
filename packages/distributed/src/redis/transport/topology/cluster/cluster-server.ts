/**
 * One server in a Redis Cluster. Commands fail fast while it's unresponsive. Higher layers see the whole cluster as a
 * single healthy node, so they would otherwise wait for each command to time out.
 */
import { CacheConnectionError, type CacheError, CacheTimeoutError } from '@mtaio/exceptions'
import { runInMicrotask } from '../../../../event-loop.js'
import type { NodeAddress } from '../../addresses/node-address.js'
import type { CommandTracker } from '../../command-tracker.js'
import { Endpoint, type EndpointEvents } from '../../endpoint.js'
import type { PendingReply, Server } from '../../pending-reply.js'

export interface ClusterServerEvents extends Required<Pick<EndpointEvents, 'onConnected' | 'onReply'>> {
  /** Called when the server fails, which means that another server may be taking over its slots. */
  onTrouble(): void
}

/**
 * After a connection drops or stalls, the server has 1 second to respond to a PING before it's considered unresponsive.
 */
const PROBE_TIMEOUT = 1000

export class ClusterServer implements Server {
  /** Whether an ASK redirect has led to this server. If so, the server may hold keys without owning a slot. */
  isImporting = false
  /** When a slot map or a redirect last named this server. */
  namedAt = 0
  private readonly endpoint: Endpoint
  /** The error that commands fail with while the server is unresponsive. */
  private failure: CacheError | undefined
  private isProbing = false

  constructor(
    address: NodeAddress,
    private readonly tracker: CommandTracker,
    private readonly events: ClusterServerEvents,
  ) {
    this.endpoint = new Endpoint(address, tracker, {
      onConnected: events.onConnected,
      onReply: (pending) => {
        this.failure = undefined
        events.onReply(pending)
      },
      onDisconnected: () => {
        events.onTrouble()
        // Defer the PING so that the lost connection's commands are resent first.
        runInMicrotask(() => void this.probe())
      },
    })
  }

  get name(): string {
    return this.endpoint.name
  }

  get address(): NodeAddress {
    return this.endpoint.address
  }

  get connectionCount(): number {
    return this.endpoint.connectionCount
  }

  get isHanging(): boolean {
    return this.failure !== undefined
  }

  get isOpen(): boolean {
    return this.endpoint.isOpen && !this.isHanging && !this.isProbing
  }

  dispatch(pending: PendingReply): void {
    if (this.failure === undefined) return this.endpoint.dispatch(pending)
    pending.failSoon(this.failure)
    this.events.onTrouble()
    void this.probe()
  }

  flush(): void {
    this.endpoint.flush()
  }

  /** Makes new commands use a new connection to `address`. */
  moveTo(address: NodeAddress, reason: CacheError): void {
    this.endpoint.address = address
    this.endpoint.renew(reason)
  }

  disconnect(reason: CacheError): void {
    this.endpoint.disconnect(reason)
  }

  close(): void {
    this.endpoint.close()
  }

  private async probe(): Promise<void> {
    if (this.isProbing) return
    this.isProbing = true
    try {
      await this.tracker.request(this.endpoint, ['PING'], this.tracker.within(PROBE_TIMEOUT))
    } catch (cause) {
      const hangs = cause instanceof CacheTimeoutError && cause.code !== 'CONGESTED'
      const { announcement } = this.address
      const origin = announcement !== undefined && this.connectionCount === 0 ? `; ${announcement}` : ''
      const text = `${this.name}, the master of this key in the Redis Cluster, does not answer; nothing was sent${origin}`
      this.failure = hangs ? new CacheConnectionError(text, { node: this.name, cause, code: 'SHARD_DOWN' }) : undefined
      if (hangs) this.events.onTrouble()
    }
    this.isProbing = false
  }
}
