/**
 * Prevents a database from being opened with another database's write-ahead log (WAL).
 *
 * A `-wal` file doesn't identify its database, and SQLite leaves it behind if the database is moved or replaced
 * (`sqlite3PagerClose`). After `mv warm.db cache.db`, the next connection would therefore copy the old file's pages
 * into the new one.
 *
 * To prevent that, a `-guard` file records which database owns the WAL files. A process must lock the guard before
 * opening the cache file or removing its WAL files. The guard is itself a small database, because SQLite's lock is
 * released automatically if the process is killed.
 *
 * A database is identified by its inode and birth time, because `tar x`, or `rm` followed by `cp`, often reuses the
 * inode of a closed file. The birth time is in a separate table, which a guard file from 1.1.0 lacks.
 */

import { dirname } from 'node:path'
import { fs } from '../../builtins.js'
import { type Connection, loadDriver } from './driver.js'
import { asCacheError, fileError } from './errors.js'
import { createFileLike, hasBirthTime, identityOf, inodeOf, LOG_SUFFIXES, statOf } from './file-system.js'

/**
 * The row stored in the `-guard` file: the database's inode, followed by the inode and creation time of its `-wal` and
 * `-shm` files.
 */
type Owner = [file: string, ...logs: string[]]

type Inode = number | undefined

/**
 * How many times `closeGuarded` tries to lock the guard, 1 ms apart. Opening a file holds the lock for about 1 ms, and
 * a frozen process must not block closing forever.
 */
const CLOSE_ATTEMPTS = 50

export const GUARD_SUFFIX = '-guard'

/**
 * Locks the guard file, removes any WAL files left by a previous database at this path, and runs `body`.
 *
 * @param body - Receives the inode of the database that owns the remaining WAL files. If it opens a database, it must
 *   call `claimLogs` with that file's inode.
 * @throws an error that maps to `'BUSY'` if another process holds the lock
 */
export function guarded<R>(realPath: string, body: (inode: Inode, claimLogs: (opened: Inode) => void) => R): R {
  const guardPath = realPath + GUARD_SUFFIX
  const guard = lock(guardPath, realPath)
  let owner: Owner | undefined
  try {
    const inode = inodeOf(realPath)
    owner = ownerIn(guard)
    const birth = owner && birthIn(guard, owner)
    if (owner !== undefined && (owner[0] !== String(inode) || isReborn(realPath, birth))) {
      for (const log of ownedLogs(realPath, owner)) fs().rmSync(log, { force: true })
    }
    return body(inode, (opened) => {
      const current: Owner = [String(opened), ...LOG_SUFFIXES.map((suffix) => identityOf(realPath + suffix) ?? '')]
      if (current.join() === owner?.join() && birth === identityOf(realPath)) return
      guard.exec('CREATE TABLE IF NOT EXISTS owner (file TEXT, wal TEXT, shm TEXT); DELETE FROM owner')
      guard.prepare('INSERT INTO owner VALUES (?, ?, ?)').run(...current)
      guard.exec('CREATE TABLE IF NOT EXISTS birth (owner TEXT, identity TEXT); DELETE FROM birth')
      guard.prepare('INSERT INTO birth VALUES (?, ?)').run(current.join(), identityOf(realPath) ?? '')
      guard.exec('COMMIT')
      owner = current
    })
  } finally {
    if (owner === undefined || ownedLogs(realPath, owner).length === 0) remove(guardPath)
    guard.close()
  }
}

/**
 * Closes a connection while holding the lock on the `-guard` file, which keeps other processes from opening the
 * database. When the last connection closes, SQLite deletes the WAL files by name. Without the lock, those could
 * already belong to a new database that was just moved to this path and opened.
 *
 * This also removes WAL files left by a replaced database, and deletes the `-guard` file after the last connection
 * closes.
 */
export function closeGuarded(realPath: string, connection: Pick<Connection, 'close'>): void {
  let isClosed = false
  const close = (): void => {
    isClosed = true
    connection.close()
  }
  for (let attempt = 0; !isClosed && attempt < CLOSE_ATTEMPTS && fs().existsSync(realPath + GUARD_SUFFIX); attempt++) {
    if (attempt > 0) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1)
    try {
      guarded(realPath, close)
    } catch (error) {
      if (asCacheError(realPath, error).code !== 'BUSY') break
    }
  }
  if (!isClosed) close()
}

function lock(guardPath: string, realPath: string): Connection {
  createFileLike(guardPath, statOf(realPath))
  const inode = inodeOf(guardPath)
  const guard = loadDriver()(guardPath, false)
  try {
    guard.exec('PRAGMA journal_mode = MEMORY; PRAGMA synchronous = OFF; BEGIN EXCLUSIVE')
    // The previous lock holder may have deleted the guard file, in which case our lock protects nothing.
    if (inodeOf(guardPath) !== inode) throw fileError(realPath, 'BUSY')
    ownerIn(guard)
    return guard
  } catch (cause) {
    guard.close()
    const isReplaced = inodeOf(guardPath) !== inode
    if (!isReplaced && asCacheError(guardPath, cause).code !== 'FILE_DAMAGED') throw cause
    // The guard file isn't synced to disk, so a power failure can corrupt it. Delete it, and the next attempt will
    // recreate it.
    if (!isReplaced) fs().rmSync(guardPath, { force: true })
    throw fileError(realPath, 'BUSY', cause)
  }
}

function ownerIn(guard: Connection): Owner | undefined {
  if (guard.prepare('SELECT 1 FROM sqlite_schema').get() === undefined) return undefined
  return guard.prepare('SELECT file, wal, shm FROM owner').get<Owner>()
}

/**
 * Returns the database's recorded inode and birth time, or `undefined` if the owner row came from a 1.1.0 process,
 * which doesn't record birth times.
 */
function birthIn(guard: Connection, owner: Owner): string | undefined {
  if (guard.prepare("SELECT 1 FROM sqlite_schema WHERE name = 'birth'").get() === undefined) return undefined
  return guard.prepare('SELECT identity FROM birth WHERE owner = ?').get<[string]>(owner.join())?.[0]
}

/**
 * Whether the database was replaced by a new file with the same inode, judging by its creation time. Returns `false`
 * when unsure, because `true` makes the caller delete WAL files that might still be in use.
 */
function isReborn(realPath: string, recorded: string | undefined): boolean {
  if (recorded === undefined || recorded === identityOf(realPath)) return false
  return [realPath, `${realPath}-wal`, dirname(realPath)].some(hasBirthTime)
}

/**
 * Returns the `-wal` and `-shm` files that are still the ones recorded in the `-guard` file. Any others must be kept,
 * because they came with the current database, for example when a whole directory was copied.
 */
function ownedLogs(realPath: string, [, ...identities]: Owner): string[] {
  return LOG_SUFFIXES.map((suffix) => realPath + suffix).filter((log, index) => identityOf(log) === identities[index])
}

function remove(guardPath: string): void {
  try {
    fs().rmSync(guardPath, { force: true })
  } catch {
    // Windows can't delete an open file. A leftover guard file is harmless.
  }
}
