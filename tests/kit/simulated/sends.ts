/** Scripts a race by controlling when one client's commands leave it. */
import type { Command } from '../../../packages/distributed/src/redis/transport/protocol/reply.js'
import type { SimulatedClient } from './virtual-time.js'

export interface Outgoing {
  /** The ID of the server that the command is for. */
  readonly server: string
  readonly command: Command
  /** Hands the command to the network. Until then, it can't time out either. */
  send(): void
}

export function interceptSends(client: SimulatedClient, handle: (outgoing: Outgoing) => void): void {
  const { transport } = client.set.deps
  const { send } = transport
  transport.send = (server, command, ...rest) => handle({ server, command, send: () => send(server, command, ...rest) })
}

/** Whether the command writes a record whose value contains `text`. */
export function carries(command: Command, text: string): boolean {
  return command.some((word) => word instanceof Uint8Array && Buffer.from(word).includes(text))
}
