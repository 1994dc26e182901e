/** Plain scripts, from `programs/`, use the packed packages by `import`, by `require` and by both. Needs `npm run build`. */
import { execFile } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { promisify } from 'node:util'
import { cacheContract } from '@mtaio/core/testing'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type MysqlServer, requireMysql, startMysql } from '#kit/servers/mysql-server.js'
import { type PostgresServer, requirePostgres, startPostgres } from '#kit/servers/postgres-server.js'
import { type RedisServer, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { shortForm } from '../../../packages/core/test-support/short-form.js'
import { entryPointsOf } from '../../../scripts/lib/packages.mjs'
import { packages, root, run } from './application.js'

type Store = 'memory' | 'a file' | 'Redis'
type Loaded = Record<string, { bytes: number; faults: Record<string, string[]> }>

/** What the adapters and the programs import, from the checkout's node_modules. */
const LIBRARIES = ['@opentelemetry', 'express-session', 'prom-client', 'pg', 'mysql2']
/** A script that does not end by itself is stopped after this time, ms. */
const SCRIPT_TIMEOUT = 120_000

const hasRedis = requireRedis()
const hasPostgres = requirePostgres()
const hasMariaDb = requireMysql('mariadb')
const SHARED_STORES: Store[] = hasRedis ? ['a file', 'Redis'] : ['a file']

const project = mkdtempSync(join(tmpdir(), 'mtaio-packed-'))
const servers: RedisServer[] = []
let postgres: PostgresServer | undefined
let mariaDb: MysqlServer | undefined
let names = 0

beforeAll(async () => {
  await run(project, 'npm', 'pack', ...packages.map(({ folder }) => folder))
  for (const { manifest } of packages) {
    const target = join(project, 'node_modules', manifest.name)
    const tarball = join(project, `mtaio-${basename(manifest.name)}-${manifest.version}.tgz`)
    mkdirSync(target, { recursive: true })
    await run(target, 'tar', '--extract', '--gzip', '--strip-components=1', '--file', tarball)
  }
  for (const name of LIBRARIES) symlinkSync(join(root, 'node_modules', name), join(project, 'node_modules', name))
  cpSync(new URL('programs', import.meta.url), project, { recursive: true })
  while (hasRedis && servers.length < 2) servers.push(await startRedisServer())
  if (hasPostgres) postgres = await startPostgres()
  if (hasMariaDb) mariaDb = await startMysql('mariadb')
})

afterAll(async () => {
  await Promise.all([...servers, postgres, mariaDb].map((server) => server?.stop()))
  rmSync(project, { recursive: true, force: true })
})

/** Runs a program to its end, and returns the JSON that it has printed. */
async function printedBy<T>(program: string, ...args: string[]): Promise<T> {
  const options = { cwd: project, timeout: SCRIPT_TIMEOUT }
  return JSON.parse((await promisify(execFile)(process.execPath, [`${program}.mjs`, ...args], options)).stdout)
}

/** Returns the URL and the namespace of a cache that no other test uses. */
function newCache(store: Store): [url: string, namespace: string] {
  const name = `cache${names++}`
  const urls = { memory: 'memory:', 'a file': `file:${name}.db`, Redis: `redis://127.0.0.1:${servers[0]?.port}` }
  return [urls[store], name]
}

describe.concurrent.each(['import', 'require', 'both'])('scripts that load mtaio via %s finish and exit', (way) => {
  describe.each(SHARED_STORES)('with %s', (store) => {
    async function resultsOf(wait: string, scripts: number): Promise<unknown[]> {
      const args = [way, wait, ...newCache(store), String(scripts)]
      return (await Promise.all(Array.from({ length: scripts }, () => printedBy('waits', ...args)))).sort()
    }

    it('three processes acquire the same lock in turn', async () =>
      expect(await resultsOf('lock', 3)).toEqual([1, 2, 3]))

    it('a process stays alive to retry a transaction, even with systemClock or a wrapper around it', async () =>
      expect(await resultsOf('retry', 1)).toEqual([[5, 5, 5]]))

    // The remaining cases don't import core, so they can't mix the two module formats.
    if (way === 'both') return

    it('two processes coalesce their loads into one', async () => expect(await resultsOf('load', 2)).toEqual([1, 1]))

    it('close() waits for in-flight writes', async () => expect(await resultsOf('close', 1)).toEqual([50]))
  })

  if (way !== 'both')
    it.runIf(hasRedis)('a process stays alive until repair() finishes', async () => {
      const nodes = servers.map(({ port }) => `127.0.0.1:${port}`).join()
      expect(await printedBy('waits', way, 'repair', nodes, `repair-${way}`)).toBeGreaterThanOrEqual(20)
    })

  it.runIf(hasPostgres)("followPostgres() and sync() keep a process alive, but polling doesn't", async () => {
    await postgres!.psql(`create database by_${way}`)
    expect(await printedBy('follow', way, postgres!.url(`by_${way}`))).toEqual(['Ada', 'invalidated'])
  })

  it.runIf(hasMariaDb).each(['closed', 'open'])(
    'a process waits for followMysql() and sync(), then exits with the follower %s',
    async (state) => {
      const database = `${state}_by_${way}`
      await mariaDb!.query(`create database ${database}`)
      expect(await printedBy('follow-mysql', way, mariaDb!.url(database), state)).toEqual(['Ada', 'invalidated'])
    },
  )
})

describe.concurrent.each(['import', 'require'])('the packed packages, loaded via %s', (way) => {
  it.each<Store>(['memory', ...SHARED_STORES])('pass the short cache contract suite with %s', async (store) => {
    const supports = { exactItems: store === 'memory', exactTime: store === 'memory' }
    const cases = shortForm(cacheContract({ supports, create: () => expect.unreachable() })).map(({ name }) => name)
    expect(await printedBy('contract', way, ...newCache(store), ...cases)).toBe(cases.length)
  })

  it("share the same classes across a package's entry points", async () => {
    const expected = { SqliteCache: true, CacheNode: true, systemClock: true }
    expect(await printedBy('classes', way, ...newCache('a file'))).toEqual(expected)
  })
})

it.runIf(hasPostgres).each([
  ['import', 'import'],
  ['require', 'require'],
  ['require', 'import'],
  ['import', 'require'],
])('a cache via %s works with ReadClient via %s, however pg is loaded', async (cacheWay, queriesWay) => {
  const database = `queries_${cacheWay}_${queriesWay}`
  await postgres!.psql(`create database ${database}`)
  const seen = ['Ada', 'Grace']
  const expected = { default: seen, namespace: seen, required: seen }
  expect(await printedBy('queries', cacheWay, queriesWay, postgres!.url(database))).toEqual(expected)
})

it.runIf(hasPostgres).each([
  ['import', 'import'],
  ['require', 'require'],
  ['require', 'import'],
])('cachedDriver via %s works with caches via %s, and lets the process exit', async (driverWay, cacheWay) => {
  const database = `driver_${driverWay}_${cacheWay}`
  await postgres!.psql(`create database ${database}`)
  const seen = ['Ada', 'Grace', 1]
  const expected = { default: seen, namespace: seen, required: seen }
  expect(await printedBy('cached-driver', driverWay, cacheWay, postgres!.url(database))).toEqual(expected)
})

describe('the CommonJS build', () => {
  it('lets any entry point be required first, and its exports be mocked or imported by name', async () => {
    const specifiers = packages.flatMap(entryPointsOf)
    const required = await printedBy<Loaded>('required-first', ...specifiers)
    for (const specifier of specifiers) {
      expect(required[specifier]!.faults, specifier).toEqual({ undefined: [], irreplaceable: [], notImportable: [] })
    }
  })

  it('keeps the code that each entry point loads within its size budget', async () => {
    const lists = [
      '@mtaio/core',
      '@mtaio/core,@mtaio/core/express-session,@mtaio/core/http,@mtaio/core/next',
      '@mtaio/core/keyv',
      '@mtaio/distributed',
      '@mtaio/distributed/sqlite',
      '@mtaio/distributed/node',
    ]
    const required = await printedBy<Loaded>('required-first', ...lists)
    const [core, withAdapters, keyv, distributed, sqlite, node] = lists.map((list) => required[list]!.bytes)
    expect(withAdapters! - core!).toBeLessThan(110_000)
    expect(keyv).toBeLessThan(core! / 2)
    expect(sqlite).toBeLessThan(distributed! * 0.51)
    expect(node).toBeLessThan(distributed! / 3)
  })

  it.each(packages)("doesn't duplicate modules or transpile private fields in $manifest.name", (each) => {
    const dist = join(project, 'node_modules', each.manifest.name, 'dist')
    // The `#runtime` files are built separately, even as ES modules.
    const files = readdirSync(dist).filter((name) => name.endsWith('.cjs') && !name.startsWith('runtime-'))
    const texts = files.map((name) => readFileSync(join(dist, name), 'utf8'))
    // esbuild starts each module's code with a comment that contains its path.
    const modules = texts.flatMap((text) => [...new Set(text.match(/^\/\/ src\/\S+$/gm))])
    expect(modules).not.toEqual([])
    expect(modules.filter((path, index) => modules.indexOf(path) !== index)).toEqual([])
    expect(texts.join().match(/__private\w+|_optionalChain/)?.[0]).toBeUndefined()
  })
})

// One other character, even in a comment, makes Node.js keep the whole file in memory at two bytes per character.
it.each(packages)('the built modules of $manifest.name contain only ASCII', (each) => {
  const dist = join(project, 'node_modules', each.manifest.name, 'dist')
  const files = readdirSync(dist).filter((name) => /\.c?js$/.test(name))
  const lines = files.flatMap((name) => readFileSync(join(dist, name), 'utf8').split('\n'))
  expect(lines.filter((line) => /\P{ASCII}/u.test(line))).toEqual([])
})
