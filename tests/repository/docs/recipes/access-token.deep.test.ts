/** The access token recipe in docs/api-calls.md, as printed, against an API whose new tokens revoke the previous one. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { setImmediate } from 'node:timers/promises'
import { TTLCache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { type RedisServer, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { blockWith, evaluate } from '../printed.js'
import { type Declared, runRecipe, spanWith } from '../run-recipe.js'

const PAGE = 'api-calls.md'
const RECIPE = blockWith(PAGE, 'renewToken')

type Api = Awaited<ReturnType<typeof startApi>>

/** Starts an API that echoes the path if the token is valid. It rejects every token for `/forbidden`. */
async function startApi(fields: object = { expires_in: 3600 }) {
  let validToken: string | undefined
  const server = createServer({ keepAliveTimeout: 0 }, ({ url, headers }, response) => {
    if (url === '/token') {
      validToken = crypto.randomUUID()
      response.end(JSON.stringify({ access_token: validToken, ...fields }))
      return
    }
    const isAllowed = validToken && headers.authorization === `Bearer ${validToken}` && url !== '/forbidden'
    response.writeHead(isAllowed ? 200 : 401).end(url)
  }).listen(0, '127.0.0.1')
  onTestFinished(() => server.close().closeAllConnections())
  await once(server, 'listening')
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  return {
    requestToken: vi.fn(async () => (await fetch(`${origin}/token`)).json()),
    // Replace any origin, so that editing the page can't send a request to a real host.
    fetch: vi.fn((url: string, init: RequestInit) => fetch(origin + new URL(url).pathname, init)),
    revoke() {
      validToken = undefined
    },
  }
}

function runInMemory(api: object, clock = new ManualClock()): Promise<Declared> {
  const withClock = new Proxy(TTLCache, { construct: (_, [options]) => new TTLCache({ ...options, clock }) })
  return runRecipe(RECIPE, { ...api, TTLCache: withClock })
}

/** Follows the sentence below the recipe. The long `operationTimeout` keeps a stalled machine from causing misses. */
function runOnRedis(api: Api, redis: RedisServer, namespace = 'tokens', more = {}): Promise<Declared> {
  const code = RECIPE.replace('new TTLCache', 'open').replace('loading: {', `$& ${spanWith(PAGE, 'singleFlight')},`)
  const open = (options: object) => openCache([redis], { ...options, ...more, namespace, operationTimeout: '20s' })
  return runRecipe(code, { ...api, open })
}

/** Spreads 50 concurrent calls over the programs, and returns their distinct statuses. */
async function statusesOf50(programs: Declared[], path?: string): Promise<number[]> {
  const calls = Array.from({ length: 50 }, async (_, index) => {
    const ownPath = path ?? `users/${index}`
    const response: Response = await programs[index % programs.length].callApi(ownPath)
    expect(await response.text()).toBe(`/${ownPath}`)
    return response.status
  })
  return [...new Set(await Promise.all(calls))]
}

describe.each(requireRedis() ? ['memory', 'Redis'] : ['memory'])('with tokens in %s', (backend) => {
  async function start() {
    const api = await startApi()
    if (backend === 'memory') return { api, programs: [await runInMemory(api)] }
    const redis = await startRedisServer()
    return { api, programs: [await runOnRedis(api, redis), await runOnRedis(api, redis)] }
  }

  it('50 callers share one token, and one renewal after a 401', async () => {
    const { api, programs } = await start()
    expect(await statusesOf50(programs)).toEqual([200])
    expect(await statusesOf50(programs)).toEqual([200])
    expect(api.requestToken).toHaveBeenCalledTimes(1)
    api.revoke()
    expect(await statusesOf50(programs)).toEqual([200])
    expect(api.requestToken).toHaveBeenCalledTimes(2)
  })

  it("a late 401 doesn't revoke the token that has replaced its own", async () => {
    const { api, programs } = await start()
    api.fetch.mockImplementationOnce(async () => {
      await programs.at(-1)!.getToken.refresh()
      return new Response(null, { status: 401 })
    })
    expect(await programs[0].callApi('users')).toMatchObject({ status: 200 })
    expect(api.requestToken).toHaveBeenCalledTimes(2)
  })

  it('a failed renewal keeps a valid token', async () => {
    const { api, programs } = await start()
    await programs[0].getToken()
    api.requestToken.mockRejectedValue(new Error('unavailable'))
    await expect(programs[0].callApi('forbidden')).rejects.toThrow('unavailable')
    expect(await statusesOf50(programs)).toEqual([200])
  })
})

