/**
 * Stops ioredis and iovalkey from resending a script. After a lost connection, they resend every command that got no
 * reply, so an increment could count twice. Their options can only turn that off for the whole client, and a Cluster
 * client resends regardless.
 *
 * This relies on two internals of their `Command` class, which `user-client-resends.deep.test.ts` checks against the oldest
 * supported release and the latest one.
 */

interface Socket {
  readonly destroyed?: boolean
}

interface IoredisCommand {
  /** Called each time that the command is written to a socket. */
  toWritable(socket: Socket): string | Buffer
  reject(error: Error): void
}

interface CommandSender {
  sendCommand(command: IoredisCommand): unknown
}

const PING = '*1\r\n$4\r\nPING\r\n'

/** Returns a view of the client whose commands fail instead of being resent. The client itself doesn't change. */
export function withoutResends(client: object): object {
  const sendCommand = (command: IoredisCommand): unknown => {
    failOnResend(command)
    return (client as CommandSender).sendCommand(command)
  }
  return Object.create(client, { sendCommand: { value: sendCommand } })
}

function failOnResend(command: IoredisCommand): void {
  // Save `reject` now, because a Cluster client replaces it with a function that retries.
  const { toWritable, reject } = command
  let previous: Socket | undefined
  // V8 allocates a function literal that's assigned to a property in the old generation, so name it first.
  const toWritableOnce: IoredisCommand['toWritable'] = (socket) => {
    if (previous?.destroyed) {
      reject.call(command, new Error('its connection was lost before the reply arrived'))
      // The client matches replies to commands by their order, so something has to be sent in the command's place.
      return PING
    }
    // If an earlier socket is still open, its server has rejected the command, for example with a redirect.
    previous = socket
    return toWritable.call(command, socket)
  }
  command.toWritable = toWritableOnce
}
