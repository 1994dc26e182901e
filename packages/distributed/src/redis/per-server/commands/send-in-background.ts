/** Sends maintenance commands, which use the server's probe deadline. */
import type { Command } from '../../transport/protocol/reply.js'
import type { CommandResult, RemoteServer } from '../remote-server.js'

/** Sends a command that keeps no process alive. */
export function sendInBackground(node: RemoteServer, command: Command): Promise<CommandResult> {
  return node.request(command, { deadline: node.probeDeadline, background: true })
}
