/**
 * The steps of opening a cache file. Nothing is written to a file before it is known to be ours.
 *
 * A file in use is only opened through SQLite: closing any other descriptor of it would drop all POSIX locks of this process on it.
 */

import { dirname } from 'node:path'
import { fs } from '../../builtins.js'
import { type Connection, loadDriver } from './driver.js'
import { asCacheError, fileError } from './errors.js'
import { createFileLike, inodeOf, LOG_SUFFIXES, sizeOf, statOf } from './file-system.js'
import { completeTables, HEADER_BYTES, hasTables, isOurHeader, PAGE_BYTES } from './schema.js'

/** Of pages, per connection. With SQLite's 2 MiB, the index of 100,000 keys does not fit. */
const PAGE_CACHE_KIB = 16 * 1024
/** Up to this size a file is checked as a whole when it is opened, which takes a few ms. Damage in a larger one shows when it is read. */
const MAX_CHECKED_BYTES = 4 * 1024 * 1024

/** The file that is being opened. */
export interface Target {
  /** As the user knows it, for errors. */
  readonly path: string
  readonly realPath: string
  /** Of the file that the logs at the path belong to. */
  readonly inode: number | undefined
}

export function connect(target: Target, mustHoldCache: boolean): Connection {
  const { path, realPath } = target
  // A connection that may write copies the log into the file when it closes, also in the database of another application.
  if (fs().existsSync(`${realPath}-wal`)) checkOwner(target)
  const connection = openExactly(target, false)
  try {
    const isNew = !hasTables(connection, path)
    if (isNew && mustHoldCache) throw fileError(path, 'FILE_NOT_FOUND')
    if (!isNew && sizeOf(realPath) <= MAX_CHECKED_BYTES) checkPages(connection, path)
    // Only a database without a page accepts these.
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
  // SQLite takes a file of one byte for an empty one, and would overwrite it.
  if (stats.size === 1) throw fileError(path, 'FILE_DAMAGED')
  // SQLite would open it for reading only. A cache that cannot delete must not answer either.
  fs().accessSync(realPath, fs().constants.R_OK | fs().constants.W_OK)
  fs().accessSync(dirname(realPath), fs().constants.W_OK)
}

/** Only reads. @throws CacheConnectionError unless the database is empty or ours */
export function checkOwner(target: Target): void {
  const { path } = target
  let connection: Connection | undefined
  try {
    connection = openExactly(target, true)
    hasTables(connection, path)
  } catch (cause) {
    const error = asCacheError(path, cause)
    // A reader cannot do all that opening may need, such as rolling back a journal.
    if (error.code !== 'FILE_NOT_WRITABLE') throw error
  } finally {
    connection?.close()
  }
}

/**
 * Whether a connection uses the file although it has no log, as after `rm cache.db-*`. A second log would damage the file.
 *
 * Every connection in WAL mode holds a shared lock on the file. In exclusive mode, SQLite asks for the exclusive lock before it
 * creates a log (`pagerOpenWal`), so a refusal leaves nothing behind.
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

/** For a file that SQLite cannot open. */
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

/** Puts an empty file with the same permissions in its place. Other processes see that the file was replaced, and follow. */
export function replaceWithEmpty(realPath: string): void {
  const draft = `${realPath}-new`
  fs().rmSync(draft, { force: true })
  createFileLike(draft, statOf(realPath))
  // The file goes first: if this process is killed in between, the old file must not be left without the deletions in its log.
  fs().renameSync(draft, realPath)
  for (const suffix of LOG_SUFFIXES) fs().rmSync(realPath + suffix, { force: true })
}

/**
 * Opens the file, and fails if another one has been moved to its path meanwhile. SQLite opens the log only with the
 * first statement, so this check comes before the new file could be paired with the log of the old one.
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
  // With NORMAL a commit is handed to the operating system and not flushed: it survives the process, and only a power failure can undo it.
  connection.exec(`
    PRAGMA synchronous = NORMAL;
    PRAGMA foreign_keys = ON;
    PRAGMA temp_store = MEMORY;
    PRAGMA cache_size = -${PAGE_CACHE_KIB};
  `)
}
