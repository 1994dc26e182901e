/** Follows docs/debugging.md in a shell: each command prints what the page shows, and the stale page is fixed. */
import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { expect, it, onTestFinished } from 'vitest'
import { ended, useCommand } from '#kit/clients/run-command.js'
import { findProgram, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { workspaceAlias } from '../../../scripts/lib/sources.mjs'
import { startServer } from '../../integrations/frameworks/server.js'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const mtaio = useCommand()

/** Bundled from the sources, because `orm.isolated.deep.test.ts` may be compiling it at the same time. */
async function startShop(CACHE_URL: string) {
  const outfile = join(root, 'examples/node_modules/.cache/debugging/shop.mjs')
  const entryPoints = [join(root, 'examples/orm/main.ts')]
  await build({
    entryPoints,
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
    alias: workspaceAlias,
  })
  const { url, stop } = startServer(process.execPath, [outfile], { env: { ...process.env, PORT: '0', CACHE_URL } })
  onTestFinished(stop)
  return new URL(await url).host
}

it.runIf(requireRedis() && findProgram('curl'))("the debugging guide's commands fix the stale page", async () => {
  const redis = `127.0.0.1:${(await startRedisServer()).port}`
  const shop = await startShop(`redis://${redis}`)
  const page = readFileSync(join(root, 'docs/debugging.md'), 'utf8')
  const session = [...page.matchAll(/^```console\n(.*?)^```$/gms)]
    .map(([, block]) => block)
    .join('')
    .replaceAll('localhost:3000', shop)
    .replaceAll('localhost:6379', redis)
  const commands = [...session.matchAll(/^\$ (.*)$/gm)].map(([, command]) => command)

  // Run `npx mtaio` from source. Each prompt starts with a newline, because curl's output doesn't end with one.
  const script = [
    'exec 2>&1',
    'npx() { shift; "$NODE" "$COMMAND" "$@"; }',
    ...commands.map((command) => `printf '\\n$ %s\\n' "$1"; shift; ${command}`),
  ]
  const env = { ...process.env, NODE: process.execPath, COMMAND: mtaio.path, no_proxy: '127.0.0.1' }
  const { output } = await ended(spawn('sh', ['-c', script.join('\n'), 'sh', ...commands], { env }))

  const linesOf = (text: string) =>
    text
      .replace(/\d+m( \d+s)? left/, 'some time left')
      .split('\n')
      .filter(Boolean)
  expect(linesOf(output)).toEqual(linesOf(session))
  expect(linesOf(output).at(-1)).toContain('"price":"17.50"')
})
