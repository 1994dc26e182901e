/**
 * The file at a path: opens it when it is first needed, creates it if it is missing, follows the path when the file or its logs are
 * deleted or replaced, and gives a damaged file up. Only a file that is ours is ever replaced with an empty one.
 */

import type { BigIntStats } from 'node:fs'
import type { Clock } from '@mtaio/core'
import type { CacheError } from '@mtaio/exceptions'
import { fs } from '../../builtins.js'
import { runInMicrotask } from '../../event-loop.js'
import { Database } from './database.js'
import { asCacheError, discardedError, fileError, lostLogError } from './errors.js'
import { createFile, identityOf, inodeOf, LOG_SUFFIXES, sizeOf, statOf } from './file-system.js'
import type { Limits } from './limits.js'
import { closeGuarded, GUARD_SUFFIX, guarded } from './log-guard.js'
import {
  checkFile,
  checkOwner,
  connect,
  hasOurHeader,
  isUsedWithoutLog,
  replaceWithEmpty,
  type Target,
} from './open-file.js'

export interface CacheFileOptions {
  /** Absolute. */
  readonly path: string
  readonly mustExist: boolean
  readonly limits: Limits
}

interface OpenFile {
  readonly database: Database
  readonly inode: number | undefined
  readonly logs: readonly { readonly path: string; readonly inode: number | undefined }[]
}

/** After these the file is left alone until it changes. */
const LASTING_PROBLEMS: readonly string[] = ['FILE_DAMAGED', 'FOREIGN_FILE', 'NEWER_SCHEMA']
/** How long the processes whose log was deleted get to copy it into the file, ms. An idle one looks at its files once per second. */
const LOST_LOG_WAIT = 1250

export class CacheFile {
  readonly path: string
  /** Where the links in the path led when it was last opened. SQLite puts the logs there. */
  realPath: string
  #open: OpenFile | undefined
  #refusal: { readonly error: CacheError; readonly stamp: string } | undefined
  /** An error can pass `failure` twice, and the path may lead to a healthy file by then. */
  readonly #judged = new WeakSet<CacheError>()
  /** Of the file that the last attempt to open has found. */
  #triedInode: number | undefined
  /** A file that the next opening replaces with an empty one. */
  #discarded: { readonly identity: string | undefined; readonly cause: CacheError } | undefined
  /** When this process first found that the file's log was deleted while other processes still have it open. */
  #logLostAt: number | undefined

  /**
   * @param onOpening - called before each attempt to open it
   * @param onDiscarded - called in the process that has replaced it with an empty one
   */
  constructor(
    private readonly options: CacheFileOptions,
    private readonly clock: Clock,
    private readonly onOpening: () => void,
    private readonly onDiscarded: (error: CacheError) => void,
  ) {
    this.path = options.path
    this.realPath = options.path
  }

  get isOpen(): boolean {
    return this.#open !== undefined
  }

