/** A Redis server that a test can crash and start again on its port. */
import { IN_MEMORY, startRedisServer, temporaryFolder } from './redis-server.js'

export interface RestartableServer {
  readonly port: number
  /** Kills the server. It comes back with its last `SAVE`, or empty. */
  restart(): Promise<void>
}

export async function startRestartable(): Promise<RestartableServer> {
  const args = [...IN_MEMORY, '--dir', temporaryFolder()]
  let running = await startRedisServer({ args })
  const { port } = running
  const restart = async (): Promise<void> => {
    await running.kill()
    running = await startRedisServer({ args, port })
  }
  return { port, restart }
}
