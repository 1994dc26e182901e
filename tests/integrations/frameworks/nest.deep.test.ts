/** Cached services and routes of a real NestJS application, compiled by each compiler. Needs `npm run build`. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { compile, compilers } from './compile.js'

const applications = [...compilers.map((compiler) => [compiler, 'express'] as const), ['tsc', 'fastify'] as const]

describe.each(applications)('a NestJS application compiled by %s, on %s', (compiler, platform) => {
  let server: ChildProcess
  let url: string

  beforeAll(async () => {
    server = spawn(process.execPath, [compile('nest/app.ts', compiler), platform], {
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    url = String((await once(server.stdout!, 'data'))[0]).trim()
  }, 120_000)
  afterAll(() => void server?.kill())

  const get = async (path: string, headers = {}) => {
    const response = await fetch(`${url}/${path}`, { headers })
    const text = await response.text()
    return { status: response.status, headers: response.headers, body: text.startsWith('{') ? JSON.parse(text) : text }
  }

  it.each(['guard-below', 'guard-above'])("enforces a cached route's guard (decorator order: %s)", async (route) => {
    expect((await get(`routes/${route}`)).status).toBe(403)
    const answers = [await get(`routes/${route}`, { role: 'admin' }), await get(`routes/${route}`, { role: 'admin' })]
    expect(answers).toMatchObject([
      { status: 200, body: '1' },
      { status: 200, body: '1' },
    ])
    expect((await get(`routes/${route}`, { role: 'guest' })).status).toBe(403)
  })

  it("preserves a cached route's path, pipes, interceptors, status, and headers", async () => {
    const first = await get('routes/everything/7')
    expect(first).toMatchObject({ status: 202, body: { wrapped: { id: 7, type: 'number', run: 1 } } })
    expect(first.headers.get('x-kept')).toBe('yes')
    expect((await get('routes/everything/7')).body).toEqual(first.body)
    expect((await get('routes/everything/7?page=2')).body).toEqual({
      wrapped: { id: 7, type: 'number', page: '2', run: 2 },
    })
    expect((await get('routes/everything/seven')).status).toBe(400)
  })

  it('caches each query string separately, with plain and pipe-transformed arguments', async () => {
    for (let time = 0; time < 2; time++) {
      const [first, second] = [await get('routes/filtered?page=1'), await get('routes/filtered?page=2')]
      expect(first.body).toEqual({ query: { page: '1' }, isFilter: true, run: 1 })
      expect(second.body).toEqual({ query: { page: '2' }, isFilter: true, run: 2 })
    }
  })

  it("caches and evicts results in a service's injected cache", async () => {
    for (let time = 0; time < 2; time++) expect((await get('services/users/7')).body).toEqual({ id: '7', run: 1 })
    await get('services/users/7/remove')
    expect((await get('services/users/7')).body).toEqual({ id: '7', run: 2 })
  })

  it("keeps tenants' entries separate in a request-scoped service", async () => {
    const [north, south] = [{ tenant: 'north' }, { tenant: 'south' }]
    for (let time = 0; time < 2; time++) {
      expect((await get('services/orders/1', north)).body).toEqual({ ...north, page: '1', run: 1 })
      expect((await get('services/orders/1', south)).body).toEqual({ ...south, page: '1', run: 2 })
    }
    await get('services/orders/1/forget', north)
    expect((await get('services/orders/1', south)).body.run).toBe(2)
    expect((await get('services/orders/1', north)).body.run).toBe(3)
  })

  const runOf = async (path: string, headers = {}): Promise<number> => (await get(`services/${path}`, headers)).body.run

  it("serves the row that @cachePut returned, and counts it as the method's hit", async () => {
    await get('services/users/8/save')
    const { hits, loads } = (await get('services/user-stats')).body
    expect((await get('services/users/8')).body).toEqual({ id: '8', run: 0 })
    expect((await get('services/user-stats')).body).toMatchObject({ hits: hits + 1, loads })
  })

  it.each([
    ['a generated ID', 'create-user'],
    ['`all: true`', 'remove-users'],
  ])('evicts a result by %s', async (_, route) => {
    const before = await runOf('users/generated')
    expect(await runOf('users/generated')).toBe(before)
    await get(`services/${route}`)
    expect(await runOf('users/generated')).toBe(before + 1)
  })

  it("evicts one tenant's result and an injected service's with one writer", async () => {
    const [north, south] = [{ tenant: 'north' }, { tenant: 'south' }]
    const readAll = async () => [await runOf('orders/2', south), await runOf('orders/2', north), await runOf('users/9')]
    const [ofSouth, ofNorth, ofUser] = await readAll()
    await get('services/orders/2/place/9', north)
    expect(await readAll()).toEqual([ofSouth, ofNorth! + 1, ofUser! + 1])
  })

  it("refuses a service that has copied another's namespace, and keeps serving the first", async () => {
    const user = (await get('services/users/1')).body
    expect((await get('services/products/1')).body).toEqual({ refusal: 'CacheConfigError' })
    expect((await get('services/users/1')).body).toEqual(user)
  })
})
