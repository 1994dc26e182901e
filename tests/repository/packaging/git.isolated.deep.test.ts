/** The repository installs from a git URL. Needs `npm run build`, to compare with. */
import { appendFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, it } from 'vitest'
import { readPackages } from '../../../scripts/lib/packages.mjs'
import { spanWith } from '../docs/run-recipe.js'
import {
  emptyProject,
  expectCommandToRun,
  expectEveryEntryPoint,
  expectProgramToRun,
  root,
  run,
  temporaryFolder,
} from './application.js'

/** Users may have a different pnpm version from the one that package.json pins. */
const OTHER_PNPM = 'pnpm@12.30.0'

/**
 * Commits the files as they are now to a new repository, so that neither history nor a clean checkout is needed.
 *
 * @param fields - Replaces these fields of the root manifest.
 */
async function repositoryOfWorkingTree(fields: object = {}) {
  const folder = temporaryFolder()
  await run(folder, 'git', 'init', '--quiet')
  await run(folder, 'git', '--work-tree', root, 'add', '--all')
  const manifest = { ...JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')), ...fields }
  writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest))
  await run(folder, 'git', 'add', 'package.json')
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.org', '-c', 'commit.gpgsign=false']
  await run(folder, 'git', ...author, 'commit', '--quiet', '--no-verify', '--message', 'The working tree')
  return { url: `git+${pathToFileURL(folder)}`, commit: await run(folder, 'git', 'rev-parse', 'HEAD') }
}

/** The hash in the name of a chunk also depends on declarations that the bundler has left out. */
const withoutHashes = (text: string) => text.replace(/-[\w-]{8}(?=\.(d\.)?c?[jt]s\b)/g, '')

/** Path → content, of the declarations in a folder. */
function declarationsIn(folder: string) {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) => /\.d\.c?ts$/.test(path))
  return Object.fromEntries(paths.map((path) => [path, readFileSync(join(folder, path), 'utf8')].map(withoutHashes)))
}

it('installs from a git URL with npm, and exposes the packages as @mtaio/*', async () => {
  const project = emptyProject()
  const { url } = await repositoryOfWorkingTree()
  appendFileSync(join(project, '.npmrc'), `${spanWith('../README.md', 'allow-git')}\n`)
  await run(project, 'npm', 'install', url)
  // A later install must neither prune the links nor ask a registry for the packages.
  await run(project, 'npm', 'install')
  await run(project, 'npm', 'ls', '--all')

  await expectProgramToRun(project, '@mtaio')
  await expectEveryEntryPoint(project, '@mtaio')
  await expectEveryEntryPoint(project, 'mtaio')
  await expectCommandToRun(project)

  // Types that are inferred from a library that the build lacks would have become `any`.
  for (const { folder, manifest } of readPackages(root)) {
    const installed = declarationsIn(join(project, 'node_modules', manifest.name, 'dist'))
    const wayOut = 'state the type, or add the library to the devDependencies of the root package.json'
    expect(installed, wayOut).toEqual(declarationsIn(join(folder, 'dist')))
  }
}, 900_000)

it('another pnpm version runs in the repository without switching to the pinned version', async () => {
  expect(`pnpm@${await run(root, 'npx', '-y', OTHER_PNPM, '--version')}`).toBe(OTHER_PNPM)
})

it('installs from a git URL with pnpm, and exposes the packages as mtaio/*', async () => {
  const project = emptyProject()
  // pnpm would download the pinned version, and it refuses that if the tests' registry is a mirror without signatures.
  const { url, commit } = await repositoryOfWorkingTree({ packageManager: undefined })
  writeFileSync(join(project, 'pnpm-workspace.yaml'), `allowBuilds:\n  "mtaio@${url}#${commit}": true\n`)
  await run(project, 'npx', '-y', OTHER_PNPM, 'add', url)

  await expectProgramToRun(project, 'mtaio')
  await expectEveryEntryPoint(project, 'mtaio')
  await expectCommandToRun(project)
}, 900_000)
