/** Runs the first example in docs/multi-tenant.md as it's printed, and the advice below it. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { memoize } from '@mtaio/decorators'
import { describe, expect, it, vi } from 'vitest'
import { type RedisServer, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import { blockWith, evaluate } from '../printed.js'
import { type Declared, runRecipe, spanWith } from '../run-recipe.js'

const PAGE = 'multi-tenant.md'
const EXAMPLE = blockWith(PAGE, 'getIssue')
const ODD_TENANTS = ['acme:1', 'acme",', 'acme\\', 'acme*', 'ac?e', '[a]cme', 'acme/eu', 'acme%2Feu', 'münchen', 'a\nb']
const TENANTS = ['acme', 'acme2', 'ACME', '', 'undefined', 'getIssue', ...ODD_TENANTS]
/** On a busy machine, a call skips a cache that's slow to respond, so hits may take several tries. */
const PATIENT = { timeout: 20_000 }

/** Every tenant has issues 1 and 2, which are assigned to the same user. */
function trackerDatabase() {
  const user = { id: 7, name: 'Ada' }
  const ids = new Set([1, 2])
  const rowOf = (tenant: string, id: number | string) =>
    TENANTS.includes(tenant) && ids.has(Number(id))
      ? { id: Number(id), title: `secret ${TENANTS.indexOf(tenant)}.`, assigneeId: user.id, assignee: user.name }
      : null
  return { user, ids, rowOf, findIssue: vi.fn(async (tenant: string, id: number | string) => rowOf(tenant, id)) }
}

/** Evaluates a code span of the page as a template literal. */
function printedPrefix(text: string, tenant: string): Promise<string> {
  return evaluate(`return \`${spanWith(PAGE, text)}\``, { tenant })
}

async function start(server?: RedisServer, db = trackerDatabase()) {
  const { cache, getIssue } = await runRecipe(EXAMPLE, { db }, server)
  /** Compares every tenant's issue with the database's, and returns the tenants whose issue wasn't cached. */
  async function misses(id: number | string = 1): Promise<string[]> {
    db.findIssue.mockClear()
    for (const tenant of TENANTS) expect(await getIssue(tenant, id)).toEqual(db.rowOf(tenant, id))
    return db.findIssue.mock.calls.map(([tenant]) => tenant)
  }
  const fill = (id: number | string = 1) => vi.waitFor(async () => expect(await misses(id)).toEqual([]), PATIENT)
  return { cache, getIssue, db, misses, fill }
}

describe.each(['memory', ...(requireRedis() ? ['Redis'] : [])])('the one-cache example in %s', (kind) => {
  const open = async () => start(kind === 'Redis' ? await startRedisServer() : undefined)

  it('keeps tenants with the same issue IDs apart, even in concurrent calls', async () => {
    const { getIssue, db, fill } = await open()
    const issues = await Promise.all(TENANTS.map((tenant) => getIssue(tenant, 2)))
    expect(issues).toEqual(TENANTS.map((tenant) => db.rowOf(tenant, 2)))
    await fill(2)
  })

  it("doesn't give a call without a tenant any tenant's issue", async () => {
    const { getIssue, fill } = await open()
    await fill()
    for (const tenant of [undefined, null]) expect(await getIssue(tenant, 1)).toBeNull()
    await fill()
  })

  it("invalidates a shared row for every tenant, and a tenant's tag for only that tenant", async () => {
    const { cache, db, misses, fill } = await open()
    await fill()
    db.user.name = 'Grace'
    await cache.deleteByTag('user:7')
    expect(await misses()).toEqual(TENANTS)
    await fill()
    await cache.deleteByTag('tenant:acme')
    expect(await misses()).toEqual(['acme'])
  })

  it.each([3, '3'])('caches a missing row with the ID %j until its tag is invalidated', async (id) => {
    const { cache, db, misses, fill } = await open()
    await fill(id)
    db.ids.add(3)
    await cache.deleteByTag(TENANTS.map((tenant) => `issue:${tenant}:${3}`))
    expect(await misses(id)).toEqual(TENANTS)
  })

  it('keeps a copy of the example for a second method apart from the first', async () => {
    const { cache, fill } = await open()
    const copy = /^const getIssue.*?^\}\)$/ms.exec(EXAMPLE)![0].replaceAll('Issue', 'Comment')
    const db = { findComment: async (tenant: string, id: number) => ({ tenant, id }) }
    const { getComment } = await runRecipe(copy, { cache, db })
    await fill()
    for (const tenant of TENANTS) expect(await getComment(tenant, 1)).toEqual({ tenant, id: 1 })
    await fill()
  })

  it("keeps getOrSet keys with the printed prefix apart from each other and a function's keys", async () => {
    const { cache, getIssue, fill } = await open()
    await fill()
    for (const tenant of TENANTS) {
      for (const name of ['plan', '1:plan', getIssue.keyOf('acme', 1).replace('getIssue:', '')]) {
        const key = (await printedPrefix('encodeURIComponent(tenant)', tenant)) + name
        expect(await cache.getOrSet(key, () => [tenant, name])).toEqual([tenant, name])
      }
    }
  })
})

it('the one-cache example limits the number of entries in memory', async () => {
  const { cache } = await start()
  for (let id = 0; id <= 10_000; id++) cache.sync.set(`key:${id}`, id)
  expect(cache.size).toBe(10_000)
})

