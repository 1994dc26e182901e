/** Tests the documented recipes for code changes during development and for graceful shutdown. */
import { EventEmitter, once } from 'node:events'
import { Agent, createServer, get, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import type { Cache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { memoize } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { KINDS, sharedCaches } from '../../../integrations/adapters/shared-cache.js'
import { blockWith, evaluate } from '../printed.js'
import { spanWith } from '../run-recipe.js'

const DRAIN_MS = 6000
/** Docker kills a process ten seconds after SIGTERM, and `close()` can take over two. */
const BEFORE_KILL_MS = 7500

const caches = sharedCaches()

it.runIf(KINDS.includes('Redis')).each([
  ['development', 'edited'],
  ['production', 'first'],
])(
  'with the documented %s setup, a memoized function returns the %s result after a code edit',
  async (NODE_ENV, expected) => {
    const recipe = `return createCache(process.env.CACHE_URL, ${spanWith('frameworks.md', 'enabled:')})`
    const process = { env: { NODE_ENV, CACHE_URL: caches.redis().address } }
    const run = async (source: () => Promise<string>) => {
      const cache = await evaluate<Cache>(recipe, { createCache, process })
      await cache.start()
      return memoize(cache, source, { namespace: NODE_ENV })().finally(() => cache.close())
    }
    await run(async () => 'first')
    expect(await run(async () => 'edited')).toBe(expected)
  },
)

describe.each(KINDS)('graceful shutdown with %s', (kind) => {
  /** Starts a server that has one keep-alive client. The recipe's timers run on `clock`. */
  async function start({ hasAbandonedHandler = false } = {}) {
    const [cache] = await caches.open(kind)
    // Servers behind a load balancer keep idle connections open for a long time.
    const server = createServer({ keepAliveTimeout: 600_000 }).listen(0, '127.0.0.1')
    onTestFinished(() => server.close().closeAllConnections())
    await once(server, 'listening')
    const { port } = server.address() as AddressInfo
    const agent = new Agent({ keepAlive: true, maxSockets: 1 })
    const process = new EventEmitter()
    const clock = new ManualClock()
    const setTimeout = (callback: () => void, delay: number) => {
      clock.setTimer(callback, delay)
      return { unref() {} }
    }
    // Only a running handler delays `beforeExit` here. shutdown.deep.test.ts covers a real process and pool.
    const pool = { end: vi.fn(async () => hasAbandonedHandler || process.emit('beforeExit')) }
    await evaluate(blockWith('production.md', 'SIGTERM'), { process, server, cache, pool, setTimeout })
    const request = async (): Promise<string> => {
      const [response] = await once(get({ host: '127.0.0.1', port, agent }), 'response')
      return text(response as IncomingMessage)
    }
    const body = request()
    const response: ServerResponse = (await once(server, 'request'))[1]
    return {
      cache,
      server,
      pool,
      request,
      inFlight: { body, response },
      terminate: () => process.emit('SIGTERM'),
      clock,
      expectClosed: () => vi.waitFor(() => expect(cache.get('key')).rejects.toThrow('closed'), 15_000),
    }
  }

  it('lets an in-flight request use the cache', async () => {
    const { cache, inFlight, terminate, expectClosed } = await start()
    terminate()
    await cache.set('key', 'value')
    inFlight.response.end(await cache.get('key'))
    expect(await inFlight.body).toBe('value')
    await expectClosed()
  })

  it('lets a handler whose client has left invalidate until the final timer, as documented', async () => {
    const { cache, pool, inFlight, terminate, clock } = await start({ hasAbandonedHandler: true })
    await cache.set('key', 'value')
    inFlight.response.destroy()
    await expect(inFlight.body).rejects.toThrow()
    terminate()
    await vi.waitFor(() => expect(pool.end).toHaveResolved(), 15_000)
    clock.advance(DRAIN_MS)
    expect(await cache.delete('key')).toBe(true)
    clock.advance(BEFORE_KILL_MS - DRAIN_MS)
    await expect(cache.delete('key')).rejects.toMatchObject({ code: 'CLOSED' })
  })

  it('closes the cache before the kill deadline although a stream delays the server', async () => {
    const { cache, pool, inFlight, terminate, clock } = await start({ hasAbandonedHandler: true })
    inFlight.response.write('data: first\n\n')
    terminate()
    clock.advance(DRAIN_MS)
    await expect(inFlight.body).rejects.toThrow()
    await vi.waitFor(() => expect(pool.end).toHaveResolved(), 15_000)
    await cache.delete('key')
    clock.advance(BEFORE_KILL_MS - DRAIN_MS)
    await expect(cache.delete('key')).rejects.toMatchObject({ code: 'CLOSED' })
  })

  it('closes a keep-alive connection that becomes idle after the signal', async () => {
    const { inFlight, terminate, expectClosed } = await start()
    inFlight.response.write('first')
    terminate()
    inFlight.response.end(' and last')
    expect(await inFlight.body).toBe('first and last')
    await expectClosed()
  })

  it('closes a keep-alive connection whose client keeps sending requests', async () => {
    const { server, request, inFlight, terminate, expectClosed } = await start()
    server.on('request', (_request, response) => response.end())
    const queued = Promise.allSettled(Array.from({ length: 10 }, request))
    inFlight.response.write('first')
    terminate()
    inFlight.response.end()
    expect((await queued).filter(({ status }) => status === 'fulfilled').length).toBeLessThanOrEqual(1)
    await expectClosed()
  })

  it('aborts an endless response at the deadline', async () => {
    const { inFlight, terminate, clock, expectClosed } = await start()
    inFlight.response.write('data: first\n\n')
    const outcome = inFlight.body.catch(({ code }) => code)
    terminate()
    clock.advance(DRAIN_MS)
    await expectClosed()
    expect(await outcome).toBe('ECONNRESET')
  })
})
