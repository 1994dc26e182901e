/** The `mtaio` command of the sources, bundled into one file. */
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { workspaceAlias } from '../../../scripts/lib/sources.mjs'

const packages = (path: string) => fileURLToPath(new URL(`../../../packages/${path}`, import.meta.url))

/** Builds it into a folder, and tells where it is. */
export async function buildCommand(folder: string): Promise<string> {
  const outfile = join(folder, 'mtaio.cjs')
  await build({
    entryPoints: [packages('distributed/src/cli/index.ts')],
    outfile,
    bundle: true,
    platform: 'node',
    target: 'node20',
    format: 'cjs',
    // Only the dashboard's page is found by it.
    logOverride: { 'empty-import-meta': 'silent' },
    alias: workspaceAlias,
  })
  return outfile
}
