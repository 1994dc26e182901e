/**
 * The recipe for NestJS in docs/nestjs.md, as one application. Its routes return an entity with a hidden field, under a
 * global `ClassSerializerInterceptor`. Needs `npm run build`.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { CacheNode } from '@mtaio/distributed/node'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import { startNodes } from '#kit/servers/started-nodes.js'
import { blockWith } from '../../repository/docs/printed.js'
import { KINDS, startDistantRedis } from '../adapters/shared-cache.js'
import { compile } from './compile.js'
import { keepBusy, startServer } from './server.js'

const ENTITY = `
import 'reflect-metadata'
import { DistributedCache } from '@mtaio/distributed'
import { Delete, Headers, Put } from '@nestjs/common'
import { Exclude, Expose } from 'class-transformer'

class User {
  name = 'Ada'
  @Exclude() password = 'secret'
  constructor(readonly id: string) {}
  @Expose() get path() {
    return '/users/' + this.id
  }
}

const removed = new Set<string>()
let loads = 0

function openCache(local: Cache): Cache {
  const [kind, nodes] = process.argv.slice(2)
  if (kind === 'local') return local
  if (kind === 'json') return new DistributedCache({ nodes, codec: 'json' })
  return new DistributedCache({ nodes, classes: kind === 'listed' ? { User } : {} })
}
`

/** The routes that an application would add to the controller. `DECORATORS` are copied from the printed route. */
const ROUTES = `
  @Get('me') DECORATORS
  me(@Headers('cookie') cookie = 'anonymous') {
    return { cookie }
  }
  @Delete(':id')
  remove(@Param('id') id: string) {
    return this.users.remove(id)
  }
  @Put(':id')
  update(@Param('id') id: string) {
    return this.users.update(Number(id), { isRemoved: true })
  }
  @Get(':id/manager')
  manager(@Param('id') id: string) {
    return this.users.findManager(id)
  }
  @Get(':id/numeric')
  numeric(@Param('id') id: string) {
    return this.users.find(Number(id))
  }
  @Get(':id/search')
  async search(@Param('id') id: string) {
    return [await this.users.search({ id }), await this.users.search('all', id)]
  }
  @Get('loads')
  loads() {
    return loads
  }
  @Get('fill')
  async fill() {
    const megabyte = new Uint8Array(2 ** 20)
    const keys = Array.from({ length: 150 }, (_, page) => String(page))
    for (const key of keys) await responses.set(key, megabyte)
    return (await responses.get(keys)).filter(Boolean).length
  }
`

/** Copies the printed method, and replaces its name wherever it appears. */
const secondMethod = (decorator: string): string =>
  `${decorator}
  async find(id: string) {
    return new User('manager of ' + id)
  }
  `.replaceAll('find', 'findManager')

/** Copies the printed decorator onto a method that takes more than an ID. */
const searchMethod = (decorator: string): string =>
  `${decorator.replace('find', 'search')}
  async search(filter: object | string, viewer?: string) {
    return { filter, viewer }
  }
  `

/** Copies the printed decorator onto a method that takes a second argument, and a numeric ID as it is in the row. */
const secondWriter = (decorator: string): string =>
  `${decorator}async update(id: number, dto: { isRemoved: boolean }) {
    if (dto.isRemoved) removed.add(String(id))
  }
  `

const START = `
import { ClassSerializerInterceptor } from '@nestjs/common'
import { NestFactory, Reflector } from '@nestjs/core'
async function start() {
  const app = await NestFactory.create(AppModule, { logger: ['error'] })
  app.useGlobalInterceptors(new ClassSerializerInterceptor(app.get(Reflector)))
  await app.listen(0, '127.0.0.1')
  const server: import('node:http').Server = app.getHttpServer()
  ${blockWith('production.md', 'SIGTERM').replace(/while \(pool.*pool\.end\(\)/s, 'await app.close()')}
  console.log(await app.getUrl())
}
void start()
`

