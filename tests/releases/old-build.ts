/**
 * The real code of an earlier release, for deep tests of upgrades. It is taken from the git history, gets the dependencies
 * of its own lockfile, and is built once into node_modules/.cache.
 */
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { copyFile, mkdir, mkdtemp, readFile, rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { build } from 'esbuild'
import { COMMITS, type ReleaseVersion } from './versions.js'

/** The exports of an old module. Today's types do not describe them. */
export type OldModule = Record<string, any>

export interface OldBuild {
  readonly core: OldModule
  readonly distributed: OldModule
  readonly decorators: OldModule
  /** The path of its `mtaio` command: `spawn(process.execPath, [command, 'node', '--port', '0'])`. */
  readonly command: string
  /** The folder with its sources. */
  readonly folder: string
  /** Imports any of its entry points, such as `@mtaio/core/keyv`. */
  load(specifier: string): Promise<OldModule>
  /** The file URL of an entry point, for a child process to import. */
  urlOf(specifier: string): string
}

const root = fileURLToPath(new URL('../../', import.meta.url))
const cache = join(root, 'node_modules/.cache/mtaio-releases')
const run = promisify(execFile)

/**
 * Returns the build of a release. The first call takes a few seconds and needs the npm registry.
 *
 * @throws Error if its commit is not in the history and cannot be fetched
 */
export async function oldBuild(version: ReleaseVersion): Promise<OldBuild> {
  const commit = COMMITS[version]
  // The folder name includes this file's hash, so editing this file triggers a rebuild.
  const recipe = createHash('sha256').update(await readFile(join(root, 'tests/releases/old-build.ts')))
  const folder = join(cache, `${commit}-${recipe.digest('hex').slice(0, 8)}`)
  if (!existsSync(folder)) await buildRelease(commit, folder)

  const urlOf = (specifier: string): string => {
    const path = join(folder, 'dist', `${fileNameOf(specifier)}.js`)
    if (!existsSync(path)) throw new Error(`release ${version} has no entry point ${specifier}`)
    return pathToFileURL(path).href
  }
  const load = async (specifier: string): Promise<OldModule> => import(urlOf(specifier))
  return {
    core: await load('@mtaio/core'),
    distributed: await load('@mtaio/distributed'),
    decorators: await load('@mtaio/decorators'),
    command: join(folder, 'dist/cli.js'),
    folder,
    load,
    urlOf,
  }
}

/**
 * Makes sure that a repository has a commit, and fetches the history of a shallow clone if it does not.
 *
 * @throws Error if the commit is still missing
 */
export async function requireCommit(commit: string, repository: string = root): Promise<void> {
  const git = (...args: string[]): Promise<boolean> =>
    run('git', args, { cwd: repository, env: { ...process.env, GIT_TERMINAL_PROMPT: '0' }, timeout: 120_000 }).then(
      () => true,
      () => false,
    )
  const isThere = (): Promise<boolean> => git('cat-file', '-e', `${commit}^{commit}`)
  if (await isThere()) return
  await git('fetch', '--unshallow')
  if (await isThere()) return
  throw new Error(
    `commit ${commit} is not in this checkout, and \`git fetch --unshallow\` did not bring it. ` +
      'Tests of upgrades build it from the history: run them in a full clone (actions/checkout: `fetch-depth: 0`).',
  )
}

/** Builds beside `folder` and renames, so that test files that run at the same time never see half a build. */
async function buildRelease(commit: string, folder: string): Promise<void> {
  await requireCommit(commit)
  await mkdir(cache, { recursive: true })
  const draft = await mkdtemp(`${folder}-`)
  try {
    await checkOut(commit, draft)
    await bundlePackages(draft)
    await bundleDashboard(draft)
    await rename(draft, folder).catch((error: unknown) => {
      if (!existsSync(folder)) throw error
    })
  } finally {
    await rm(draft, { recursive: true, force: true })
  }
}

/** Writes the sources of a commit to an empty folder, and installs the dependencies of its packages. */
export async function checkOut(commit: string, folder: string): Promise<void> {
  await run('git', ['archive', '--output', join(folder, 'sources.tar'), commit], { cwd: root })
  await run('tar', ['-xf', 'sources.tar'], { cwd: folder })
  const { packageManager } = await readJson(join(folder, 'package.json'))
  // Hoisted, because the code of all packages runs from one folder.
  const options = ['--frozen-lockfile', '--prefer-offline', '--ignore-scripts', '--shamefully-hoist']
  await run('npx', ['-y', packageManager, 'install', '--filter', './packages/*', ...options], { cwd: folder })
}

/** All entry points share their chunks, so each class exists once, as it does in the published packages. */
async function bundlePackages(folder: string): Promise<void> {
  const { paths } = (await readJson(join(folder, 'tsconfig.json'))).compilerOptions
  const entryPoints: Record<string, string> = { cli: 'packages/distributed/src/cli/index.ts' }
  const alias: Record<string, string> = {}
  for (const [specifier, [source]] of Object.entries<string[]>(paths)) {
    if (specifier.startsWith('#kit')) continue
    // The compiler checks the portable variant of a `#name` import. Node runs the `node.ts` beside it.
    alias[specifier] = specifier.startsWith('#') ? source.replace(/[^/]+$/, 'node.ts') : source
    if (!specifier.startsWith('#')) entryPoints[fileNameOf(specifier)] = source
  }
  // Release 0.1's embedded server starts this file by name.
  const worker = 'packages/distributed/src/node/sockets/worker-process.ts'
  if (existsSync(join(folder, worker))) entryPoints['socket-worker'] = worker

  await build({
    absWorkingDir: folder,
    entryPoints,
    alias,
    outdir: 'dist',
    bundle: true,
    splitting: true,
    packages: 'external',
    platform: 'node',
    target: 'node26',
    format: 'esm',
    // esbuild reads no tsconfig.json inside node_modules unless it is named.
    tsconfig: 'tsconfig.base.json',
    logLevel: 'error',
  })
}

async function bundleDashboard(folder: string): Promise<void> {
  const page = join(folder, 'packages/distributed/page')
  const outdir = join(folder, 'dist/dashboard')
  await build({ entryPoints: [join(page, 'page.ts')], outdir, bundle: true, format: 'iife', logLevel: 'error' })
  await copyFile(join(page, 'index.html'), join(outdir, 'index.html'))
}

/** `@mtaio/core/keyv` → `core-keyv` */
function fileNameOf(specifier: string): string {
  return specifier.replace('@mtaio/', '').replaceAll('/', '-')
}

async function readJson(path: string): Promise<Record<string, any>> {
  return JSON.parse(await readFile(path, 'utf8'))
}
