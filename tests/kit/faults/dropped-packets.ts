/** Makes a server unreachable without a firewall: a paused server with a full backlog drops connection attempts. */
import { connect } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { closeAfterTest, IN_MEMORY, type RedisServer } from '../servers/redis-server.js'

/** Start the server with these arguments, so that a few connections fill its backlog. */
export const SHORT_BACKLOG = [...IN_MEMORY, '--tcp-backlog', '1']

/** Lasts until the server's process gets `SIGCONT`. */
export async function dropPackets(server: RedisServer): Promise<void> {
  server.process.kill('SIGSTOP')
  for (let i = 0; i < 5; i++) {
    const socket = connect(server.port, '127.0.0.1').on('error', () => undefined)
    closeAfterTest(() => socket.destroy())
  }
  await sleep(200)
}
