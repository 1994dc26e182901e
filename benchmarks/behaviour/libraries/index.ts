/** Maps each library to its adapter. Imports are lazy, so a probe process loads only the library that it tests. */
import type { Library } from '../library.js'

/** mtaio's caches and the libraries that docs/comparison.md compares, in column order. */
const FILES: Record<string, () => Promise<{ libraries: Library[] }>> = {
  TTLCache: () => import('./mtaio.js'),
  withCache: () => import('./mtaio.js'),
  DistributedCache: () => import('./mtaio.js'),
  'lru-cache': () => import('./lru-cache.js'),
  'node-cache': () => import('./node-cache.js'),
  keyv: () => import('./keyv.js'),
  'cache-manager': () => import('./cache-manager.js'),
  cacheable: () => import('./cacheable.js'),
  bentocache: () => import('./bentocache.js'),
  'async-cache-dedupe': () => import('./async-cache-dedupe.js'),
}

export const OURS: readonly string[] = ['TTLCache', 'withCache', 'DistributedCache']

export const LIBRARY_NAMES: readonly string[] = Object.keys(FILES)

/** Imports a library's adapter. Rejects if the name is unknown. */
export async function libraryNamed(name: string): Promise<Library> {
  const file = FILES[name]
  const found = file === undefined ? undefined : (await file()).libraries.find((one) => one.name === name)
  if (found === undefined) throw new Error(`no library is named ${JSON.stringify(name)}: ${LIBRARY_NAMES.join(', ')}`)
  return found
}