describe('as time passes', () => {
  async function start(fields?: object) {
    const [api, clock] = [await startApi(fields), new ManualClock()]
    return { api, clock, program: await runInMemory(api, clock) }
  }

  it.each([
    [3599, 3239],
    ['3600', 3240],
    [31_622_400, 28_460_160],
    [63_072_000, 56_764_800],
    [undefined, 300],
    [null, 300],
  ])('a token with expires_in %j is replaced after %d seconds', async (expires_in, seconds) => {
    const { clock, program } = await start({ expires_in })
    const first = await program.getToken()
    clock.advance((seconds - 1) * 1000)
    expect(await program.getToken()).toEqual(first)
    clock.advance(2000)
    expect(await program.getToken()).not.toEqual(first)
  })

  it('a path that always responds with 401 causes one renewal every five seconds', async () => {
    const { api, clock, program } = await start()
    for (const tokenRequests of [2, 2, 3]) {
      expect(await statusesOf50([program], 'forbidden')).toEqual([401])
      expect(api.requestToken).toHaveBeenCalledTimes(tokenRequests)
      clock.advance(3000)
    }
  })

  it('a failed token request is retried after a second', async () => {
    const { api, clock, program } = await start()
    api.requestToken.mockRejectedValueOnce(new Error('unavailable'))
    await expect(program.callApi('users')).rejects.toThrow('unavailable')
    await expect(program.callApi('users')).rejects.toThrow('unavailable')
    clock.advance(1001)
    expect(await statusesOf50([program])).toEqual([200])
  })

  it('a hung renewal is replaced after the timeout', async () => {
    const { api, clock, program } = await start()
    await program.getToken()
    api.revoke()
    api.requestToken.mockReturnValueOnce(new Promise(() => {}))
    const hung = program.callApi('users').catch((error: unknown) => error)
    await vi.waitFor(() => expect(api.requestToken).toHaveBeenCalledTimes(2), 15_000)
    clock.advance(10_000)
    expect(await hung).toMatchObject({ code: 'TIMEOUT' })
    await setImmediate()
    clock.advance(1001)
    expect(await statusesOf50([program])).toEqual([200])
  })
})

describe('when a request hangs', () => {
  /** Runs the recipe with a client that has one connection, whose first request to `hungPath` gets no response. */
  async function start(hungPath: string, tokenSignal = 'undefined') {
    const clock = new ManualClock()
    const AbortSignal = {
      timeout(delay: number) {
        const controller = new AbortController()
        clock.setTimer(() => controller.abort(), delay)
        return controller.signal
      },
    }
    let hung: Promise<unknown> | undefined
    async function fetch(url: string, { signal }: RequestInit) {
      if (url.endsWith(hungPath)) hung ??= new Promise((resolve) => signal?.addEventListener('abort', resolve))
      await hung
      signal?.throwIfAborted()
      return Response.json({ access_token: 'token' })
    }
    const requestToken = () =>
      evaluate(`return (await fetch('/token', { signal: ${tokenSignal} })).json()`, { fetch, AbortSignal })
    const { callApi } = await runInMemory({ fetch, requestToken, AbortSignal }, clock)
    return async function statusAfter(delay: number) {
      const status = callApi('users').then(
        (response: Response) => response.status,
        () => 'failed',
      )
      await setImmediate()
      clock.advance(delay)
      await setImmediate()
      clock.advance(1001) // past `errorTtl`
      return Promise.race([status, setImmediate('pending')])
    }
  }

  it("the advised signal frees a token request's connection", async () => {
    const statusAfter = await start('/token', spanWith(PAGE, 'AbortSignal.timeout'))
    expect([await statusAfter(10_000), await statusAfter(0)]).toEqual(['failed', 200])
  })

  it('callApi frees its own connection', async () => {
    const statusAfter = await start('/users')
    expect([await statusAfter(10_000), await statusAfter(0)]).toEqual(['failed', 200])
  })
})

describe.runIf(requireRedis())('on one Redis server', () => {
  it("two APIs keep their own tokens, which survive a restart and the other's clear()", async () => {
    const [redis, billing, mail] = await Promise.all([startRedisServer(), startApi(), startApi()])
    const programs = [await runOnRedis(billing, redis, 'billing'), await runOnRedis(mail, redis, 'mail')]
    expect(await statusesOf50(programs)).toEqual([200])
    await programs[0].tokens.clear()
    await programs[1].tokens.close()
    expect(await statusesOf50([await runOnRedis(mail, redis, 'mail')])).toEqual([200])
    expect(mail.requestToken).toHaveBeenCalledTimes(1)
  })

  it('with the advised near cache, calls keep their token after Redis stops', async () => {
    const [redis, api] = await Promise.all([startRedisServer(), startApi()])
    const advised = await evaluate<object>(`return { ${spanWith(PAGE, 'nearCache')} }`, {})
    const { tokens, callApi } = await runOnRedis(api, redis, 'tokens', advised)
    tokens.on('error', () => {})
    await callApi('users')
    await redis.kill()
    await callApi('users')
    api.requestToken.mockClear()
    for (let call = 0; call < 5; call++) expect(await callApi('users')).toMatchObject({ status: 200 })
    expect(api.requestToken).not.toHaveBeenCalled()
  })

  it('calls still reach the API after Redis stops, with a new token each', async () => {
    const [redis, api] = await Promise.all([startRedisServer(), startApi()])
    const { tokens, callApi } = await runOnRedis(api, redis)
    tokens.on('error', () => {})
    await callApi('users')
    await redis.kill()
    expect(await callApi('users')).toMatchObject({ status: 200 })
    expect(await callApi('users')).toMatchObject({ status: 200 })
    expect(api.requestToken).toHaveBeenCalledTimes(3)
    expect(await callApi('forbidden')).toMatchObject({ status: 401 })
  })
})
