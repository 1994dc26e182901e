/** The packages are published as the release workflow does it, and installed from a registry. Needs `npm run build`. */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { NPX_FOLDER } from '../../../scripts/lib/command-line.mjs'
import { siblingsOf } from '../../../scripts/lib/packages.mjs'
import { pnpm } from '../../../scripts/lib/run.mjs'
import {
  emptyProject,
  expectCommandToRun,
  expectEveryEntryPoint,
  expectProgramToRun,
  packages,
  root,
  run,
  temporaryFolder,
} from './application.js'
import { type LocalRegistry, startRegistry } from './local-registry.js'

const folder = mkdtempSync(join(tmpdir(), 'mtaio-registry-'))
const { version } = packages[0].manifest
let registry: LocalRegistry

beforeAll(async () => {
  registry = await startRegistry(folder)
  // This file replaces the developer's `.npmrc`, so that its tokens for real registries aren't available.
  const npmrc = join(folder, 'npmrc')
  writeFileSync(npmrc, `@mtaio:registry=${registry.url}\n${registry.url.replace('http:', '')}:_authToken=anybody\n`)
  const settings = [
    `npm_config_userconfig=${npmrc}`,
    `npm_config_registry=${registry.url}`,
    `npm_config_cache=${folder}`,
  ]
  const publish = ['pnpm', '--dir', root, 'exec', 'changeset', 'publish', '--no-git-tag']
  await run(NPX_FOLDER, 'npx', '-y', '-p', pnpm, 'env', ...settings, ...publish)
})

afterAll(async () => {
  await registry?.stop()
  rmSync(folder, { recursive: true, force: true })
})

/** The names of all installed packages, also of those that pnpm does not link into the project. */
function installedIn(project: string): string[] {
  const store = join(project, 'node_modules/.pnpm')
  if (existsSync(store)) {
    return readdirSync(store).flatMap((name) => /^(.+?)@/.exec(name)?.[1].replace('+', '/') ?? [])
  }
  const lockfile = JSON.parse(readFileSync(join(project, 'package-lock.json'), 'utf8'))
  return Object.keys(lockfile.packages).flatMap((path) => (path === '' ? [] : path.replace('node_modules/', '')))
}

it.each(packages)('$manifest.name depends only on mtaio packages of the same version', async (each) => {
  const published = (await (await fetch(new URL(`${each.manifest.name}/latest`, registry.url))).json()) as any
  expect(published.version).toBe(version)
  expect(published.dependencies ?? {}).toEqual(Object.fromEntries(siblingsOf(each).map((name) => [name, version])))
  const peers = Object.entries(published.peerDependencies ?? {})
  expect(peers.filter(([name, range]) => name.startsWith('@mtaio/') && range !== version)).toEqual([])
})

// Each package manager gets an empty cache, because an earlier run may have published different code with the same
// version and port.
it.each([
  ['npm', (cache: string) => ['npm', 'install', '--no-audit', '--cache', cache]],
  ['pnpm', (cache: string) => ['npx', '-y', pnpm, 'add', '--store-dir', cache, `--config.cache-dir=${cache}`]],
])('%s installs @mtaio/core alone, and then the others', async (_, commandWith) => {
  const project = emptyProject()
  const [program, ...args] = commandWith(temporaryFolder())
  // All other packages come from the registry that npm is configured with.
  writeFileSync(join(project, '.npmrc'), `@mtaio:registry=${registry.url}\n`)

  await run(project, program, ...args, '@mtaio/core')
  expect(installedIn(project).sort()).toEqual(['@mtaio/core', '@mtaio/exceptions', '@mtaio/policies'])
  const use = `new TTLCache({ maxSize: 10 }).getOrSet('user:1', async () => 'Ada').then(console.log)`
  const imports = {
    module: `import { TTLCache } from '@mtaio/core'`,
    commonjs: `const { TTLCache } = require('@mtaio/core')`,
  }
  for (const [type, line] of Object.entries(imports)) {
    expect(await run(project, process.execPath, '--input-type', type, '--eval', `${line}; ${use}`)).toBe('Ada')
  }

  const names = packages.map(({ manifest }) => manifest.name).sort()
  await run(project, program, ...args, ...names.filter((name) => name !== '@mtaio/core'))
  expect(installedIn(project).sort()).toEqual(names)
  await expectProgramToRun(project, '@mtaio')
  await expectEveryEntryPoint(project, '@mtaio')
  await expectCommandToRun(project)
  const licence = join(project, 'node_modules/@mtaio/distributed/dist/papaparse.LICENSE')
  expect(readFileSync(licence, 'utf8')).toContain('Permission is hereby granted')
})
