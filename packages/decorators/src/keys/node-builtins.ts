/**
 * Loads Node.js built-in modules if they're available. Static imports would prevent this package from loading in
 * browsers.
 */
import type { createHash } from 'node:crypto'
import type { readFileSync, statSync } from 'node:fs'
import type { isDeepStrictEqual, types } from 'node:util'

interface NodeModules {
  'node:crypto': { createHash: typeof createHash }
  'node:fs': { readFileSync: typeof readFileSync; statSync: typeof statSync }
  'node:util': { isDeepStrictEqual: typeof isDeepStrictEqual; types: typeof types }
}

/**
 * Returns a built-in module, or `undefined` in a runtime without them, such as a browser.
 */
export function nodeModule<N extends keyof NodeModules>(name: N): NodeModules[N] | undefined {
  const { process: host } = globalThis as { process?: { getBuiltinModule?(name: string): unknown } }
  return host?.getBuiltinModule?.(name) as NodeModules[N] | undefined
}
