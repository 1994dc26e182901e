/** Runs a script in its own process, against the sources. */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { build } from 'esbuild'
import { workspaceAlias } from '../../../scripts/lib/sources.mjs'
import { temporaryFolder } from '../servers/redis-server.js'

/** Waits until the script exits on its own, and returns the JSON that it printed. Kills it after `timeout` ms. */
export async function runScript(script: string, timeout = 60_000): Promise<unknown> {
  const file = await bundleScript(script)
  return JSON.parse((await promisify(execFile)(process.execPath, [file], { timeout })).stdout)
}

/** Returns the path of a file that Node.js can run. */
export async function bundleScript(script: string): Promise<string> {
  const outfile = join(temporaryFolder(), 'script.mjs')
  await build({
    stdin: { contents: script, resolveDir: fileURLToPath(new URL('.', import.meta.url)) },
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    banner: {
      js: "import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url)",
    },
    alias: workspaceAlias,
    external: ['file:*'],
  })
  return outfile
}