describe("whether a memoized function's key includes the tenant", () => {
  const context = new AsyncLocalStorage<string>()
  const current = () => context.getStore()!
  const declared = async (tenant: string, id: number) => `${tenant} ${id}`
  type Case = [name: string, fn: (...args: never[]) => unknown, argsOf: (tenant: string) => unknown[], options?: object]
  const both = (tenant: string) => [tenant, 1]

  async function secondTenantGets(...[, fn, argsOf, options]: Case): Promise<unknown> {
    const { cache } = await start()
    const find: Declared['find'] = memoize(cache, fn, { namespace: 'find', keyThis: null, ...options })
    await context.run('acme', () => find(...argsOf('acme')))
    return context.run('globex', () => find(...argsOf('globex')))
  }

  it.each<Case>([
    ['is read from AsyncLocalStorage', async (id: number) => `${current()} ${id}`, () => [1]],
    ['is passed but not declared', async (id: number) => `${current()} ${id}`, (tenant) => [1, tenant]],
    ['comes from a default value', async (tenant = current(), id = 1) => `${tenant} ${id}`, () => [undefined, 1]],
    ['comes from a destructured default', async ({ tenant = current() }) => `${tenant} 1`, () => [{}]],
    ['is left out by `key`', declared, both, { key: (_tenant: string, id: number) => id }],
  ])('shares results if the tenant %s', async (...row) => {
    expect(await secondTenantGets(...row)).toBe('acme 1')
  })

  it.each<Case>([
    ['is declared', declared, both],
    ['is declared but unread', async (_tenant: string, id: number) => `${current()} ${id}`, both],
    ['overrides a default value', async (tenant = 'acme', id = 1) => `${tenant} ${id}`, both],
    ['is destructured', async ({ tenant }: { tenant: string }) => `${tenant} 1`, (tenant) => [{ tenant }]],
    ['is a plain object', async (tenant: { id: string }) => `${tenant.id} 1`, (id) => [{ id }]],
    ['is included by `key`', declared, both, { key: (tenant: string, id: number) => [tenant, id] }],
  ])('separates results if the tenant %s', async (...row) => {
    expect(await secondTenantGets(...row)).toBe('globex 1')
  })
})

describe.runIf(requireRedis())('the one-cache example on a Redis server', () => {
  /** Returns the tenants whose rows are on the server, whether or not the cache can read them. */
  async function storedTenants(server: RedisServer): Promise<string[]> {
    const script =
      "local all = '' for _, key in ipairs(redis.call('KEYS', '*')) do all = all .. redis.call('GET', key) end return all"
    const stored = Buffer.from((await command(server, 'EVAL', script, 0)) as string).toString('latin1')
    return TENANTS.filter((_tenant, index) => stored.includes(`secret ${index}.`))
  }

  it("erases only one tenant's getOrSet values with the printed prefix, even invalidated ones", async () => {
    const server = await startRedisServer()
    const { cache, db } = await start(server)
    // The example itself has cached one of acme's issues.
    await cache.deleteByPrefix('getIssue:')
    const prefixOf = (tenant: string) => printedPrefix('encodeURIComponent(tenant)', tenant)
    await vi.waitFor(async () => {
      for (const tenant of TENANTS)
        await cache.getOrSet(`${await prefixOf(tenant)}issue`, () => db.rowOf(tenant, 1), {
          tags: [`tenant:${tenant}`],
        })
      expect(await storedTenants(server)).toEqual(TENANTS)
    }, PATIENT)
    for (const [index, tenant] of TENANTS.entries()) {
      if (index % 2 === 0) await cache.deleteByTag(`tenant:${tenant}`)
      expect(await storedTenants(server)).toEqual(TENANTS.slice(index))
      await cache.deleteByPrefix(await prefixOf(tenant))
    }
    expect(await storedTenants(server)).toEqual([])
  })

  it("erases a function's invalidated values with the printed prefix, whatever its arguments", async () => {
    const server = await startRedisServer()
    const { cache, getIssue, db } = await start(server)
    db.findIssue.mockImplementation(async (tenant) => db.rowOf(tenant, 1))
    const ids = [1, undefined, { status: 'open' }, 'a{b}', 'x'.repeat(600)]
    const tenants = TENANTS.slice(0, ids.length)
    await cache.set('unrelated', 'kept')
    await vi.waitFor(async () => {
      for (const [index, tenant] of tenants.entries()) await getIssue(tenant, ids[index])
      expect(await storedTenants(server)).toEqual(tenants)
    }, PATIENT)
    await cache.deleteByTag('user:7')
    expect(await storedTenants(server)).toEqual(tenants)
    await cache.deleteByPrefix(spanWith(PAGE, 'getIssue:'))
    expect([await storedTenants(server), await cache.get('unrelated')]).toEqual([[], 'kept'])
  })

  it("erases a namespace's values with its own deleteByPrefix", async () => {
    const server = await startRedisServer()
    const { cache, db } = await start(server)
    await cache.deleteByPrefix('getIssue:')
    for (const tenant of ['acme', 'acme2']) await cache.namespace(tenant).set('issue:1', db.rowOf(tenant, 1))
    await cache.namespace('acme').deleteByPrefix('issue:')
    expect(await storedTenants(server)).toEqual(['acme2'])
  })

  it('erases a value with delete after its tag was invalidated', async () => {
    const server = await startRedisServer()
    const { cache, getIssue, fill } = await start(server)
    await fill()
    await cache.deleteByTag('user:7')
    await cache.delete(getIssue.keyOf('acme', 1))
    expect(await storedTenants(server)).toEqual(TENANTS.slice(1))
  })

  it("invalidates another process's results, and answers from the database during an outage", async () => {
    const server = await startRedisServer()
    const reader = await start(server)
    const writer = await start(server, reader.db)
    await reader.fill()
    reader.db.user.name = 'Grace'
    await writer.cache.deleteByTag('user:7')
    expect(await reader.misses()).toEqual(TENANTS)
    reader.cache.on('error', () => {})
    writer.cache.on('error', () => {})
    await server.kill()
    expect(await reader.misses()).toEqual(TENANTS)
  })
})
