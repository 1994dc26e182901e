/** Tests how bundles load `node:sqlite`. */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { build } from 'esbuild'
import { expect, it } from 'vitest'
import { tempFolder } from '#kit/clients/cache-files.js'
import { workspaceAlias } from '../../../scripts/lib/sources.mjs'

const run = promisify(execFile)
const root = fileURLToPath(new URL('../../../', import.meta.url))

const CONTRACT = `
  import { writeFileSync } from 'node:fs'
  import { SqliteCache } from '@mtaio/distributed/sqlite'
  import { storeContract } from '@mtaio/distributed/testing'
  import { stateOf } from './packages/distributed/src/shared-cache/interop/internals.ts'
  import { loadDriver } from './packages/distributed/src/sqlite/file/driver.ts'
  import { repeatedCases } from './packages/distributed/test-support/repeated-contract.ts'

  async function main() {
    const cache = new SqliteCache({ path: 'cache.db', operationTimeout: 20 })
    await cache.start()
    let names = 0
    const create = (clock) => {
      const options = { path: 'cache.db', namespace: 'case ' + names++, clock }
      const open = () => stateOf(new SqliteCache(options)).entries.client.store
      return { store: open(), second: open() }
    }
    // A driver matters only to statements and their values. These themes run each statement that the whole contract runs.
    const themes = ['the store', 'reading', 'keys and values', 'expiry']
    for (const { run } of repeatedCases(storeContract({ create, nearCache: true }), themes)) await run()

    const small = new SqliteCache({ path: 'small.db', maxBytes: '300kb', operationTimeout: 20 })
    for (let key = 0; key < 100; key++) await small.set('' + key, 'v'.repeat(10_000))
    writeFileSync('text.db', 'no database')
    const damaged = await new SqliteCache({ path: 'text.db' }).get('k').catch(({ code }) => code)
    const holder = loadDriver()(cache.path, false)
    holder.exec('BEGIN IMMEDIATE')
    const locked = await new SqliteCache({ path: 'cache.db', operationTimeout: '50ms' }).set('k', 1).catch(({ code }) => code)
    // Without a later use, the garbage collector could close this connection and so release its lock.
    holder.exec('ROLLBACK')
    console.log(await small.has('0'), await small.has('99'), damaged, locked)
  }
  main()`

const WITHOUT_A_FILE = `
  import { createCache } from '@mtaio/distributed'
  createCache('memory:')
  createCache('file:cache.db', { enabled: false })
  console.log(process.moduleLoadList.some((name) => name.includes('sqlite')))
  try {
    createCache('file:cache.db')
  } catch ({ name, code, message }) {
    console.log(name, code, message)
  }`

/** Bundles the code into an empty folder, and runs it there. */
async function runBundle(format: 'esm' | 'cjs', contents: string, flags: readonly string[] = []) {
  const folder = tempFolder()
  const outfile = join(folder, format === 'esm' ? 'app.mjs' : 'app.cjs')
  const stdin = { contents, resolveDir: root }
  await build({ stdin, outfile, format, bundle: true, platform: 'node', alias: workspaceAlias, logLevel: 'error' })
  const env = { ...process.env, NODE_PATH: '' }
  const { stdout, stderr } = await run(process.execPath, [...flags, outfile], { cwd: folder, env })
  return { stdout, stderr }
}

it.each(['esm', 'cjs'] as const)('the store contract passes without warnings in a bundle: %s', async (format) => {
  expect(await runBundle(format, CONTRACT)).toEqual({ stdout: 'false true FILE_DAMAGED TIMEOUT\n', stderr: '' })
})

it('SQLite is not loaded before a cache needs it', async () => {
  expect(await runBundle('cjs', WITHOUT_A_FILE)).toEqual({ stdout: 'false\n', stderr: '' })
})

it('without node:sqlite, only creating a SQLite cache fails, with NO_SQLITE', async () => {
  const { stdout } = await runBundle('esm', WITHOUT_A_FILE, ['--no-experimental-sqlite'])
  expect(stdout).toMatch(/^false\nCacheConfigError NO_SQLITE .*needs node:sqlite/)
})

it('an outdated node:sqlite is refused at once, instead of failing every call', async () => {
  const outdate = `delete process.getBuiltinModule('node:sqlite').StatementSync.prototype.setReturnArrays;`
  expect((await runBundle('esm', outdate + WITHOUT_A_FILE)).stdout).toMatch(/CacheConfigError NO_SQLITE .*Node\.js 26/)
})

it.each(['file:cache.db', 'redis://127.0.0.1:1'])('%s is refused at once without getBuiltinModule', async (url) => {
  const program = `
    import { createCache } from '@mtaio/distributed'
    delete process.getBuiltinModule
    try {
      createCache('${url}')
    } catch ({ name, message }) {
      console.log(name, message)
    }`
  expect((await runBundle('esm', program)).stdout).toMatch(/^CacheConfigError .*Node\.js 26/)
})
