/** The `doctor` checks for a SQLite cache. */
import { accessSync, constants, realpathSync, statfsSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { CacheConnectionError } from '@mtaio/exceptions'
import type { Database } from '../../sqlite/file/database.js'
import { loadDriver } from '../../sqlite/file/driver.js'
import { asCacheError } from '../../sqlite/file/errors.js'
import { SCHEMA_VERSION } from '../../sqlite/file/schema.js'
import type { Connection } from '../connection.js'
import { namespaceHint } from '../entries/namespace-hint.js'
import { OpenFile } from '../store/file.js'
import { formatByteSize, formatCount, formatDuration } from '../units.js'
import { adviceToClear } from './advice.js'
import { type CheckResult, type Finding, findingsOf, note, ok, problem, warning } from './finding.js'

/** Network file systems, keyed by the type number that statfs(2) returns on Linux. */
const NETWORK_FILE_SYSTEMS: Readonly<Record<number, string>> = {
  26985: 'NFS',
  20859: 'SMB',
  4266872130: 'SMB2',
  4283649346: 'CIFS',
}
/** The checks assume the default `maxBytes`, because the file doesn't record the application's setting. */
const DEFAULT_MAX_BYTES = 2 ** 30
/** The write-ahead log size that triggers a warning. SQLite normally checkpoints the log at 4 MB. */
const LARGE_LOG = 64 * 2 ** 20
/** Waiting this many milliseconds for the write lock triggers a warning. */
const SLOW_LOCK = 100
const MAX_CLOCK_STEP = 1000

/** @throws CacheConfigError if the path is invalid or no SQLite driver is available. */
export async function checkFile(connection: Connection): Promise<Finding[]> {
  let store: OpenFile | undefined
  try {
    store = new OpenFile(connection, 'read')
    const { operationTimeout } = store.client.options
    const findings = store.read((database) => checkDatabase(database, operationTimeout, connection))
    const hasEntries = (await store.findNamespaces()).paths.some((path) => `${path}/`.startsWith(`${connection.path}/`))
    const hint = hasEntries ? undefined : await namespaceHint(store, connection)
    if (hint === undefined) return findings
    return [
      ...findings,
      ...findingsOf('namespace', [note(hint, "if the cache is not new, use the application's namespace")]),
    ]
  } catch (error) {
    if (!(error instanceof CacheConnectionError)) throw error
    // File error messages have the form "problem: fix", so split them into those two parts.
    const at = error.message.indexOf(': ', error.node!.length)
    const fix = at < 0 ? 'try again' : error.message.slice(at + 2)
    return findingsOf('topology', [problem(at < 0 ? error.message : error.message.slice(0, at), fix)])
  } finally {
    await store?.close()
  }
}

function checkDatabase(database: Database, timeout: number, connection: Connection): Finding[] {
  const path = realpathSync(database.path)
  const entries = formatCount(database.number('SELECT count(*) FROM entries')!, 'entry', 'entries')
  const fileSystem = process.platform === 'linux' ? NETWORK_FILE_SYSTEMS[statfsSync(path).type >>> 0] : undefined
  const permissions = judgePermissions(path)
  return [
    ...findingsOf('topology', [
      fileSystem === undefined
        ? ok(`a file with ${entries} at ${path}`)
        : problem(`${path} is on ${fileSystem}, where processes cannot share it safely`, 'use a local disk, or Redis'),
    ]),
    ...findingsOf('latency', permissions.level === 'problem' ? [] : [judgeLock(path, timeout)]),
    ...findingsOf('rights', [permissions]),
    ...findingsOf('memory', judgeSpace(path)),
    ...findingsOf('clocks', [judgeClock(database, connection)]),
    ...findingsOf('formats', [
      judgePages(database),
      ...judgeSqlite(database.sql('SELECT sqlite_version()').get<[string]>()![0]),
    ]),
  ]
}

function judgePermissions(path: string): CheckResult {
  try {
    accessSync(path, constants.R_OK | constants.W_OK)
    accessSync(dirname(path), constants.W_OK)
  } catch {
    return problem(
      'this user lacks write permission for the file or its folder',
      "run as the application's user, or chown both",
    )
  }
  const isPublic = process.platform !== 'win32' && (statSync(path).mode & constants.S_IROTH) !== 0
  if (!isPublic) return ok('this user can read and write the file and its folder')
  return note('the file is readable by every user of this machine', 'chmod 600 it, with its -wal and -shm files')
}

/** Measures how long it takes to acquire the write lock, and releases the lock immediately. */
function judgeLock(path: string, timeout: number): CheckResult {
  const fix =
    'end the transaction that holds it, such as one in a sqlite3 shell; fuser lists the processes that have the file open'
  const connection = loadDriver()(path, false)
  const began = performance.now()
  try {
    connection.exec(`PRAGMA busy_timeout = ${Math.ceil(timeout)}; BEGIN IMMEDIATE; ROLLBACK`)
    const took = performance.now() - began
    const message = `the write lock was free after ${took.toFixed(2)} ms`
    return took < SLOW_LOCK ? ok(message) : warning(`${message}, and every write waits for it`, fix)
  } catch (cause) {
    if (asCacheError(path, cause).code !== 'BUSY') throw cause
    return problem('another process holds the write lock, so writes and deletions fail', fix)
  } finally {
    connection.close()
  }
}

function judgeSpace(path: string): CheckResult[] {
  const { size } = statSync(path)
  const log = statSync(`${path}-wal`, { throwIfNoEntry: false })?.size ?? 0
  const { bavail, bsize } = statfsSync(path)
  const free = bavail * bsize
  const usage = `the file takes ${formatByteSize(size + log)}, and its disk has ${formatByteSize(free)} free`
  const fix = 'free some space, or set maxBytes below the available space'
  const results: CheckResult[] = []
  if (free === 0) results.push(problem(`${usage}: the cache must evict entries before it can write`, fix))
  else if (size + free >= DEFAULT_MAX_BYTES) results.push(ok(usage))
  else results.push(warning(`${usage}: with the default maxBytes of 1 GB, the cache takes nearly all of it`, fix))
  if (log > LARGE_LOG) {
    const message = `the write-ahead log has grown to ${formatByteSize(log)}, and cannot shrink while a process is reading`
    results.push(warning(message, 'end long transactions on the file, such as a backup'))
  }
  return results
}

function judgeClock(database: Database, connection: Connection): CheckResult {
  const ahead = (database.number('SELECT max(written_at) FROM entries') ?? 0) - Date.now()
  if (ahead < MAX_CLOCK_STEP) return ok('no entries have a timestamp in the future')
  const message = `entries were written up to ${formatDuration(ahead / 1000)} in the future: the clock was set back, so they expire that much later`
  return warning(message, `correct the clock, and ${adviceToClear(connection)}`)
}

function judgePages(database: Database): CheckResult {
  const [result] = database.sql('PRAGMA quick_check(1)').get<[string]>()!
  if (result === 'ok') return ok(`schema ${SCHEMA_VERSION}, and all pages are intact`)
  return problem(
    `the file is damaged (${result})`,
    'call clear(), or delete it with its -wal and -shm files, and check the disk',
  )
}

/** The WAL-reset bug (https://sqlite.org/wal.html#walresetbug) is fixed in 3.51.3, and in the backports 3.44.6 and 3.50.7. */
export function judgeSqlite(version: string): CheckResult[] {
  const isFrom = (first: string): boolean => version.localeCompare(first, 'en', { numeric: true }) >= 0
  if (isFrom('3.51.3') || (isFrom('3.50.7') && !isFrom('3.51')) || (isFrom('3.44.6') && !isFrom('3.45'))) return []
  const message = `this command runs SQLite ${version}, which can damage a file that several processes write to concurrently`
  return [warning(message, 'run the application with SQLite 3.51.3 or later, as in the official builds of Node.js 26')]
}
