/** Tests the built packages as users load them: by name, with `import` and `require`. Needs `npm run build`. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { freePort } from '#kit/servers/redis-server.js'

const root = fileURLToPath(new URL('../../..', import.meta.url))

interface Manifest {
  name: string
  main: string
  module: string
  types: string
  bin?: Record<string, string>
  exports: Record<string, string | Record<'import' | 'require', { types: string; default: string }>>
}
const packages = readdirSync(join(root, 'packages')).map((name) => {
  const folder = join(root, 'packages', name)
  return { folder, manifest: JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest }
})
const entriesOf = ({ name, exports }: Manifest) =>
  Object.entries(exports)
    .filter(([, targets]) => typeof targets !== 'string')
    .map(([path]) => name + path.slice(1))
const specifiers = packages.flatMap(({ manifest }) => entriesOf(manifest))

function printedBy(script: string, args: readonly string[] = []) {
  const path = join(root, 'tests/repository/packaging', script)
  return JSON.parse(execFileSync(process.execPath, [path, ...args], { encoding: 'utf8', timeout: 30_000 }))
}

describe.each(packages)('$manifest.name', ({ folder, manifest }) => {
  it('contains every file listed in package.json, including ESM and CommonJS types', () => {
    const conditions = Object.values(manifest.exports).flatMap((targets) =>
      typeof targets === 'string' ? [targets] : [targets.import, targets.require].flatMap((one) => Object.values(one)),
    )
    const named = [manifest.main, manifest.module, manifest.types, ...Object.values(manifest.bin ?? {}), ...conditions]
    const missing = named.filter((path) => !existsSync(join(folder, path)))
    expect(missing, 'not built? `npm run build` builds').toEqual([])
  })

  it('declares files, sideEffects, engines, and license, and has a README and a LICENSE', () => {
    expect(manifest).toMatchObject({ sideEffects: false, engines: { node: '>=26' }, license: 'MIT' })
    expect((manifest as { files?: string[] }).files).toContain('dist')
    expect(existsSync(join(folder, 'README.md'))).toBe(true)
    expect(existsSync(join(folder, 'LICENSE'))).toBe(true)
  })
})

describe('the built packages', () => {
  it('export the same names as ESM and as CommonJS', () => {
    const exported = printedBy('load-everything.mjs', specifiers)
    expect(Object.keys(exported)).toEqual(specifiers)
    for (const specifier of specifiers) {
      expect(exported[specifier].module.length, specifier).toBeGreaterThan(0)
      expect(exported[specifier].commonjs, specifier).toEqual(exported[specifier].module)
    }
    expect(exported['@mtaio/core'].module).toContain('TTLCache')
  })

  it('support instanceof on errors across the ESM and CommonJS builds', () => {
    expect(printedBy('two-worlds.mjs')).toEqual({
      'the copies are two': true,
      'a CommonJS error is an ESM one': true,
      'an ESM error is a CommonJS one': true,
      'by its root, too': true,
      'and not by a class that it is not': true,
    })
  })
})

it('the built dashboard command serves its page, which loads nothing but its own files', async () => {
  const command = join(root, 'packages', 'distributed', 'bin', 'mtaio.mjs')
  const down = `127.0.0.1:${await freePort()}`
  const child = spawn(process.execPath, [command, 'dashboard', '--nodes', down, '--port', '0'])
  try {
    const [line] = await once(child.stdout, 'data')
    const url = /^mtaio dashboard on (http:\S+)\n$/.exec(String(line))![1]!
    const page = await (await fetch(url)).text()
    const loaded = [...page.matchAll(/(?:src|href)="([^"]+)"/g)].map(([, path]) => path)
    expect(loaded).toEqual(['data:,', '/page.css', '/page.js'])
    for (const path of loaded.slice(1)) expect((await fetch(new URL(path!, url))).status).toBe(200)
    expect(await (await fetch(`${url}api/state`)).json()).toMatchObject({
      nodes: [{ node: down, intervals: [] }],
    })
  } finally {
    child.kill('SIGKILL')
  }
})
