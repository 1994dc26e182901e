/** Checks that `examples/orm` gives the same responses with the same number of queries on every cache backend. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, it, onTestFinished } from 'vitest'
import { plain, RespClient } from '#kit/clients/resp-client.js'
import { requireRedis, startRedisServer, temporaryFolder } from '#kit/servers/redis-server.js'
import { startServer } from '../../integrations/frameworks/server.js'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const MAIN = 'examples/orm/dist/main.js'

function start(CACHE_URL: string | undefined, [command, ...args]: string[]) {
  const { url, stop } = startServer(command, args, {
    cwd: root,
    env: { ...process.env, PORT: '0', CACHE_URL },
  })
  onTestFinished(stop)
  return url
}

const product = (id: number, name: string, price: string, seller: object) => ({ id, name, price, seller })
const [ada, lovelace, grace] = [
  { id: 1, name: 'Ada' },
  { id: 1, name: 'Lovelace' },
  { id: 2, name: 'Grace' },
]
const teapot = (price: string, seller = ada) => product(1, 'Teapot', price, seller)
const cup = (seller: object) => product(2, 'Cup', '4.10', seller)
const teapotPage = (price: string) => ({
  title: 'Teapot by Lovelace',
  price: '21.00',
  moreFromSeller: [{ name: 'Cup', price }],
})
const compiler = product(3, 'Compiler', '99.00', grace)
const manual = product(4, 'Manual', '0.10', grace)

/** A request, its body, the JSON or the status of its response, and the queries that it takes. */
const VISIT: [request: string, body: object | undefined, response: unknown, queries: number][] = [
  ['GET /products/1', undefined, teapot('19.90'), 1],
  ['GET /products/1', undefined, teapot('19.90'), 0],
  // A cached entity has its methods, its Decimals and the field that responses hide.
  ['GET /products/1/total?quantity=3', undefined, { total: '59.70' }, 0],
  ['GET /products/1/total?quantity=10', undefined, { total: '184.70' }, 0],
  ['GET /products/3', undefined, compiler, 1],
  ['GET /products', undefined, [teapot('19.90'), cup(ada), compiler], 1],
  ['GET /products', undefined, [teapot('19.90'), cup(ada), compiler], 0],
  // A write invalidates the pages that show its row, and no others.
  ['PATCH /products/1', { price: '21' }, 204, 1],
  ['GET /products/1', undefined, teapot('21.00'), 1],
  ['GET /products', undefined, [teapot('21.00'), cup(ada), compiler], 1],
  ['PATCH /sellers/1', { name: 'Lovelace' }, 204, 1],
  ['GET /products/1', undefined, teapot('21.00', lovelace), 1],
  ['GET /products/3', undefined, compiler, 0],
  // A not-found result is cached until the row is created.
  ['GET /products/4', undefined, 404, 1],
  ['GET /products/4', undefined, 404, 0],
  ['POST /sellers/2/products', { name: 'Manual', price: '0.10', cost: '0.01' }, { id: 4 }, 4],
  ['GET /products/4', undefined, manual, 1],
  ['GET /products/4/total?quantity=3', undefined, { total: '0.30' }, 0],
  ['DELETE /products/3', undefined, 204, 1],
  ['GET /products/3', undefined, 404, 1],
  ['GET /products', undefined, [teapot('21.00', lovelace), cup(lovelace), manual], 1],
  // A composed page has the tags of its parts, which are cached here.
  ['GET /products/1', undefined, teapot('21.00', lovelace), 0],
  ['GET /products/1/page', undefined, teapotPage('4.10'), 0],
  // A transaction is applied whole or not at all.
  ['PATCH /prices', { 2: '4.20' }, 204, 4],
  ['GET /products/1/page', undefined, teapotPage('4.20'), 1],
  ['PATCH /prices', { 2: '9.99', 4: '0' }, { error: 'product 4 would be sold below its cost' }, 6],
  ['GET /products/1/page', undefined, teapotPage('4.20'), 1],
  ['GET /products/1/page', undefined, teapotPage('4.20'), 0],
  // The import does not invalidate.
  ['POST /import', { 1: '17.50' }, 204, 1],
  ['GET /products/1', undefined, teapot('21.00', lovelace), 0],
  ['PATCH /sellers/1', { name: 'Ada' }, 204, 1],
  ['GET /products/1', undefined, teapot('17.50'), 1],
  ['PATCH /products/1', { price: 'free' }, { error: 'price must be an amount such as "19.90"' }, 0],
  ['PATCH /products/9', { price: '1' }, 404, 1],
]

async function visit(url: string) {
  const queries = async () => ((await (await fetch(`${url}/stats`)).json()) as { queries: number }).queries
  const seen: typeof VISIT = []
  for (const [request, body] of VISIT) {
    const [method, path] = request.split(' ')
    const before = await queries()
    const headers = { 'content-type': 'application/json' }
    const response = await fetch(url + path, { method, headers, body: body ? JSON.stringify(body) : null })
    const isJson = response.headers.get('content-type')?.includes('json')
    seen.push([request, body, isJson ? await response.json() : response.status, (await queries()) - before])
  }
  return seen
}

// The first case starts the shop as its README says, which compiles it for the others.
describe('the ORM example returns the expected responses with the expected query counts', () => {
  it('in memory', async () => {
    expect(await visit(await start(undefined, ['npm', 'run', 'example', '--', 'orm']))).toEqual(VISIT)
  })

  it.runIf(requireRedis())('on Redis, without caching password hashes', async () => {
    const { port } = await startRedisServer()
    expect(await visit(await start(`redis://127.0.0.1:${port}`, [process.execPath, MAIN]))).toEqual(VISIT)

    const client = await RespClient.open(port)
    const keys = (await client.send('KEYS', '*products*')) as Uint8Array[]
    const stored = JSON.stringify(plain(await client.send('MGET', ...keys)))
    await client.close()
    expect(stored).toContain('Teapot')
    expect(stored).not.toContain('hash-of')
  })

  it('in SQLite', async () => {
    const file = join(temporaryFolder(), 'shop.db')
    expect(await visit(await start(`file:${file}`, [process.execPath, MAIN]))).toEqual(VISIT)
    expect(existsSync(file)).toBe(true)
  })
})
