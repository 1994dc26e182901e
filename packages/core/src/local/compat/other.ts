/**
 * The browser and worker version of `node.ts`. To keep bundles small, each export is a stub whose error names the
 * function to import instead.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import type * as node from './node.js'

function needsImport(name: string): () => never {
  return () => {
    throw new CacheConfigError(`in a bundle, use the function instead: import { ${name} } from '@mtaio/core'`)
  }
}

export const advise: typeof node.advise = /* @__PURE__ */ needsImport('advise')
export const dump: typeof node.dump = /* @__PURE__ */ needsImport('dump')
export const restore: typeof node.restore = /* @__PURE__ */ needsImport('restore')
export const memoryLimit: typeof node.memoryLimit = /* @__PURE__ */ needsImport('memoryLimit')
export const inspectKey: typeof node.inspectKey = /* @__PURE__ */ needsImport('inspect')
