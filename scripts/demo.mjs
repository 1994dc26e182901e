/**
 * `npm run demo` starts examples/demo without building the packages, whose declarations take most of a minute. It bundles the
 * sources into a temporary folder instead, so it neither leaves nor replaces a `dist` that other commands would use.
 */
import { copyFileSync, cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { become, prepare, root } from './lib/run.mjs'
import { workspaceAlias } from './lib/sources.mjs'

await prepare()
const folder = mkdtempSync(join(tmpdir(), 'mtaio-demo-'))
process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
cpSync(join(root, 'examples/demo'), folder, { recursive: true })
await bundleDistributed(join(folder, 'node_modules/@mtaio/distributed'))
become(process.execPath, [join(folder, 'main.js')])

/**
 * Writes the main entry and the command of `@mtaio/distributed` where its manifest expects them.
 *
 * @param {string} target
 * @returns {Promise<void>}
 */
async function bundleDistributed(target) {
  // A fresh clone has esbuild only after `prepare`.
  const { build } = await import('esbuild')
  const source = join(root, 'packages/distributed')
  await build({
    absWorkingDir: root,
    entryPoints: { index: join(source, 'src/index.ts'), cli: join(source, 'src/cli/index.ts') },
    outdir: join(target, 'dist'),
    bundle: true,
    splitting: true,
    platform: 'node',
    target: 'node26',
    format: 'esm',
    tsconfig: 'tsconfig.json',
    alias: workspaceAlias,
    logLevel: 'error',
  })
  copyFileSync(join(source, 'package.json'), join(target, 'package.json'))
  cpSync(join(source, 'bin'), join(target, 'bin'), { recursive: true })
}