  /** @throws what `failure` has to be given */
  database(): Database {
    if (this.#open !== undefined) return this.#open.database
    if (this.#refusal?.stamp === stampOf(lookAt(this.path))) throw this.#refusal.error
    this.#refusal = undefined
    this.onOpening()
    return this.#openNow()
  }

  /** Returns the error for callers, and stops using a file that must not be written to. */
  failure(cause: unknown): CacheError {
    const error = asCacheError(this.path, cause)
    if (!LASTING_PROBLEMS.includes(error.code) || this.#judged.has(error)) return error
    this.#judged.add(error)
    const inode = this.#open?.inode ?? this.#triedInode
    // A file that was truncated reads as damaged, and `close` replaces it.
    const isTruncated = sizeOf(this.path) === 0
    this.close()
    // Another process may replace the file at any moment, so the same look has to identify it and to give the stamp.
    const stats = lookAt(this.path)
    if (!isTruncated && Number(stats?.ino) === inode) this.#refusal = { error, stamp: stampOf(stats) }
    return error
  }

  /** Whether the path leads to another file than the open one. This is a quarter of the cost of `closeIfReplaced`. */
  get hasMoved(): boolean {
    return this.#open !== undefined && inodeOf(this.path) !== this.#open.inode
  }

  /** If the file or its logs were deleted or replaced, other processes use new ones, and their changes would never be seen here. */
  closeIfReplaced(): void {
    if (this.#open === undefined) return
    const { database, inode, logs } = this.#open
    const stats = fs().statSync(this.path, { throwIfNoEntry: false })
    const isFileGone = stats?.ino !== inode
    const isTruncated = stats?.size === 0
    const lostLogs = logs.filter((log) => inodeOf(log.path) !== log.inode)
    if (lostLogs.length === 0) this.#restoreGuard(inode)
    if (!isFileGone && !isTruncated && lostLogs.length === 0) return
    if (!isFileGone && (isTruncated || lostLogs.some((log) => fs().existsSync(log.path)))) {
      // The log refers to pages that are gone, or another program has begun a second log, and each lacks deletions of the other.
      this.discard(lostLogError(this.path))
      this.database()
      return
    }
    try {
      // Only the processes that have this log open can still save its commits.
      database.exec('PRAGMA wal_checkpoint(FULL)')
    } finally {
      this.#disconnect()
    }
  }

  /** Closes the file, and has the next call start with an empty one. Returns `false`, and does nothing, unless the file is ours. */
  discard(cause: CacheError): boolean {
    try {
      const isOurs = this.#open === undefined ? hasOurHeader(this.path) : !this.hasMoved
      if (!isOurs) return false
    } catch {
      return false
    }
    this.#disconnect()
    this.#refusal = undefined
    this.#discarded = { identity: identityOf(this.path), cause }
    return true
  }

  close(): void {
    try {
      this.closeIfReplaced()
    } catch {
      // The next process that opens the file meets the same trouble, and reports it.
    }
    this.#disconnect()
  }

  /** Without the guard, a file that is moved in would get the open logs. Cleaners of old files delete it, because it never changes. */
  #restoreGuard(inode: number | undefined): void {
    if (fs().existsSync(this.realPath + GUARD_SUFFIX)) return
    try {
      guarded(this.realPath, (_, claimLogs) => claimLogs(inode))
    } catch {
      // Another process is restoring it, or the next check does.
    }
  }

  #disconnect(): void {
    const database = this.#open?.database
    if (database === undefined) return
    this.#open = undefined
    closeGuarded(this.realPath, database)
  }

  #openNow(): Database {
    const { path, mustExist } = this.options
    if (!fs().existsSync(path)) {
      if (mustExist) throw fileError(path, 'FILE_NOT_FOUND')
      createFile(path)
    }
    const realPath = fs().realpathSync(path)
    this.realPath = realPath
    this.#triedInode = inodeOf(realPath)
    checkFile(path, realPath)
    return guarded(realPath, (found, claimLogs) => {
      const cause = this.#causeToStartAnew({ path, realPath, inode: found })
      const startsAnew = cause !== undefined
      if (startsAnew) {
        replaceWithEmpty(realPath)
        // A listener may use the cache, which must not happen while the guard is held.
        runInMicrotask(() => this.onDiscarded(discardedError(path, cause)))
      }
      this.#discarded = undefined
      this.#logLostAt = undefined
      const inode = startsAnew ? inodeOf(realPath) : found
      const database = new Database(path, connect({ path, realPath, inode }, mustExist && !startsAnew))
      try {
        const logs = LOG_SUFFIXES.map((suffix) => ({ path: realPath + suffix, inode: inodeOf(realPath + suffix) }))
        claimLogs(inode)
        this.#open = { database, inode, logs }
        return database
      } catch (error) {
        database.close()
        throw error
      }
    })
  }

  #causeToStartAnew(target: Target): CacheError | undefined {
    const discarded = this.#discarded
    if (discarded !== undefined && discarded.identity === identityOf(target.realPath)) return discarded.cause
    return this.#hasLostItsLog(target) ? lostLogError(this.path) : undefined
  }

  /**
   * Whether the file lacks commits for good, because its log was deleted and the processes that have it open do not save it.
   *
   * @throws CacheConnectionError `'BUSY'` while they still may
   */
  #hasLostItsLog(target: Target): boolean {
    const { path, clock } = this
    if (!isUsedWithoutLog(target)) return false
    this.#logLostAt ??= clock.now()
    if (clock.now() < this.#logLostAt + LOST_LOG_WAIT) throw fileError(path, 'BUSY')
    checkOwner(target)
    return true
  }
}

/** Returns `undefined` if the path leads to no file, for whatever reason. */
function lookAt(path: string): BigIntStats | undefined {
  try {
    return statOf(path)
  } catch {
    return undefined
  }
}

/** Differs once the file was changed or replaced. */
function stampOf(stats: BigIntStats | undefined): string {
  return stats === undefined ? 'missing' : `${stats.ino} ${stats.size} ${stats.ctimeNs}`
}
