/**
 * A server for fault injection. It runs in its own process behind a proxy, and can be killed, paused, and restarted.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, mkdtemp, rm } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { FaultProxy, findRedisServer, freePort } from '../test-support.js'

export type Engine = 'redis' | 'node'

const START_WITHIN_MS = 60_000
const MAX_START_ATTEMPTS = 3

export class Member {
  private server: ChildProcess | undefined
  private last: Promise<void> = Promise.resolve()
  private readonly killNow = () => this.server?.kill('SIGKILL')

  private constructor(
    readonly engine: Engine,
    /** The port that the process listens on. Clients only connect through the proxy. */
    readonly port: number,
    readonly proxy: FaultProxy,
    /** The proxy's address, which clients connect to. */
    readonly address: readonly [host: string, port: number],
    private readonly folder: string,
  ) {}

  static async start(engine: Engine, random: () => number): Promise<Member> {
    // Another process may take the free port before this one listens on it.
    for (let attempt = 1; ; attempt++) {
      const port = await freePort()
      const proxy = await FaultProxy.open(port, { random })
      const address = ['127.0.0.1', proxy.port] as const
      const member = new Member(engine, port, proxy, address, await mkdtemp(join(tmpdir(), 'mtaio-faults-')))
      process.once('exit', member.killNow)
      try {
        await member.run()
        return member
      } catch (error) {
        await member.stop()
        if (attempt === MAX_START_ATTEMPTS) throw error
      }
    }
  }

  /** Sends SIGSTOP. The kernel still accepts data for the process, but the process doesn't respond. */
  pause(): void {
    this.server?.kill('SIGSTOP')
  }

  resume(): void {
    this.server?.kill('SIGCONT')
  }

  /** Sends SIGKILL, after any pending restart or kill has finished. */
  kill(): Promise<void> {
    return this.enqueue(() => this.end())
  }

  /** Restarts the process. Redis keeps its data unless `isEmpty` is set, but a `CacheNode` always restarts empty. */
  restart({ isEmpty }: { isEmpty: boolean }): Promise<void> {
    return this.enqueue(async () => {
      await this.end()
      if (isEmpty) await rm(this.folder, { recursive: true, force: true })
      await this.run()
    })
  }

  async stop(): Promise<void> {
    await this.proxy.close()
    await this.kill()
    process.off('exit', this.killNow)
    await rm(this.folder, { recursive: true, force: true })
  }

  /** Serializes kills and restarts. On a busy machine, the next kill can be due while the process is still starting. */
  private enqueue(work: () => Promise<void>): Promise<void> {
    const done = this.last.then(work)
    this.last = done.catch(() => undefined)
    return done
  }

  private async end(): Promise<void> {
    const { server } = this
    this.server = undefined
    if (server === undefined || hasEnded(server)) return
    const exited = once(server, 'exit')
    server.kill('SIGKILL')
    await exited
  }

  private async run(): Promise<void> {
    await mkdir(this.folder, { recursive: true })
    const [command, ...args] = this.engine === 'redis' ? this.redisCommand() : this.nodeCommand()
    const server = spawn(command!, args, { stdio: 'ignore' })
    server.once('error', () => undefined)
    this.server = server
    const deadline = performance.now() + START_WITHIN_MS
    while ((await pidOnPort(this.port)) !== server.pid) {
      if (hasEnded(server) || performance.now() > deadline) {
        throw new Error(`${command} did not come up on port ${this.port}`)
      }
    }
  }

  /**
   * Redis appends each write to its append-only file before responding, so SIGKILL doesn't lose acknowledged writes.
   */
  private redisCommand(): string[] {
    const path = findRedisServer() ?? 'redis-server'
    const persistence = ['--save', '', '--appendonly', 'yes', '--appendfsync', 'no', '--dir', this.folder]
    return [path, '--bind', '127.0.0.1', '--port', String(this.port), '--loglevel', 'warning', ...persistence]
  }

  private nodeCommand(): string[] {
    const home = dirname(createRequire(import.meta.url).resolve('@mtaio/distributed/package.json'))
    const args = ['node', '--host', '127.0.0.1', '--port', String(this.port)]
    return [process.execPath, join(home, 'bin', 'mtaio.mjs'), ...args]
  }
}

/** Whether the process has exited or never started. In either case, waiting for its `exit` event would hang. */
function hasEnded({ pid, exitCode, signalCode }: ChildProcess): boolean {
  return pid === undefined || exitCode !== null || signalCode !== null
}

/** Returns the PID of the server on a port, or `NaN` after a short delay, so that callers can poll in a loop. */
function pidOnPort(port: number): Promise<number | undefined> {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1')
    let received = ''
    const pid = () => /process_id:(\d+)\r\n/.exec(received)?.[1]
    socket.setTimeout(500, () => socket.destroy())
    socket.on('connect', () => socket.write('INFO server\r\n'))
    socket.on('data', (reply) => {
      received += reply.toString('latin1')
      if (pid() !== undefined) socket.destroy()
    })
    socket.on('error', () => socket.destroy())
    socket.on('close', () => setTimeout(() => resolve(Number(pid())), pid() === undefined ? 30 : 0))
  })
}
