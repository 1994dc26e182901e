/** Builds one program from the code in docs/tutorial.md, and checks that each shell command prints the output shown. */
import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { build } from 'esbuild'
import { expect, it, onTestFinished } from 'vitest'
import { findProgram, freePort, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { workspaceAlias } from '../../../scripts/lib/sources.mjs'
import { snippetsOf } from './snippets.js'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const page = readFileSync(join(root, 'docs/tutorial.md'), 'utf8')
const START = /^(?:CACHE_URL=(?<url>\S+) )?PORT=(?<port>\d+) node app\.mts &$/

/** The commands of the page, each with the output below it. */
function steps(): { command: string; output: string }[] {
  const session = [...page.matchAll(/^```console\n(.*?)^```$/gms)].map(([, block]) => block).join('')
  return [...session.matchAll(/^\$ (.*)\n((?:[^$].*\n)*)/gm)].map(([, command, output]) => ({
    command: command!,
    output: output!,
  }))
}

it.runIf(requireRedis() && findProgram('curl'))('the tutorial runs as shown, in memory and on Redis', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'mtaio-tutorial-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const program = snippetsOf('docs/tutorial.md', page).map(({ code }) => code)
  await build({
    stdin: { contents: program.join('\n'), resolveDir: join(root, 'tests'), loader: 'ts' },
    outfile: join(folder, 'app.mjs'),
    bundle: true,
    platform: 'node',
    format: 'esm',
    alias: workspaceAlias,
  })
  const redis = await startRedisServer()
  const ports = new Map([['6379', redis.port]])
  const shops = new Map<string, ChildProcess>()
  const withOwnPorts = (text: string) => text.replace(/localhost:(\d+)/, (_, port) => `127.0.0.1:${ports.get(port)}`)

  async function run(command: string): Promise<string> {
    const start = START.exec(command)?.groups
    if (start === undefined) {
      const [name, ...args] = withOwnPorts(command).split(' ')
      return (await promisify(execFile)(name!, args, { env: { ...process.env, no_proxy: '*' } })).stdout
    }
    ports.set(start.port!, await freePort())
    const env = { ...process.env, PORT: `${ports.get(start.port!)}`, CACHE_URL: withOwnPorts(start.url ?? '') }
    const shop = spawn(process.execPath, ['app.mjs'], { cwd: folder, env, stdio: ['ignore', 'pipe', 'inherit'] })
    shops.set(start.port!, shop)
    onTestFinished(() => void shop.kill())
    return String(await once(shop.stdout, 'data'))
  }

  expect(steps().length).toBeGreaterThan(10)
  for (const { command, output } of steps()) expect(await run(command), command).toBe(output)

  const put = (port: string, id: number, price: number) => run(`curl -X PUT localhost:${port}/price/${id}/${price}`)
  for (let price = 50; price >= 4; price--) {
    expect(await Promise.all([put('3001', 1, price + 14), put('3002', 2, price)])).toEqual(['saved\n', 'saved\n'])
    expect(await run('curl localhost:3001/cart/1,2')).toContain(`Teapot ${price + 14}, Cup ${price} `)
  }

  // Simulate a deployment. `fetch` keeps its connection alive, which must not delay the exit.
  await (await fetch(withOwnPorts('http://localhost:3001/cart/1,2'))).text()
  shops.get('3001')!.kill('SIGTERM')
  await once(shops.get('3001')!, 'exit')
  await run('CACHE_URL=redis://localhost:6379 PORT=3001 node app.mts &')
  expect(await run('curl localhost:3001/cart/1,2')).toMatch(/^Teapot 18, Cup 4 /)

  // The page ends by promising that the shop keeps working when its cache is down.
  await redis.stop()
  expect(await run('curl localhost:3002/cart/1,2')).toMatch(/^Teapot 18, Cup 4 /)
  expect(await put('3002', 2, 6)).toBe('saved\n')
  expect(await run('curl localhost:3002/cart/1,2')).toMatch(/^Teapot 18, Cup 6 /)
})
