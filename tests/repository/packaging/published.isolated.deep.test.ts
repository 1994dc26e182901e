/** The packages as npm would publish them: packed, and checked by publint and arethetypeswrong. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { NPX_FOLDER } from '../../../scripts/lib/command-line.mjs'
import { pnpm, root } from '../../../scripts/lib/run.mjs'

const folder = mkdtempSync(join(tmpdir(), 'mtaio-pack-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** Runs a program, and returns `'fine'` on success or its output on failure. */
function run(program: string, args: readonly string[], cwd = root) {
  try {
    execFileSync(program, args, { cwd, encoding: 'utf8', stdio: 'pipe' })
    return 'fine'
  } catch (error) {
    const { stdout, stderr } = error as { stdout: string; stderr: string }
    return `${stdout}\n${stderr}`
  }
}
const tool = (name: string) => join(root, 'node_modules/.bin', name)

describe.each(readdirSync(join(root, 'packages')))('the %s package', (name) => {
  const packed = join(folder, name)
  const tarball = () => join(packed, readdirSync(packed)[0]!)

  it('packs into a tarball without errors', () => {
    const args = ['-y', pnpm, '--dir', join(root, 'packages', name), 'pack', '--pack-destination', packed]
    expect(run('npx', args, NPX_FOLDER)).toBe('fine')
  })
  it('passes publint in strict mode', () => expect(run(tool('publint'), ['run', tarball(), '--strict'])).toBe('fine'))
  it('has types for every way to import it', () =>
    expect(run(tool('attw'), [tarball(), '--no-emoji', '--no-color'])).toBe('fine'))
})

it('the published types compile in a browser project without Node.js types', () => {
  const compilerOptions = { strict: true, noEmit: true, target: 'es2022', lib: ['es2022', 'dom'], types: [] }
  const modules = { module: 'esnext', moduleResolution: 'bundler' }
  const project = {
    compilerOptions: { ...compilerOptions, ...modules },
    files: [join(root, 'tests/integrations/runtimes/browser.ts')],
  }
  const path = join(folder, 'tsconfig.json')
  writeFileSync(path, JSON.stringify(project))
  expect(run(tool('tsc'), ['-p', path])).toBe('fine')
})

it('the packages install alongside older versions of the libraries that they integrate with', () => {
  const application = join(folder, 'application')
  const dependencies: Record<string, string> = {
    next: '15',
    keyv: '4',
    redis: '4',
    ioredis: '4',
    'prom-client': '14',
  }
  for (const name of readdirSync(join(root, 'packages'))) {
    dependencies[`@mtaio/${name}`] = `file:${join(folder, name, readdirSync(join(folder, name))[0]!)}`
  }
  mkdirSync(application)
  writeFileSync(join(application, 'package.json'), JSON.stringify({ name: 'application', private: true, dependencies }))
  expect(run('npm', ['install', '--package-lock-only', '--no-audit', '--no-fund'], application)).toBe('fine')
})
