/** The cases in an SQLite file. They share one file, and each is a cache of its own name. */
import { CENTURY, type Load, type StoredCase } from './case.js'
import { CASES } from './cases.js'

/** In the folder of a release. */
export const FILE_NAME = 'cache.db'

/** The names of the cases that need no more than one server. */
export const FILE_CASES: string[] = Object.keys(CASES).filter((name) => CASES[name].servers === undefined)

export function writeToFile(name: string, path: string, load: Load): Promise<void> {
  return withFileCache(name, path, load, CASES[name].write)
}

/** Reading changes the file, so `path` is that of a copy. */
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
