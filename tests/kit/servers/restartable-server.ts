/** A Redis server that a test can crash and start again on its port. */
import { cpSync } from 'node:fs'
import { IN_MEMORY, startRedisServer, temporaryFolder } from './redis-server.js'

export interface RestartableServer {
  readonly port: number
  /** Kills the server. It comes back with whatever it has saved, and with the `extraArgs`, if any. */
  restart(...extraArgs: string[]): Promise<void>
}

export async function startRestartable(): Promise<RestartableServer> {
  const args = [...IN_MEMORY, '--dir', temporaryFolder()]
  let running = await startRedisServer({ args })
  const { port } = running
  const restart = async (...extraArgs: string[]): Promise<void> => {
    await running.kill()
    running = await startRedisServer({ args: [...args, ...extraArgs], port })
  }
  return { port, restart }
}

export interface DurableServer extends RestartableServer {
  restart(): Promise<void>
  /** Ends the server with SIGKILL. */
  kill(): Promise<void>
  /** Starts a killed server from its append-only file, or from a `backUp` of it. */
  start(backup?: string): Promise<void>
  /** Copies the server's files, and returns their folder. */
  backUp(): string
}

/** Starts a server that writes each change to its append-only file before it responds. */
export async function startDurable(): Promise<DurableServer> {
  let folder = temporaryFolder()
  const args = (): string[] => ['--save', '', '--appendonly', 'yes', '--appendfsync', 'no', '--dir', folder]
  let running = await startRedisServer({ args: args() })
  const { port } = running
  const kill = (): Promise<void> => running.kill()
  const start = async (backup = folder): Promise<void> => {
    folder = backup
    running = await startRedisServer({ args: args(), port })
  }
  const backUp = (): string => {
    const copy = temporaryFolder()
    cpSync(folder, copy, { recursive: true })
    return copy
  }
  return { port, kill, start, backUp, restart: () => kill().then(() => start()) }
}
