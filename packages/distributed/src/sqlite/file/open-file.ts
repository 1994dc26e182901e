/**
 * Opens and validates a cache file. Nothing is written until the file is known to be empty or one of our caches.
 *
 * A file that's in use must only be opened through SQLite, because closing any other descriptor for it would release
 * all of this process's POSIX locks on it.
 */

import { dirname } from 'node:path'
import { fs } from '../../builtins.js'
import { type Connection, loadDriver } from './driver.js'
import { asCacheError, fileError } from './errors.js'
import { createFileLike, inodeOf, LOG_SUFFIXES, sizeOf, statOf } from './file-system.js'
import { completeTables, HEADER_BYTES, hasTables, isOurHeader, PAGE_BYTES } from './schema.js'

/** The page cache size per connection. SQLite's default of 2 MiB can't hold the index for 100,000 keys. */
const PAGE_CACHE_KIB = 16 * 1024
/**
 * Files up to this size get an integrity check when opened, which takes a few ms. In larger files, corruption is
 * detected on read.
 */
const MAX_CHECKED_BYTES = 4 * 1024 * 1024

/** The file that is being opened. */
export interface Target {
  /** The path before symlinks are resolved, for error messages. */
  readonly path: string
  readonly realPath: string
  /** The expected inode: that of the database that owns the WAL files at this path. */
  readonly inode: number | undefined
}

export function connect(target: Target, mustHoldCache: boolean): Connection {
  const { path, realPath } = target
  // First use a read-only connection to check that this is our cache file. A writable one checkpoints the WAL when it
  // closes, which would modify the file even if it belongs to another application.
  if (fs().existsSync(`${realPath}-wal`)) checkOwner(target)
  const connection = openExactly(target, false)
  try {
    const isNew = !hasTables(connection, path)
    if (isNew && mustHoldCache) throw fileError(path, 'FILE_NOT_FOUND')
    if (!isNew && sizeOf(realPath) <= MAX_CHECKED_BYTES) checkPages(connection, path)
    // These settings only take effect before the database's first page is written.
    if (isNew) connection.exec(`PRAGMA page_size = ${PAGE_BYTES}; PRAGMA auto_vacuum = INCREMENTAL`)
    configure(connection, path)
    completeTables(connection, path)
    return connection
  } catch (error) {
    connection.close()
    throw error
  }
}

export function checkFile(path: string, realPath: string): void {
  const stats = fs().statSync(realPath)
  if (!stats.isFile()) throw fileError(path, 'FILE_IO', new Error('it is a folder or a device, not a file'))
  // SQLite treats a one-byte file as empty and would overwrite it.
  if (stats.size === 1) throw fileError(path, 'FILE_DAMAGED')
  // Without write access, SQLite falls back to read-only mode. A cache that can't delete entries would serve stale
  // data, so fail instead.
  fs().accessSync(realPath, fs().constants.R_OK | fs().constants.W_OK)
  fs().accessSync(dirname(realPath), fs().constants.W_OK)
}

/**
 * Checks, without writing, that the database is empty or one of our caches. @throws CacheConnectionError if it isn't
 */
export function checkOwner(target: Target): void {
  const { path } = target
  let connection: Connection | undefined
  try {
    connection = openExactly(target, true)
    hasTables(connection, path)
  } catch (cause) {
    const error = asCacheError(path, cause)
    // Ignore write errors, because a read-only connection can't perform recovery steps such as rolling back a journal.
    if (error.code !== 'FILE_NOT_WRITABLE') throw error
  } finally {
    connection?.close()
  }
}

/**
 * Whether another connection is using the file even though its WAL is gone, as happens after `rm cache.db-*`. Creating
 * a second WAL would corrupt the file.
 *
 * Every connection in WAL mode holds a shared lock on the file. In exclusive mode, SQLite requests the exclusive lock
 * before it creates a WAL (`pagerOpenWal`), so a failed probe leaves no files behind.
 */
export function isUsedWithoutLog(target: Target): boolean {
  const { path, realPath } = target
  if (fs().existsSync(`${realPath}-wal`) || sizeOf(realPath) === 0) return false
  const connection = openExactly(target, false)
  try {
    connection.exec('PRAGMA locking_mode = EXCLUSIVE; PRAGMA user_version')
    return false
  } catch (cause) {
    if (asCacheError(path, cause).code !== 'BUSY') throw cause
    return true
  } finally {
    connection.close()
  }
}

/** Reads the header directly to check whether a file that SQLite can't open is one of our caches. */
export function hasOurHeader(realPath: string): boolean {
  const header = Buffer.alloc(HEADER_BYTES)
  const descriptor = fs().openSync(realPath, 'r')
  try {
    fs().readSync(descriptor, header, 0, HEADER_BYTES, 0)
  } finally {
    fs().closeSync(descriptor)
  }
  return isOurHeader(header)
}

/** Replaces the file with an empty one that has the same permissions. Other processes detect this and reopen it. */
export function replaceWithEmpty(realPath: string): void {
  const draft = `${realPath}-new`
  fs().rmSync(draft, { force: true })
  createFileLike(draft, statOf(realPath))
  // Replace the database before deleting its WAL. In the opposite order, a crash in between would lose the WAL's
  // deletions and revive stale entries.
  fs().renameSync(draft, realPath)
  for (const suffix of LOG_SUFFIXES) fs().rmSync(realPath + suffix, { force: true })
}

/**
 * Opens the file, and throws `BUSY` if it no longer has the expected inode because another file was moved to its path.
 * SQLite doesn't open the write-ahead log until the first statement, so this check runs before the old file's log could
 * be applied to the new file.
 */
function openExactly({ path, realPath, inode }: Target, isReadOnly: boolean): Connection {
  const connection = loadDriver()(realPath, isReadOnly)
  if (inodeOf(realPath) === inode) return connection
  connection.close()
  throw fileError(path, 'BUSY')
}

function checkPages(connection: Connection, path: string): void {
  const [verdict] = connection.prepare('PRAGMA quick_check(1)').get<[string]>()!
  if (verdict !== 'ok') throw fileError(path, 'FILE_DAMAGED', new Error(verdict.replaceAll('\n', ' ')))
}

function configure(connection: Connection, path: string): void {
  const [mode] = connection.prepare('PRAGMA journal_mode = WAL').get<[string]>()!
  if (mode !== 'wal') throw fileError(path, 'FILE_IO', new Error('its file system has no shared memory for WAL mode'))
  // With `synchronous = NORMAL`, commits reach the OS but aren't synced to disk. They survive a process crash, but a
  // power failure or OS crash can undo them.
  connection.exec(`
    PRAGMA synchronous = NORMAL;
    PRAGMA foreign_keys = ON;
    PRAGMA temp_store = MEMORY;
    PRAGMA cache_size = -${PAGE_CACHE_KIB};
  `)
}
