/** Calls a memoized function from real routes, with several visitors at once, and compares it with the uncached one. */
import type { Cache } from '@mtaio/core'
import { cacheEvict, memoize } from '@mtaio/decorators'
import { buildSchema, graphql } from 'graphql'
import { data } from 'react-router'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { KINDS, sharedCaches } from '../adapters/shared-cache.js'
import { FRAMEWORKS, type Framework, type Params, type Routes, type Send, startFastify } from './route-frameworks.js'

const VISITORS = ['ada', 'grace', 'alan', 'edsger', 'barbara']
const LATER_VISITORS = ['ken', 'dennis']
const namespace = 'find'

const caches = sharedCaches()

// Hono and React Router log the errors that these tests throw.
beforeEach(() => {
  const logged = vi.spyOn(console, 'error').mockImplementation(() => {})
  return () => logged.mockRestore()
})

/** Sends the visitors' requests concurrently, and returns everything that each one receives, except for the date. */
function visit(send: Send, visitors: string[], path = '/posts/7') {
  return Promise.all(
    visitors.map(async (visitor) => {
      const response = await send(path, { headers: { cookie: `session=${visitor}` } })
      const headers = [...response.headers].filter(([name]) => name !== 'date')
      return { status: response.status, headers, body: await response.text() }
    }),
  )
}

/** Serves a memoized `query`, which doesn't finish until all of `VISITORS` are waiting for it. */
function startMemoized(framework: Framework, cache: Cache, query: Routes['read'], errorTtl?: string): Promise<Send> {
  const slowQuery = async (params: Params): Promise<object> => {
    await vi.waitUntil(() => cache.getStats().misses >= VISITORS.length, { interval: 2, timeout: 20_000 })
    return query(params)
  }
  return framework.start({ read: memoize(cache, slowQuery, { namespace, keyThis: null, errorTtl }) })
}

describe.each(KINDS)('with %s', (kind) => {
  describe.each(FRAMEWORKS)('in $name', (framework) => {
    const outcomes: [outcome: string, status: number, query: Routes['read']][] = [
      ['returns a row', 200, async ({ id }) => ({ id, title: 'Old' })],
      ['throws an error', 500, () => Promise.reject(new Error('The database is down'))],
      ['throws a redirect', 302, () => Promise.reject(framework.redirect())],
      ['throws a 404 with a body', 404, () => Promise.reject(framework.notFound())],
    ]

    describe.each(outcomes)('a memoized function that %s', (_outcome, status, firstQuery) => {
      it.each([undefined, '1h'])('responds as the uncached one does (errorTtl: %s)', async (errorTtl) => {
        const [cache] = await caches.open(kind)
        const query = vi.fn(firstQuery)
        const cached = await startMemoized(framework, cache, query, errorTtl)
        const uncached = await framework.start({ read: firstQuery })

        const responses = await visit(cached, VISITORS)
        expect(responses).toEqual(await visit(uncached, VISITORS))
        expect(responses[0]!.status).toBe(status)
        expect(responses[0]!.headers).toContainEqual(['set-cookie', 'session=ada'])
        // Rows and ordinary errors belong to no visitor, so they're still coalesced.
        if (status === 200 || status === 500) expect(query).toHaveBeenCalledOnce()

        for (const later of LATER_VISITORS) expect(await visit(cached, [later])).toEqual(await visit(uncached, [later]))
        if (status === 200 || (status === 500 && errorTtl)) expect(query).toHaveBeenCalledOnce()
      })

      it('gives every visitor the new row after a write through another route, despite errorTtl', async () => {
        const [cache] = await caches.open(kind)
        let query = firstQuery
        const find = memoize(cache, (params: Params) => query(params), { namespace, keyThis: null, errorTtl: '1h' })
        const write = async ({ id }: Params): Promise<void> => {
          query = async () => ({ id, title: 'New' })
          await find.invalidate({ id })
        }
        const cached = await framework.start({ read: find, write })
        await visit(cached, ['ada'])
        await cached('/posts/7', { method: 'POST' })
        const bodies = (await visit(cached, VISITORS)).map(({ body }) => JSON.parse(body))
        expect(bodies).toEqual(VISITORS.map(() => ({ id: '7', title: 'New' })))
      })
    })

    it.each(['invalidate', 'cacheEvict'])('%s with a literal on another client removes find(params)', async (how) => {
      const [cache, writersCache] = await caches.open(kind)
      let title = 'Old'
      const query = async ({ id }: Params) => ({ id, title })
      const invalidate =
        how === 'invalidate'
          ? memoize(writersCache, query, { namespace, keyThis: null }).invalidate
          : cacheEvict(writersCache, { namespace, keyThis: null })(async (_params: Params) => {})
      const write = async ({ id }: Params): Promise<void> => {
        title = 'New'
        await invalidate({ id })
      }
      const reader = await framework.start({ read: memoize(cache, query, { namespace, keyThis: null }) })
      const uncached = await framework.start({ read: query, write })
      await visit(reader, VISITORS)
      const otherPost = await visit(reader, VISITORS, '/posts/8')

      expect((await uncached('/posts/7', { method: 'POST' })).status).toBe(200)
      expect(await visit(reader, VISITORS)).toEqual(await visit(uncached, VISITORS))
      expect(await visit(reader, VISITORS, '/posts/8')).toEqual(otherPost)
    })
  })

  it.each([
    ['gives each visitor their own', { 'set-cookie': 'flash=gone' }, 5],
    ['shares', undefined, 1],
  ])('%s thrown data() from React Router if its headers are %j', async (_, headers, count) => {
    const [cache] = await caches.open(kind)
    const query = () => Promise.reject(data('Gone', { status: 404, ...(headers && { headers }) }))
    const find = memoize(cache, query, { namespace, keyThis: null, errorTtl: '1h' })
    expect(new Set(await Promise.all(VISITORS.map(() => find().catch((thrown) => thrown)))).size).toBe(count)
  })

  it("Fastify's response to a timeout names the function, but not the API key in its argument", async () => {
    const [cache] = await caches.open(kind)
    const hang = (_url: string) => new Promise<object>(() => {})
    const getJson = memoize(cache, hang, { namespace: 'getJson', timeout: '50ms' })
    const read = vi.fn(() => getJson('https://api.example/?key=SECRET'))
    for (const { status, body } of await visit(await startFastify({ read }), VISITORS)) {
      expect(status).toBe(500)
      expect(body).toContain('getJson')
      expect(body).not.toContain('SECRET')
    }
    await expect(read.mock.results[0]!.value).rejects.toMatchObject({ key: expect.stringContaining('key=SECRET') })
  })

  it("a literal on another client invalidates a call with GraphQL's arguments and input object", async () => {
    const [cache, writersCache] = await caches.open(kind)
    const schema = buildSchema('input Where { id: ID } type Query { title(id: ID, where: Where): String }')
    let title = 'Old'
    const query = async (_args: object): Promise<string> => title
    const find = memoize(cache, query, { namespace, keyThis: null })
    const rootValue = { title: (args: object) => find(args) }
    const source = '{ flat: title(id: 7), nested: title(where: { id: 7 }), other: title(id: 8) }'
    await graphql({ schema, source, rootValue })

    title = 'New'
    const { invalidate } = memoize(writersCache, query, { namespace, keyThis: null })
    await invalidate({ id: '7' })
    await invalidate({ where: { id: '7' } })
    expect(await graphql({ schema, source, rootValue })).toEqual({ data: { flat: 'New', nested: 'New', other: 'Old' } })
  })
})
