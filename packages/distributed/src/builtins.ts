/**
 * Node.js modules that are loaded lazily, because most programs don't need them or they're slow to import. Importing
 * `node:tls` takes 15 to 35 ms of CPU time and `node:fs` 5 to 10 ms, because `import` evaluates every export, even
 * those that Node.js normally loads on demand.
 */
import { CacheConfigError } from '@mtaio/exceptions'

interface Builtins {
  'node:dns': typeof import('node:dns')
  'node:fs': typeof import('node:fs')
  'node:tls': typeof import('node:tls')
  'node:v8': typeof import('node:v8')
  'node:zlib': typeof import('node:zlib')
}

const loaded: Partial<Builtins> = {}

/**
 * npm only warns about an unsupported Node.js. On one that can't load these modules, every write would fail, and
 * `getOrSet` would keep working without caching anything.
 *
 * @throws CacheConfigError on such a version
 */
export function checkNodeVersion(): void {
  const host: Partial<NodeJS.Process> | undefined = globalThis.process
  if (host?.versions?.node === undefined || host.getBuiltinModule !== undefined) return
  throw new CacheConfigError(`mtaio needs Node.js 26 or later, but this is ${host.versions.node}: upgrade Node.js`)
}

/** Returns a built-in Node.js module, loading it on first use. */
export function builtin<Name extends keyof Builtins>(name: Name): Builtins[Name] {
  loaded[name] ??= process.getBuiltinModule(name) as Builtins[Name]
  return loaded[name] as Builtins[Name]
}

export function fs(): Builtins['node:fs'] {
  return builtin('node:fs')
}
