/**
 * Manages push connections to a Redis Cluster. A master only reports changes to its own keys, so each push connection
 * consists of one socket per master. Unreachable masters are skipped. If a skipped master later serves a key, all push
 * connections are closed, because they would miss that key's invalidations.
 */
import { LONG_AGO } from '@mtaio/core/engine'
import { CacheConnectionError, type CacheError } from '@mtaio/exceptions'
import type { NodeAddress } from '../../addresses/node-address.js'
import { topologyChangedError } from '../../errors.js'
import type { Command } from '../../protocol/reply.js'
import { SideConnection } from '../../side-connection.js'
import type { PushConnection, PushListener, ReplyHandler, SendOptions } from '../../transport.js'
import type { TopologyContext } from '../topology.js'

/**
 * The minimum time between slot map refreshes triggered by push connections, in ms. Without them, a process that serves
 * all reads from its near cache would never get a MOVED redirect, so it wouldn't notice a new master.
 */
const MAP_CHECK_INTERVAL = 1000

export class ClusterPushes {
  /** The open push connections. Each consists of one socket per master, keyed by the master's address. */
  private readonly groups = new Set<ReadonlyMap<string, SideConnection>>()
  private mapCheckedAt = LONG_AGO

  /** @param checkMap - Refreshes the slot map, and calls `context.onChanged` if it has changed. */
  constructor(
    private readonly context: TopologyContext,
    private readonly checkMap: () => void,
  ) {}

  get isInUse(): boolean {
    return this.groups.size > 0
  }

  /**
   * Opens a push connection to all masters that answer within half of the time until the deadline.
   *
   * @throws CacheError if no master answers
   */
  async open(masters: readonly NodeAddress[], listener: PushListener, options: SendOptions): Promise<PushConnection> {
    const { tracker, node } = this.context
    const group = new Map<string, SideConnection>()
    const halfway = { ...options, deadline: (tracker.clock.now() + options.deadline) / 2 }
    const errors: CacheError[] = []
    const join = async (address: NodeAddress): Promise<void> => {
      const onClosed = (error: CacheError): void => {
        if (group.has(address.id)) listener.onClosed(error)
      }
      const connection = new SideConnection(address, tracker, { onPush: listener.onPush, onClosed })
      try {
        await tracker.request(connection, ['PING'], halfway)
        group.set(address.id, connection)
      } catch (error) {
        errors.push(error as CacheError)
        connection.close()
      }
    }
    await Promise.all(masters.map(join))
    if (group.size === 0) throw errors[0] ?? new CacheConnectionError(`no master of ${node} answers`, { node })
    this.groups.add(group)
    const connections = [...group.values()]
    return {
      send: (command, each, handler) => {
        this.checkMapIfDue()
        // Even SUBSCRIBE goes to every master, because messages relayed between masters can be silently lost.
        sendToAll(connections, command, each, handler)
      },
      close: () => {
        this.groups.delete(group)
        for (const connection of connections) connection.close()
      },
    }
  }

  /**
   * Call this before delivering a reply for a key from the server at `address`. If any push connection isn't listening
   * to that server, it would miss the key's invalidations, so all push connections are closed.
   */
  onServed(address: string | undefined): void {
    if (!this.isInUse) return
    for (const group of this.groups) {
      if (address !== undefined && group.has(address)) continue
      return this.context.onChanged(topologyChangedError(this.context.node, `has keys on another master, ${address}`))
    }
  }

  private checkMapIfDue(): void {
    const now = this.context.tracker.clock.now()
    if (now < this.mapCheckedAt + MAP_CHECK_INTERVAL) return
    this.mapCheckedAt = now
    this.checkMap()
  }
}

/** Sends a command over all connections. The handler gets the first error, or the last reply if there is no error. */
function sendToAll(
  connections: readonly PushConnection[],
  command: Command,
  options: SendOptions,
  handler: ReplyHandler,
): void {
  let missing = connections.length
  let hasFailed = false
  for (const connection of connections) {
    connection.send(command, options, {
      onReply: (reply) => {
        if (--missing === 0) handler.onReply(reply)
      },
      onError: (error) => {
        if (!hasFailed) handler.onError(error, true)
        hasFailed = true
      },
    })
  }
}
