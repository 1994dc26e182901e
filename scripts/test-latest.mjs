/**
 * `npm run test:latest`: runs the tests that use third-party libraries against those libraries' newest versions. It
 * works in a temporary clone of the last commit, so the checkout's manifests, lockfiles, and node_modules don't change.
 *
 * `-- FILTER…` runs only the tests whose paths match, and `-- --install-only` prepares the clone without running any.
 */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { NPX_FOLDER } from './lib/command-line.mjs'
import { pnpm, root, run, STANDALONE } from './lib/run.mjs'

const FRAMEWORKS = 'tests/integrations/frameworks'
const WORKSPACE = ['.', 'examples', 'packages/core', 'packages/decorators', 'packages/distributed', 'tests/features']

/** Dependencies that only move within their declared range, matched as `name@range`. */
const KEEP_RANGE = [
  // An alias exists to test a specific release line.
  /@npm:/,
  // These are test tools, not libraries that mtaio integrates with.
  /^(@types\/|fast-check@|selfsigned@)/,
  // The workspace tests Keyv 5 with cache-manager 7, and the frameworks test the newest versions.
  /^(keyv@\^5|@keyv\/)/,
  // These run the Prisma 7 recipes. Prisma 8 is `@prisma/orm-postgres`.
  /^(prisma|@prisma\/.*)@\^7/,
  // The Drizzle adapter for nestjs-cls doesn't accept later major versions of these peers.
  /^(nestjs-cls|@nestjs-cls\/transactional)@/,
  // The core package tests undici 7, and the root tests the newest version.
  /^undici@\^7/,
]

const TESTS = [
  `${FRAMEWORKS}/`,
  'tests/features/embedded-server/clients',
  'tests/features/http-caching/',
  'tests/features/redis/connections/multi-database',
  'tests/features/redis/connections/user-client',
  'tests/features/telemetry/',
  'tests/features/values/recipes',
  'tests/integrations/adapters/express',
  'tests/integrations/adapters/http',
  'tests/integrations/adapters/own-stores',
  'tests/integrations/adapters/sessions',
  'tests/integrations/mysql/guide',
  'tests/integrations/pg/advice',
  'tests/integrations/pg/answers',
  'tests/integrations/pg/middleware',
  'tests/integrations/pg/queries',
  'tests/integrations/pg/recipes',
  'tests/integrations/postgres/migration-tools',
  'tests/integrations/postgres/prisma-tenants',
  'tests/integrations/postgres/recipes',
  'packages/core/src/integrations/adapters/',
  'packages/core/src/options/schema',
  'packages/core/src/integrations/telemetry/',
  'packages/decorators/src/keys/library-values',
  'packages/distributed/src/redis/transport/topology/user-client',
]

const { values, positionals: filters } = parseArgs({
  options: { 'install-only': { type: 'boolean' } },
  allowPositionals: true,
})

const clone = mkdtempSync(join(tmpdir(), 'mtaio-latest-'))
console.log(`Working in ${clone}, which is deleted only if the tests pass.`)
await runOrExit('git', ['clone', '--quiet', root, clone])
const libraries = new Set(WORKSPACE.flatMap(requestLatest))
// Updating the whole workspace would also replace the dependencies of the build and test tools.
await runPnpm('.', ['update', '--recursive', ...libraries])
// A recursive update doesn't print the versions that it installed.
await runPnpm('.', ['list', '--recursive', '--depth=0', ...libraries])
requestLatest(FRAMEWORKS)
await runPnpm(FRAMEWORKS, ['update', ...STANDALONE])

if (!values['install-only']) {
  const args = ['scripts/test.mjs', '--deep', ...(filters.length > 0 ? filters : TESTS)]
  const { status } = spawnSync(process.execPath, args, { cwd: clone, stdio: 'inherit' })
  if (status === 0) rmSync(clone, { recursive: true })
  else console.log(`To debug, run \`npm run unit -- FILE\` in ${clone}.`)
  process.exitCode = status ?? 1
}

/**
 * Replaces a manifest's version ranges with `latest`, except for those in `KEEP_RANGE`.
 *
 * @param {string} folder relative to the clone
 * @returns {string[]} the dependencies that aren't pinned to one version
 */
function requestLatest(folder) {
  const path = join(clone, folder, 'package.json')
  const manifest = JSON.parse(readFileSync(path, 'utf8'))
  const unpinned = []
  for (const dependencies of [manifest.dependencies ?? {}, manifest.devDependencies ?? {}]) {
    for (const [name, range] of Object.entries(dependencies)) {
      if (!/[\^~]/.test(range)) continue
      unpinned.push(name)
      if (!KEEP_RANGE.some((pattern) => pattern.test(`${name}@${range}`))) dependencies[name] = 'latest'
    }
  }
  writeFileSync(path, `${JSON.stringify(manifest, null, 2)}\n`)
  return unpinned
}

/**
 * @param {string} folder relative to the clone
 * @param {readonly string[]} args
 */
function runPnpm(folder, args) {
  return runOrExit('npx', ['-y', pnpm, '--dir', join(clone, folder), ...args])
}

/**
 * Runs a command, prints its output without pnpm's progress lines, and exits if it fails.
 *
 * @param {string} command
 * @param {readonly string[]} args
 */
async function runOrExit(command, args) {
  const { ok, output } = await run(command, args, { cwd: NPX_FOLDER, env: { CI: '1' } })
  console.log(output.replace(/^Progress: .*\n/gm, ''))
  if (!ok) process.exit(1)
}