const SHOWN = { id: '7', name: 'Ada', path: '/users/7' }
const PATIENTLY = { timeout: 30_000 }

let application: string

beforeAll(() => {
  const recipe = ['class UserService', 'class AppModule']
    .map((text) => blockWith('nestjs.md', text))
    .join('')
    .replace(
      /@withCache.*?(?=async find)/s,
      (decorator) => secondMethod(decorator) + searchMethod(decorator) + decorator,
    )
    .replace(/@cacheEvict.*?(?=async remove)/s, (decorator) => secondWriter(decorator) + decorator)
    .replace("return { id, name: 'Ada' }", 'loads++; return removed.has(String(id)) ? {} : new User(String(id))')
    .replace(/(async remove.*) \{\}/, '$1 { removed.add(String(id)) }')
    .replace("return [{ name: 'Tea' }]", "return new User('7')")
    .replace(/@Get\(':id'\)(.*?)find\(/s, (route, decorators) => ROUTES.replace('DECORATORS', decorators) + route)
    .replace(/new TTLCache\((?:[^()]|\([^()]*\))*\)/g, 'openCache($&)')
  mkdirSync(new URL('dist/recipes', import.meta.url), { recursive: true })
  writeFileSync(new URL('dist/recipes/nest.ts', import.meta.url), ENTITY + recipe + START)
  application = compile('dist/recipes/nest.ts', 'tsc')
}, 240_000)

async function startNode(): Promise<string> {
  const node = new CacheNode({ port: 0 })
  await node.start()
  onTestFinished(() => node.stop())
  return node.address
}

async function startApplication(kind: string, nodes?: string) {
  const server = startServer(process.execPath, [application, kind, nodes ?? (await startNode())], {})
  onTestFinished(server.stop)
  const url = await server.url
  const request = async (path = '/products', cookie?: string) => {
    const response = await fetch(url + path, { headers: cookie ? { cookie } : {} })
    const { headers } = response
    return { body: await response.json(), cache: headers.get('x-cache'), left: headers.get('x-ratelimit-remaining') }
  }
  return { ...server, url, request }
}

it.each([
  ['a local cache', 'local'],
  ['a shared cache that lists the entity', 'listed'],
])('with %s, the NestJS recipe counts requests and hides @Exclude() fields on misses and hits', async (_name, kind) => {
  const { request } = await startApplication(kind)
  expect(await request()).toEqual({ body: SHOWN, cache: 'MISS', left: '99' })
  // The interceptor stores a response after it was sent.
  await expect.poll(async () => (await request()).cache, PATIENTLY).toBe('HIT')
  expect((await request()).body).toEqual(SHOWN)
})

it('gives each visitor their own response when /users/me is added', async () => {
  const { request } = await startApplication('local')
  for (const cookie of ['user=ada', 'user=grace', undefined]) {
    expect((await request('/users/me', cookie)).body).toEqual({ cookie: cookie ?? 'anonymous' })
  }
})

it.each(['local', 'listed'])('the NestJS recipe caches a user until remove() is called (%s cache)', async (kind) => {
  const { url, request } = await startApplication(kind)
  expect([(await request('/users/7')).body, (await request('/users/7')).body]).toEqual([SHOWN, SHOWN])
  expect((await request('/users/loads')).body).toBe(1)
  await fetch(`${url}/users/7`, { method: 'DELETE' })
  expect((await request('/users/7')).body).toEqual({})
})

it("a second method that copies the decorator doesn't return the first method's rows", async () => {
  const { request } = await startApplication('local')
  const idAt = async (path: string) => (await request(path)).body.id
  expect([await idAt('/users/7'), await idAt('/users/7/manager')]).toEqual(['7', 'manager of 7'])
})

it('@cacheEvict still invalidates the user when it is copied onto update(id, dto)', async () => {
  const { url, request } = await startApplication('local')
  expect((await request('/users/7')).body).toEqual(SHOWN)
  await fetch(`${url}/users/7`, { method: 'PUT' })
  expect((await request('/users/7')).body).toEqual({})
})

it.each([
  ['string', 'DELETE'],
  ['numeric', 'PUT'],
])('a writer with a %s ID invalidates a user who was read with a numeric ID', async (_type, method) => {
  const { url, request } = await startApplication('local')
  expect((await request('/users/7/numeric')).body).toEqual(SHOWN)
  await fetch(`${url}/users/7`, { method })
  expect((await request('/users/7/numeric')).body).toEqual({})
})

it('@withCache keeps results separate when it is copied onto a method that takes an object or a viewer', async () => {
  const { request } = await startApplication('local')
  for (const id of ['7', '8']) {
    expect((await request(`/users/${id}/search`)).body).toEqual([{ filter: { id } }, { filter: 'all', viewer: id }])
  }
})

it('a route with @cacheEvict writes and then returns HTTP 500 during an outage, as documented', async () => {
  const [node] = await startNodes(1)
  const { url, request } = await startApplication('listed', node.address)
  expect((await request('/users/7')).body).toEqual(SHOWN)
  await node.stop()
  expect((await fetch(`${url}/users/7`, { method: 'DELETE' })).status).toBe(500)
  expect((await request('/users/7')).body).toEqual({})
})

it('evicts responses, but not rate limit counters, when the cache is full', async () => {
  const { request } = await startApplication('local')
  await request('/users/7')
  expect((await request('/users/fill')).body).toBe(99)
  expect((await request('/users/7')).left).toBe('98')
})

it.runIf(KINDS.includes('Redis'))('NestJS exits on SIGTERM under load, and survives a later Redis outage', async () => {
  const redis = await startDistantRedis()
  onTestFinished(() => redis.stop())
  const first = await startApplication('listed', redis.address)
  await expect.poll(async () => (await first.request()).cache, PATIENTLY).toBe('HIT')
  await keepBusy(`${first.url}/users/8`)
  expect(await first.terminate()).toBe(0)

  const { request } = await startApplication('listed', redis.address)
  expect(await request()).toMatchObject({ body: SHOWN, cache: 'HIT' })
  await redis.stop()
  for (const path of ['/products', '/users/7']) expect((await request(path)).body).toEqual(SHOWN)
})

it("an entity missing from the classes option is reported, isn't cached, and hides @Exclude() fields", async () => {
  const { request, output } = await startApplication('unlisted')
  expect((await request()).body).toEqual(SHOWN)
  expect((await request()).body).toEqual(SHOWN)
  // `value.value` is a path inside Keyv's entry, so this error comes from caching the response, not the service's
  // result.
  await expect.poll(output, PATIENTLY).toMatch(/value\.value is an instance of User.*`classes: \{ User \}`/)
  expect(await request()).toEqual({ body: SHOWN, cache: 'MISS', left: '97' })
})

it("codec: 'json' exposes an @Exclude() field and drops an @Expose() getter, as documented", async () => {
  const { request } = await startApplication('json')
  expect((await request('/users/7')).body).toEqual({ id: '7', name: 'Ada', password: 'secret' })
})

it('the NestJS recipe also hides @Exclude() fields on a hit with Keyv 5', async () => {
  const withKeyv5 = application.replace(/\.(c?js)$/, '-keyv-5.$1')
  writeFileSync(withKeyv5, readFileSync(application, 'utf8').replace(/(["'])keyv\1/, "'keyv-5'"))
  const [node] = await startNodes(1)
  const { url, stop } = startServer(process.execPath, [withKeyv5, 'listed', node.address], {})
  onTestFinished(stop)
  async function request() {
    const response = await fetch(`${await url}/products`)
    return { body: await response.json(), cache: response.headers.get('x-cache') }
  }
  await expect.poll(request, { ...PATIENTLY, interval: 400 }).toEqual({ body: SHOWN, cache: 'HIT' })
})
