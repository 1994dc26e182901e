/** Bundles the `mtaio` command from source into one file. */
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { workspaceAlias } from '../../../scripts/lib/sources.mjs'

const packages = (path: string) => fileURLToPath(new URL(`../../../packages/${path}`, import.meta.url))

/** Builds the command into a folder, and returns its path. */
export async function buildCommand(folder: string): Promise<string> {
  const outfile = join(folder, 'mtaio.cjs')
  await build({
    entryPoints: [packages('distributed/src/cli/index.ts')],
    outfile,
    bundle: true,
    platform: 'node',
    target: 'node26',
    format: 'cjs',
    // `import.meta` is only used to locate the dashboard's page.
    logOverride: { 'empty-import-meta': 'silent' },
    alias: workspaceAlias,
  })
  return outfile
}
