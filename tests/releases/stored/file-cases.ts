/** Runs the cases in SQLite. They share one file, in which each case is a separately named cache. */
import { CENTURY, type Load, type StoredCase } from './case.js'
import { CASES } from './cases.js'

/** The file's name within a release's folder. */
export const FILE_NAME = 'cache.db'

/** The names of the cases that need no more than one server. */
export const FILE_CASES: string[] = Object.keys(CASES).filter((name) => CASES[name].servers === undefined)

export function writeToFile(name: string, path: string, load: Load): Promise<void> {
  return withFileCache(name, path, load, CASES[name].write)
}

/** Reading modifies the file, so `path` must point to a copy. */
export function readFromFile(name: string, path: string, load: Load): Promise<unknown> {
  return withFileCache(name, path, load, CASES[name].read)
}

async function withFileCache<R>(
  name: string,
  path: string,
  load: Load,
  use: (...parameters: Parameters<StoredCase['read']>) => Promise<R>,
): Promise<R> {
  const { SqliteCache } = await load('@mtaio/distributed/sqlite')
  const namespace = name.replace(/\W+/g, '-')
  const cache = new SqliteCache({ path, defaultTtl: CENTURY, ...CASES[name].options, namespace })
  try {
    return await use(cache, load)
  } finally {
    await cache.close()
  }
}
