/**
 * The file at a path: opens it when it is first needed, creates it if it is missing, and gives it up when it is damaged or replaced.
 * Nothing is written to a file before it is known to be ours, and none is ever deleted.
 *
 * An existing file is only opened through SQLite: closing any other descriptor of it would drop all POSIX locks of this process on it.
 */
import { accessSync, closeSync, constants, existsSync, mkdirSync, openSync, realpathSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import type { CacheError } from '@mtaio/exceptions'
import { Database } from './database.js'
import { type Connection, loadDriver } from './driver.js'
import { asCacheError, fileError } from './errors.js'
import type { Limits } from './limits.js'
import { completeTables, hasTables, PAGE_BYTES } from './schema.js'

export interface CacheFileOptions {
  /** Absolute. */
  readonly path: string
  readonly mustExist: boolean
  readonly limits: Limits
}

/** Of pages, per connection. With SQLite's 2 MiB, the index of 100,000 keys does not fit. */
const PAGE_CACHE_KIB = 16 * 1024
/** Up to this size a file is checked as a whole when it is opened, which takes a few ms. Damage in a larger one shows when it is read. */
const MAX_CHECKED_BYTES = 4 * 1024 * 1024
/** After these the file is left alone until it changes. */
const LASTING_PROBLEMS: readonly string[] = ['FILE_DAMAGED', 'FOREIGN_FILE', 'NEWER_SCHEMA']

export class CacheFile {
  readonly path: string
  #open: { readonly database: Database; readonly inode: bigint; readonly walPath: string } | undefined
  #refusal: { readonly error: CacheError; readonly stamp: string } | undefined

  /** @param onOpening - called before each attempt to open it */
  constructor(
    private readonly options: CacheFileOptions,
    private readonly onOpening: () => void,
  ) {
    this.path = options.path
  }

  get isOpen(): boolean {
    return this.#open !== undefined
  }

  /** The size of the write-ahead log of the open file. */
  get walBytes(): number {
    return statSync(this.#open!.walPath, { throwIfNoEntry: false })?.size ?? 0
  }

  /** @throws what `failure` has to be given */
  database(): Database {
    if (this.#open !== undefined) return this.#open.database
    if (this.#refusal?.stamp === stampOf(this.path)) throw this.#refusal.error
    this.#refusal = undefined
    this.onOpening()
    return this.#openNow()
  }

  /** Returns the error for callers, and stops using a file that must not be written to. */
  failure(cause: unknown): CacheError {
    const error = asCacheError(this.path, cause)
    if (LASTING_PROBLEMS.includes(error.code) && error !== this.#refusal?.error) {
      this.close()
      this.#refusal = { error, stamp: stampOf(this.path) }
    }
    return error
  }

  /** If the file was deleted or replaced, others use a new one, and their deletions would never be seen here. */
  closeIfReplaced(): void {
    if (this.#open === undefined) return
    if (this.#open.inode !== statSync(this.path, { bigint: true, throwIfNoEntry: false })?.ino) this.close()
  }

  close(): void {
    const database = this.#open?.database
    this.#open = undefined
    database?.close()
  }

  #openNow(): Database {
    const { path, mustExist, limits } = this.options
    if (!existsSync(path)) {
      if (mustExist) throw fileError(path, 'FILE_NOT_FOUND')
      createEmptyFile(path)
    }
    // SQLite follows links, and puts the log beside their target.
    const realPath = realpathSync(path)
    const walPath = `${realPath}-wal`
    const { size, inode } = checkFile(path, realPath)
    if (existsSync(walPath)) this.#checkOwnerWithoutWriting(realPath)
    const connection = loadDriver()(realPath, false)
    try {
      const isNew = !hasTables(connection, path)
      if (isNew && mustExist) throw fileError(path, 'FILE_NOT_FOUND')
      if (!isNew && size <= MAX_CHECKED_BYTES) checkPages(connection, path)
      // Only a database without a page accepts these.
      if (isNew) connection.exec(`PRAGMA page_size = ${PAGE_BYTES}; PRAGMA auto_vacuum = INCREMENTAL`)
      configure(connection, path, limits)
      completeTables(connection, path)
    } catch (error) {
      connection.close()
      throw error
    }
    this.#open = { database: new Database(path, connection), inode, walPath }
    return this.#open.database
  }

  /** A connection that may write copies the log into the file when it closes, also in the database of another application. */
  #checkOwnerWithoutWriting(realPath: string): void {
    let connection: Connection | undefined
    try {
      connection = loadDriver()(realPath, true)
      hasTables(connection, this.path)
    } catch (cause) {
      const error = asCacheError(this.path, cause)
      // A reader cannot do all that opening may need, such as rolling back a journal.
      if (error.code !== 'FILE_NOT_WRITABLE') throw error
    } finally {
      connection?.close()
    }
  }
}

/** For its owner only. SQLite gives the -wal and -shm files the permissions of this one. */
function createEmptyFile(path: string): void {
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 })
  try {
    closeSync(openSync(path, 'wx', 0o600))
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
  }
}

function checkFile(path: string, realPath: string): { size: number; inode: bigint } {
  const stats = statSync(realPath, { bigint: true })
  if (!stats.isFile()) throw fileError(path, 'FILE_IO', new Error('it is a folder or a device, not a file'))
  // SQLite takes a file of one byte for an empty one, and would overwrite it.
  if (stats.size === 1n) throw fileError(path, 'FILE_DAMAGED')
  // SQLite would open it for reading only. A cache that cannot delete must not answer either.
  accessSync(realPath, constants.R_OK | constants.W_OK)
  accessSync(dirname(realPath), constants.W_OK)
  return { size: Number(stats.size), inode: stats.ino }
}

function checkPages(connection: Connection, path: string): void {
  const [verdict] = connection.prepare('PRAGMA quick_check(1)').get<[string]>()!
  if (verdict !== 'ok') throw fileError(path, 'FILE_DAMAGED', new Error(verdict.replaceAll('\n', ' ')))
}

function configure(connection: Connection, path: string, { wal }: Limits): void {
  const [mode] = connection.prepare('PRAGMA journal_mode = WAL').get<[string]>()!
  if (mode !== 'wal') throw fileError(path, 'FILE_IO', new Error('its file system has no shared memory for WAL mode'))
  // With NORMAL a commit is handed to the operating system and not flushed: it survives the process, and only a power failure can undo it.
  connection.exec(`
    PRAGMA synchronous = NORMAL;
    PRAGMA foreign_keys = ON;
    PRAGMA temp_store = MEMORY;
    PRAGMA cache_size = -${PAGE_CACHE_KIB};
    PRAGMA wal_autocheckpoint = ${Math.floor(wal / PAGE_BYTES)};
    PRAGMA journal_size_limit = ${Math.floor(wal * 1.25)};
  `)
}

/** Differs once the file was changed or replaced. */
function stampOf(path: string): string {
  try {
    const { ino, size, ctimeNs } = statSync(path, { bigint: true })
    return `${ino} ${size} ${ctimeNs}`
  } catch {
    return 'missing'
  }
}
