/** The package's sources as one file, for tests that run them in a process of its own. */
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { workspaceAlias } from '../../../scripts/lib/sources.mjs'

/** @param entry - within `src` */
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
