/** The README's examples do what their comments say, on real servers. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { requireRedis, startRedisServer, temporaryFolder } from '#kit/servers/redis-server.js'
import { workspaceAlias } from '../../../scripts/lib/sources.mjs'
import { HAS_POSTGRES, usePostgres } from '../../integrations/postgres/database.js'
import { runSnippet } from './run-snippet.js'
import { withNodes } from './snippet-nodes.js'
import { snippetsOf } from './snippets.js'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const readme = readFileSync(join(root, 'README.md'), 'utf8')
const examples = snippetsOf('README.md', readme)
const [memoized, tagged, followed, twoNodes] = examples
const postgres = usePostgres()

/** Node emits this event only if nothing keeps the process alive. */
const PRINT_END = `\nprocess.once('beforeExit', () => console.log('ended'))\n`
const ADA = "{ name: 'Ada' }"
const GRACE = "{ name: 'Grace' }"

/** Runs code in a process of its own, which must end by itself. Returns the lines that it prints, without Node's warnings. */
async function run(code: string, env: Record<string, string> = {}): Promise<string[]> {
  const setup = `Object.assign(process.env, ${JSON.stringify(env)})\nprocess.removeAllListeners('warning')\n`
  const { ok, output } = await runSnippet(root, { ...tagged!, setup, code: code + PRINT_END }, workspaceAlias)
  expect(ok, output).toBe(true)
  const lines = output.split('\n').filter(Boolean)
  expect(lines.pop()).toBe('ended')
  return lines
}

/** Lets each load of an example print a line. */
const withLoggedLoads = (code: string) => code.replace(/(async \(.*?\) =>) /, "$1 console.log('load') ?? ")

it('the README has exactly four examples, none with hidden setup code', () => {
  expect(examples.map(({ setup }) => setup.trim())).toEqual(['', '', '', ''])
})

it("the README's tag example doesn't cache a load that started before deleteByTag", async () => {
  expect(await run(withLoggedLoads(tagged!.code))).toEqual(['load', 'load', '12', '12'])
  expect(await run(tagged!.code.replace(/await cache.deleteByTag.*/, ''))).toEqual(['10', '10'])
})

it("the README's memoize example loads once, and again after its invalidation", async () => {
  const code = memoized!.code.replace('await cache.close()', 'console.log(await getUser(7))\n$&')
  expect(await run(withLoggedLoads(code))).toEqual(['load', ADA, ADA, 'load', GRACE])
})

describe.runIf(requireRedis())("the README's CACHE_URL example", () => {
  const server = async () => `127.0.0.1:${(await startRedisServer()).port}`
  it.each([
    ['Redis', async () => `redis://${await server()}`],
    ['independent servers', async () => `${await server()},${await server()}`],
    ['a file', async () => `file:${join(temporaryFolder(), 'cache.db')}`],
  ])('shares its entry and its invalidation with other processes: %s', async (_name, urlOf) => {
    const env = { CACHE_URL: await urlOf() }
    // On a busy machine, `getOrSet` would go on without a cache that is slow to connect.
    const patient = withLoggedLoads(memoized!.code).replace('.CACHE_URL, {', '$& operationTimeout: 60,')
    const onlyReads = patient.replace(/^await getUser.invalidate.*/m, '')
    expect(await run(onlyReads, env)).toEqual(['load', ADA, ADA])
    expect(await run(patient, env)).toEqual([ADA, ADA])
    expect(await run(onlyReads, env)).toEqual(['load', ADA, ADA])
  })
})

it("the README's two-node example reads back the value that it wrote", async () => {
  const patient = twoNodes!.code.replace('nodes:', 'operationTimeout: 60, nodes:')
  expect(await withNodes({ ...twoNodes!, code: patient }, ({ code }) => run(code))).toEqual(['Hello'])
})

describe.runIf(HAS_POSTGRES)("the README's PostgreSQL example", () => {
  /**
   * Runs the example after the migration that the README prints, followed by `steps`. They can write through `other`,
   * another program's pool, and `printed(name)` waits until the example prints a user with that name.
   */
  async function runFollowed(steps: string): Promise<string[]> {
    const [, table, columns] = /`npx mtaio postgres sql (\w+):(\S+)`/.exec(readme)!
    const { url } = await postgres.open(undefined, { [table!]: columns!.split(',') })
    const application = `
      const other = new pg.Pool({ connectionString: process.env.DATABASE_URL, application_name: 'other' })
      const { log } = console
      const printed = (name) => new Promise((resolve) => (console.log = (user) => user.name === name && resolve()))
      ${steps}
      // The example runs until it's interrupted.
      process.stdout.write('ended\\n', () => process.exit())
    `
    return run(`console.error = console.log\n${followed!.code}${application}`, {
      DATABASE_URL: url,
      PGAPPNAME: 'readme',
    })
  }

  it("serves a cached user until another program updates that user's row", async () => {
    const lines = await runFollowed(`
      await printed('Ada')
      let loads = 0
      const query = pool.query.bind(pool)
      pool.query = (text, values) => {
        if (text.startsWith('select * from users')) loads++
        return query(text, values)
      }
      await other.query("update users set name = 'Hopper' where id = 2")
      await follower.sync()
      await printed('Ada')
      log('loads after an unrelated update:', loads)
      await other.query("update users set name = 'Lovelace' where id = 1")
      await printed('Lovelace')
      log('loads after the update:', loads)
    `)
    expect(lines).toEqual(['loads after an unrelated update: 0', 'loads after the update: 1'])
  })

  it('keeps each user separate, and finds a missing user once the row is inserted', async () => {
    const lines = await runFollowed(`
      console.log = () => {}
      log(JSON.stringify([await getUser(1), await getUser(2), await getUser(3)]))
      await other.query("insert into users values (3, 'Edsger')")
      await follower.sync()
      log((await getUser(3)).name)
    `)
    expect(lines).toEqual(['[{"id":1,"name":"Ada"},{"id":2,"name":"Grace"},null]', 'Edsger'])
  })

  it('keeps following after PostgreSQL drops its connections', async () => {
    const lines = await runFollowed(`
      await printed('Ada')
      await other.query("select pg_terminate_backend(pid) from pg_stat_activity where application_name = 'readme'")
      await other.query("update users set name = 'Lovelace' where id = 1")
      await printed('Lovelace')
      log('recovered')
    `)
    expect(lines.join()).toContain('terminating connection')
    expect(lines).toContain('recovered')
  })
})
