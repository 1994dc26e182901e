/**
 * Starts real MySQL and MariaDB servers for tests, on loopback and without passwords. If a server isn't installed, its
 * tests are skipped locally. On CI they fail instead, so that they can't be skipped unnoticed.
 */
import { execFile, spawn } from 'node:child_process'
import { existsSync, realpathSync, rmSync, statSync } from 'node:fs'
import { cp, mkdir, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import mysql from 'mysql2/promise'
import { dataTemplate } from './data-template.js'
import { closeAfterTest, findProgram, freePort } from './redis-server.js'

export type MysqlKind = 'mysql' | 'mariadb'
export const MYSQL_KINDS: readonly MysqlKind[] = ['mysql', 'mariadb']

/** Settings by their names in `my.cnf`. `true` gives a setting that takes no value, such as `skip_log_bin`. */
type Settings = Readonly<Record<string, string | number | true>>

const START_WITHIN_MS = 120_000
const SOURCES = {
  mysql: { variable: 'MTAIO_MYSQLD', installs: 'mysql-8.4' },
  mariadb: { variable: 'MTAIO_MARIADBD', installs: 'mariadb-server' },
} as const
/** Settings that keep a server small and avoid waiting for the disk. Killing the server still doesn't lose commits. */
const SMALL: Readonly<Record<MysqlKind, Settings>> = {
  // The collation is MySQL's usual one, which conda-forge's build does not have as its default.
  mysql: {
    character_set_server: 'utf8mb4',
    collation_server: 'utf8mb4_0900_ai_ci',
    innodb_redo_log_capacity: '32M',
    innodb_flush_method: 'nosync',
    mysqlx: 'OFF',
  },
  mariadb: { innodb_log_file_size: '16M', debug_no_sync: true, character_set_server: 'utf8mb4' },
}
const COMMON: Settings = {
  innodb_buffer_pool_size: '64M',
  innodb_flush_log_at_trx_commit: 2,
  innodb_doublewrite: 0,
  innodb_use_native_aio: 0,
}

export interface MysqlServer {
  readonly kind: MysqlKind
  readonly port: number
  /** The id of the server's process, which changes with a restart. */
  readonly pid: number
  /** Returns the address of a database. By default it names none, and the user is `root`. */
  url(database?: string, user?: string): string
  /** Runs statements as `root` on a new connection. For a single query, it returns the rows. */
  query<Row = Record<string, unknown>>(sql: string, database?: string): Promise<Row[]>
  /** Ends the server, and starts it again with the same port and files. */
  restart(options?: RestartOptions): Promise<void>
  /** Ends the server and removes its files. */
  stop(): Promise<void>
}

export interface MysqlServerOptions {
  /** The binary log is on, in the format `ROW`, unless these say otherwise. */
  readonly settings?: Settings
  /**
   * Makes the new server a replica that applies the given server's whole binary log, and writes those changes to its
   * own log. `stop replica` promotes it.
   */
  readonly replicaOf?: MysqlServer
}

export interface RestartOptions {
  /** `SIGTERM` shuts the server down gracefully. @defaultValue `SIGKILL`, which simulates a crash */
  readonly signal?: 'SIGKILL' | 'SIGTERM'
  /** Settings to add to the original ones, until the next restart. */
  readonly settings?: Settings
  readonly whileDown?: () => unknown
}

/** Returns the path of the server's program: `MTAIO_MYSQLD` or `MTAIO_MARIADBD`, else the one that `.ci/install` brings. */
export function findMysql(kind: MysqlKind): string | undefined {
  const given = process.env[SOURCES[kind].variable]
  if (given) return given
  // Ignore any `mysqld` on the PATH, because MariaDB also installs one.
  if (kind === 'mysql') return ['/opt/mtaio/mysql-8.4/bin/mysqld'].find(existsSync)
  return findProgram('mariadbd') ?? ['/usr/sbin/mariadbd'].find(existsSync)
}

/**
 * Whether tests against a real server can run: `describe.runIf(requireMysql(kind))(…)`.
 *
 * @throws Error when there is no server and `CI` is set
 */
export function requireMysql(kind: MysqlKind): boolean {
  if (findMysql(kind) !== undefined) return true
  if (process.env.CI) throw new Error(notInstalled(kind))
  console.warn(`NOT RUN: ${notInstalled(kind)}`)
  return false
}

/** Starts a new server and waits until it responds. If it's started within a test, it's stopped after that test. */
export async function startMysql(kind: MysqlKind, options: MysqlServerOptions = {}): Promise<MysqlServer> {
  const program = findMysql(kind)
  if (program === undefined) throw new Error(notInstalled(kind))
  const template = await initializedData(kind, program)
  const folder = await mkdtemp(join(tmpdir(), `mtaio-${kind}-`))
  await cp(template, join(folder, 'data'), { recursive: true })
  const port = await freePort()
  const settings: Settings = {
    datadir: join(folder, 'data'),
    tmpdir: folder,
    socket: join(folder, 'socket'),
    pid_file: join(folder, 'pid'),
    bind_address: '127.0.0.1',
    port,
    server_id: port,
    log_bin: 'binlog',
    relay_log: 'relay',
    binlog_format: 'ROW',
    ...(options.replicaOf && { log_slave_updates: 'ON' }),
    ...options.settings,
  }

  const url = (database = '', user = 'root') => `mysql://${user}@127.0.0.1:${port}/${encodeURIComponent(database)}`
  const query = async <Row>(sql: string, database?: string) => {
    const connection = await mysql.createConnection({ uri: url(database), multipleStatements: true })
    try {
      return (await connection.query(sql))[0] as Row[]
    } finally {
      await connection.end().catch(() => {})
    }
  }

  let running = launch(program, flagsOf(kind, settings))
  const removeFolder = () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
  const endNow = () => {
    void running.end('SIGKILL')
    removeFolder()
  }
  process.once('exit', endNow)
  const stop = async () => {
    process.off('exit', endNow)
    await running.end('SIGKILL')
    removeFolder()
  }
  const untilItAnswers = async () => {
    const deadline = Date.now() + START_WITHIN_MS
    while ((await query('select 1').catch(() => [])).length === 0) {
      if (running.hasEnded || Date.now() > deadline) {
        await stop()
        throw new Error(`${program} did not come up on port ${port}: ${running.lastOutput}`)
      }
      await sleep(50)
    }
  }
  const restart = async ({ signal = 'SIGKILL', settings: changed, whileDown }: RestartOptions = {}) => {
    await running.end(signal)
    try {
      await whileDown?.()
    } finally {
      running = launch(program, flagsOf(kind, { ...settings, ...changed }))
      await untilItAnswers()
    }
  }

  await untilItAnswers()
  closeAfterTest(stop)
  if (options.replicaOf) await query(replicate(options.replicaOf))
  return {
    kind,
    port,
    get pid() {
      return running.pid
    },
    url,
    query,
    restart,
    stop,
  }
}

function notInstalled(kind: MysqlKind): string {
  return `${kind} is not installed: run \`.ci/install ${SOURCES[kind].installs}\`, or set ${SOURCES[kind].variable}`
}

function replicate({ kind, port }: MysqlServer): string {
  return kind === 'mysql'
    ? `change replication source to source_host = '127.0.0.1', source_port = ${port}, source_user = 'root'; start replica`
    : `change master to master_host = '127.0.0.1', master_port = ${port}, master_user = 'root'; start replica`
}

function flagsOf(kind: MysqlKind, settings: Settings): string[] {
  // Neither server runs as root unless it is told to.
  const all: Settings = { ...(process.getuid?.() === 0 && { user: 'root' }), ...COMMON, ...SMALL[kind], ...settings }
  const flags = Object.entries(all).map(
    ([name, value]) => `--${name.replaceAll('_', '-')}${value === true ? '' : `=${value}`}`,
  )
  return ['--no-defaults', ...flags]
}

interface Running {
  readonly pid: number
  hasEnded: boolean
  lastOutput: string
  end(signal: NodeJS.Signals): Promise<void>
}

function launch(program: string, flags: readonly string[]): Running {
  const child = spawn(program, flags, { stdio: ['ignore', 'ignore', 'pipe'] })
  const gone = new Promise((resolve) => child.once('close', resolve).once('error', resolve)).then(() => {
    running.hasEnded = true
  })
  const running: Running = {
    pid: child.pid ?? Number.NaN,
    hasEnded: false,
    lastOutput: '',
    end: (signal) => {
      child.kill(signal)
      return gone
    },
  }
  child.stderr.on('data', (chunk) => {
    running.lastOutput = `${running.lastOutput}${chunk}`.slice(-2000)
  })
  return running
}

/** Returns a data directory to copy. */
function initializedData(kind: MysqlKind, program: string): Promise<string> {
  const inputs = [program, statSync(program).mtimeMs, process.getuid?.(), flagsOf(kind, {})]
  const run = promisify(execFile)
  return dataTemplate(join(tmpdir(), `mtaio-${kind}-template`), inputs, async (datadir) => {
    await mkdir(datadir)
    const flags = flagsOf(kind, { datadir, tmpdir: dirname(datadir) })
    if (kind === 'mysql') {
      await run(program, [...flags, '--initialize-insecure'])
      // This file holds the server's UUID. Without it, each copy makes up its own.
      await rm(join(datadir, 'auto.cnf'))
    } else {
      const installer = join(dirname(realpathSync(program)), '../bin/mariadb-install-db')
      // With `--user`, the installer would also change the owner of the system's PAM plugin.
      const own = flags.filter((flag) => !flag.startsWith('--user='))
      await run(installer, [
        ...own,
        '--auth-root-authentication-method=normal',
        '--skip-test-db',
        '--skip-name-resolve',
      ])
    }
  })
}
