/** Bundles the `distributed` package from source into one file, for tests that run it in a separate process. */
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { workspaceAlias } from '../../../scripts/lib/sources.mjs'

/** @param entry - The entry point, relative to the package's `src` folder. */
export async function buildDistributed(outfile: string, entry = 'index.ts'): Promise<void> {
  await build({
    entryPoints: [fileURLToPath(new URL(`../../../packages/distributed/src/${entry}`, import.meta.url))],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    banner: {
      js: "import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url)",
    },
    alias: workspaceAlias,
  })
}
