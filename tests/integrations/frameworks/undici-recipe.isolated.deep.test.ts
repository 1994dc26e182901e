/** The undici recipe of docs/adapters.md, on the documented minimum versions and on the current one. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { TTLCache } from '@mtaio/core'
import { HttpCacheStore } from '@mtaio/core/http'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { blockWith, exampleWith } from '../../repository/docs/printed.js'
import { spanWith } from '../../repository/docs/run-recipe.js'
import { listen } from '../adapters/listen.js'
import { KINDS } from '../adapters/shared-cache.js'
import { type Deployment, deploy, expectByteLimit, require } from './deployment.js'

const CACHEABLE = { 'cache-control': 'max-age=3600' }
const read = async (url: string, init?: RequestInit) => (await globalThis.fetch(url, init)).text()

async function install(app: Deployment, origin: string, name: string, agent = 'Agent'): Promise<void> {
  const undici = require(name)
  const previous = undici.getGlobalDispatcher()
  onTestFinished(() => undici.setGlobalDispatcher(previous))
  const code = blockWith('adapters.md', 'new HttpCacheStore').replace('https://api.example.com', `${origin}/`)
  await app.run(code.replace(/\bAgent\b/g, agent), {}, { undici })
}

/** Points the environment at a proxy that responds in place of every origin, and numbers its responses. */
async function startProxy(): Promise<void> {
  let requests = 0
  const proxy = createServer((_, response) => response.writeHead(200, CACHEABLE).end(`proxied ${++requests}`))
  proxy.on('connect', (_, socket) => {
    socket.write('HTTP/1.1 200 OK\r\n\r\n')
    proxy.emit('connection', socket)
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  vi.stubEnv('http_proxy', `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`)
  vi.stubEnv('no_proxy', '')
  onTestFinished(() => {
    vi.unstubAllEnvs()
    proxy.close().closeAllConnections()
  })
}

describe.each(['undici-7', 'undici-8.12', 'undici'])('%s', (name) => {
  it('sends cached and uncached origins through the proxy with the advised agent', async () => {
    const serve = () => listen((_, response) => response.end('direct'))
    const [listed, other] = [await serve(), await serve()]
    await startProxy()
    const agent = spanWith('adapters.md', 'ProxyAgent')
    await install(await deploy('TTLCache'), listed, name, agent)
    expect([await read(listed), await read(listed)]).toEqual(['proxied 1', 'proxied 1'])
    expect([await read(other), await read(other)]).toEqual(['proxied 2', 'proxied 3'])
  })

  describe.each(KINDS)('on %s', (kind) => {
    it('caches fetch responses until a PUT, and uses the origin server if Redis is down', async () => {
      let requests = 0
      const origin = await listen((_, response) => response.writeHead(200, CACHEABLE).end(String(++requests)))
      const app = await deploy(kind)
      await install(app, origin, name)
      expect([await read(origin), await read(origin)]).toEqual(['1', '1'])
      await read(origin, { method: 'PUT' })
      expect([await read(origin), await read(origin)]).toEqual(['3', '3'])
      await app.redis?.stop()
      expect(await read(origin)).toBe(app.redis ? '4' : '3')
    })

    it.each(['authorization', 'cookie', 'x-api-key'])('keeps users separate by %s, without Vary', async (header) => {
      const origin = await listen(({ headers }, response) =>
        response.writeHead(200, CACHEABLE).end(headers[header] ?? 'anonymous'),
      )
      await install(await deploy(kind), origin, name)
      for (let time = 0; time < 2; time++) {
        for (const user of ['ada', 'grace']) expect(await read(origin, { headers: { [header]: user } })).toBe(user)
        expect(await read(origin)).toBe('anonymous')
      }
    })

    it('completes a conditional request that gets a 304', async () => {
      const origin = await listen((_, response) => response.writeHead(304, { ...CACHEABLE, etag: '"1"' }).end())
      await install(await deploy(kind), origin, name)
      const { statusCode, body } = await require(name).request(origin, { headers: { 'if-none-match': '"1"' } })
      expect([statusCode, await body.text()]).toEqual([304, ''])
    })
  })
})

it('the undici recipe keeps at most 100 MiB of responses in memory', async () => {
  let body = ''
  const origin = await listen((_, response) => response.writeHead(200, body ? CACHEABLE : {}).end(body))
  await install(await deploy('TTLCache'), origin, 'undici')
  const serve = (path: string, text = '') => {
    body = text
    return read(`${origin}/${path}`)
  }
  await expectByteLimit(serve, serve)
})

it("HttpCacheStore's example caches only the listed origin", async () => {
  let requests = 0
  const serve = () => listen((_, response) => response.writeHead(200, CACHEABLE).end(String(++requests)))
  const [listed, other] = [await serve(), await serve()]
  const code = exampleWith('core/src/integrations/adapters/http/undici.ts', 'new Agent').replace(
    'https://api.example.com',
    listed,
  )
  const client = await (await deploy('TTLCache')).run(`${code}return client`, { cache: new TTLCache(), HttpCacheStore })
  const bodies: string[] = []
  for (const origin of [listed, listed, other, other]) {
    bodies.push(await (await client.request({ origin, path: '/', method: 'GET' })).body.text())
  }
  expect(bodies).toEqual(['1', '1', '2', '3'])
})
