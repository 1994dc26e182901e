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
const examples = snippetsOf('README.md', readFileSync(join(root, 'README.md'), 'utf8'))
const [tagged, wrapped, shared, twoNodes, queries] = examples
const postgres = usePostgres()

const LOGGING_QUERY = `const findUser = async (id) => (console.log('query'), { id })\n`

/** Runs code in a process of its own, and returns the lines that it prints, without Node's warnings. */
async function run(code: string, env: Record<string, string> = {}): Promise<string[]> {
  const setup = `Object.assign(process.env, ${JSON.stringify(env)})\nprocess.removeAllListeners('warning')\n`
  const { ok, output } = await runSnippet(root, { ...tagged!, setup, code }, workspaceAlias)
  expect(ok, output).toBe(true)
  return output.split('\n').filter(Boolean)
}

it('has the five examples that are tested here', () => {
  expect(examples).toHaveLength(5)
})

it('runs the query once before deleteByTag and once after it', async () => {
  expect(await run(LOGGING_QUERY + tagged!.code)).toEqual(['query', 'query'])
})

it('shares one query between the calls of a wrapped function', async () => {
  const lines = await run(`${LOGGING_QUERY}${tagged!.code}console.log('wrapped')\n${wrapped!.code}`)
  expect(lines.slice(lines.indexOf('wrapped') + 1)).toEqual(['query'])
})

describe.runIf(requireRedis())('CACHE_URL', () => {
  const server = async () => `127.0.0.1:${(await startRedisServer()).port}`
  it.each([
    ['Redis', async () => `redis://${await server()}`],
    ['independent servers', async () => `${await server()},${await server()}`],
    ['a file', async () => `file:${join(temporaryFolder(), 'cache.db')}`],
  ])('lets a second process find the entry: %s', async (_name, urlOf) => {
    const env = { CACHE_URL: await urlOf() }
    // On a busy machine, `getOrSet` would go on without a cache that is slow to connect.
    const patient = shared!.code.replace('defaultTtl:', 'operationTimeout: 60, defaultTtl:')
    expect(await run(LOGGING_QUERY + patient, env)).toEqual(['query'])
    expect(await run(LOGGING_QUERY + patient, env)).toEqual([])
  })
})

it('reads what it has written to two embedded nodes', async () => {
  const patient = twoNodes!.code.replace('nodes:', 'operationTimeout: 60, nodes:')
  expect(await withNodes({ ...twoNodes!, code: patient }, ({ code }) => run(code))).toEqual(['Hello'])
})

it.runIf(HAS_POSTGRES)("answers Drizzle's read from the cache until a write, and ends by itself", async () => {
  const { url } = await postgres.open(undefined, { posts: [] })
  const application = `
    async function printTitleFromCache() {
      const { hits } = getStats()
      const titles = new Set()
      // A query goes to the database until its analysis has ended in the background.
      while (getStats().hits === hits) {
        const rows = await cached(() => orm.select().from(posts))
        titles.add(rows.find(({ id }) => id === 10).title)
      }
      console.log(...titles)
    }
    await printTitleFromCache()
    const other = new pg.Pool({ connectionString })
    await other.query("update posts set title = 'Sketch' where id = 10")
    await other.end()
    // The README promises 150 ms.
    await new Promise((resolve) => setTimeout(resolve, 160))
    await printTitleFromCache()
    // Node emits this only if nothing keeps the process alive.
    process.once('beforeExit', () => console.log('ended'))
  `
  const code = queries!.code
    .replace('{ driver, cached }', '{ driver, cached, getStats }')
    .replace('await pool.end()', `${application}$&`)
  expect(await run(queries!.setup + code, { DATABASE_URL: url })).toEqual(['Notes', 'Sketch', 'ended'])
})
