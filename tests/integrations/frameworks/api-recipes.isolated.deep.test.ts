/** The recipes in docs/api-calls.md, as printed. Only their addresses, clocks, and `operationTimeout` are replaced. */
import { createHash } from 'node:crypto'
import { createRequire } from 'node:module'
import { pathToFileURL } from 'node:url'
import { type Cache, TTLCache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { type CreateCacheOptions, createCache } from '@mtaio/distributed'
import { transformSync } from 'esbuild'
import { describe, expect, it } from 'vitest'
import { runScript } from '#kit/clients/run-script.js'
import { closeAfterTest, requireRedis, startRedisServer, temporaryFolder } from '#kit/servers/redis-server.js'
import { blockWith } from '../../repository/docs/printed.js'
import { type Declared, runRecipe } from '../../repository/docs/run-recipe.js'
import { BACKENDS, missJoinAndHit } from './library-backends.js'
import { API_KEY, MockApi, vectorOf } from './mock-api.js'

const PAGE = 'api-calls.md'
const OPENAI_RECIPES = blockWith(PAGE, 'const chat') + blockWith(PAGE, 'function embed')
/** With the default `operationTimeout`, a stalled machine would turn hits into misses. */
const OPERATION_TIMEOUT = '20s'

const question = (content: string) => [{ role: 'user', content }]

async function keysOf(cache: Cache): Promise<string[]> {
  const keys: string[] = []
  for await (const key of cache.keys()) keys.push(key)
  return keys
}

describe('the fetch recipe', () => {
  async function start() {
    const api = await MockApi.start()
    const clock = new ManualClock()
    const { getWeather, cache } = await runRecipe(blockWith(PAGE, 'getWeather'), {
      // Replace any origin, so that editing the page can't send a request to a real host.
      fetch(address: string, init: RequestInit) {
        const { pathname, search } = new URL(address)
        return fetch(api.url + pathname + search, init)
      },
      process: { env: { WEATHER_TOKEN: API_KEY } },
      TTLCache: new Proxy(TTLCache, { construct: (_, [options]) => new TTLCache({ ...options, clock }) }),
    })
    api.requests.length = 0
    return { api, clock, getWeather, cache }
  }

  it('makes one request per city, and keeps the token out of the keys', async () => {
    const { api, getWeather, cache } = await start()
    expect(await missJoinAndHit(() => getWeather('A&B'))).toEqual(Array(4).fill({ temperature: 3 }))
    expect(await getWeather('Oslo')).toEqual({ temperature: 4 })
    expect(api.requests).toHaveLength(1)
    expect((await keysOf(cache)).sort()).toEqual(['getWeather:A&B', 'getWeather:Oslo'])
  })

  it("doesn't cache an error response", async () => {
    const { api, getWeather } = await start()
    api.status = 503
    await expect(getWeather('Paris')).rejects.toThrow('503')
    api.status = 200
    expect(await getWeather('Paris')).toEqual({ temperature: 5 })
  })

  it('caches a 404 as null', async () => {
    const { api, getWeather } = await start()
    api.status = 404
    expect([await getWeather('Atlantis'), await getWeather('Atlantis')]).toEqual([null, null])
    expect(api.requests).toHaveLength(1)
  })

  it('replaces a hung request after the timeout', async () => {
    const { api, clock, getWeather } = await start()
    api.holdNext()
    const hung = getWeather('Paris').catch((error: unknown) => error)
    await expect.poll(() => api.requests).toHaveLength(1)
    await clock.advance(10_000)
    expect(await hung).toMatchObject({ code: 'TIMEOUT' })
    expect(await getWeather('Paris')).toEqual({ temperature: 5 })
  })
})

/** Runs both OpenAI recipes as one program. */
function runOpenAiRecipes(api: MockApi, url: string): Promise<Declared> {
  return runRecipe(OPENAI_RECIPES, {
    createHash,
    OpenAI: new Proxy(class {}, { construct: () => api.openai() }),
    createCache(_printed: string, options: CreateCacheOptions) {
      const cache = createCache(url, { ...options, operationTimeout: OPERATION_TIMEOUT })
      closeAfterTest(() => cache.close())
      return cache
    },
  })
}

describe.each(BACKENDS.filter((backend) => backend !== 'memory'))('the OpenAI recipes on %s', (backend) => {
  async function emptyCacheUrl(): Promise<string> {
    if (backend === 'Redis') return `redis://127.0.0.1:${(await startRedisServer()).port}`
    return `file:${temporaryFolder()}/.cache/llm.db`
  }

  async function start() {
    const [api, url] = await Promise.all([MockApi.start(), emptyCacheUrl()])
    const run = () => runOpenAiRecipes(api, url)
    const program = await run()
    api.requests.length = 0
    return { api, program, run }
  }

  it('exit when done, and print the same results in a second process without a request', async () => {
    const [api, url] = await Promise.all([MockApi.start(), emptyCacheUrl()])
    const openai = pathToFileURL(createRequire(import.meta.url).resolve('openai'))
    const recipes = OPENAI_RECIPES.replace(/'file:.*?', \{/, `'${url}', { operationTimeout: '${OPERATION_TIMEOUT}',`)
    const script = `
      Object.assign(process.env, { OPENAI_BASE_URL: '${api.url}', OPENAI_API_KEY: '${API_KEY}' })
      const printed = []
      const console = { log: (value) => printed.push(value) }
      ${transformSync(recipes.replace("'openai'", `'${openai}'`), { loader: 'ts' }).code}
      process.stdout.write(JSON.stringify(printed))`
    const vectors = ['cat', 'dog'].map((text) => vectorOf('text-embedding-3-small', text))
    for (const expectedRequests of [2, 0]) {
      expect(await runScript(script)).toEqual(['Reply to What is a cache?', vectors])
      expect(api.requests.splice(0)).toHaveLength(expectedRequests)
    }
  })

  it('request one reply for each combination of user, model, and messages', async () => {
    const { api, program } = await start()
    const calls = [
      ['ada', 'small', 'hi'],
      ['bob', 'small', 'hi'],
      ['ada', 'large', 'hi'],
      ['ada', 'small', 'bye'],
    ]
    for (const [user, model, prompt] of calls) {
      const replies = await missJoinAndHit(() => program.chat(user, model, question(prompt)))
      expect(replies).toEqual(Array(4).fill(`Reply to ${prompt}`))
    }
    expect(api.requests).toHaveLength(calls.length)
  })

  it("don't cache a failed request or a truncated reply", async () => {
    const { api, program } = await start()
    const ask = () => program.chat('ada', 'small', question('hi'))
    api.status = 429
    await expect(ask()).rejects.toThrow('429')
    await expect(program.embed('small', ['a'])).rejects.toThrow('429')
    api.status = 200
    api.finishReason = 'length'
    await expect(ask()).rejects.toThrow('length')
    api.finishReason = 'stop'
    expect(await ask()).toBe('Reply to hi')
    expect(await program.embed('small', ['a'])).toEqual([vectorOf('small', 'a')])
  })

  it('embed each text once per model, in order, and at most 200 at a time', async () => {
    const { api, program } = await start()
    const many = Array.from({ length: 250 }, (_, index) => `text ${index}`)
    const mixed = ['new', 'text 7', 'new', 'long '.repeat(5000)]
    const batches: [string, string[]][] = [
      ['small', many],
      ['small', mixed],
      ['larger', mixed],
      ['small', []],
    ]
    for (const [model, texts] of batches) {
      const expected = texts.map((text) => vectorOf(model, text))
      expect(await missJoinAndHit(() => program.embed(model, texts))).toEqual(Array(4).fill(expected))
    }
    expect(api.requests.map(({ input }) => input.length)).toEqual([200, 50, 2, 3])
  })

  it('keep the replies when the embeddings are cleared', async () => {
    const { api, program, run } = await start()
    await program.embeddings.clear()
    await run()
    expect(api.requests).toMatchObject([{ input: ['cat', 'dog'] }])
  })
})

it.runIf(requireRedis())('the OpenAI recipes call the API after Redis stops', async () => {
  const [api, redis] = await Promise.all([MockApi.start(), startRedisServer()])
  const { chat, embed } = await runOpenAiRecipes(api, `redis://127.0.0.1:${redis.port}`)
  await redis.kill()
  const results = await Promise.all([chat('ada', 'small', question('hi')), embed('small', ['a'])])
  expect(results).toEqual(['Reply to hi', [vectorOf('small', 'a')]])
})

describe('the streaming recipe', () => {
  async function start() {
    const api = await MockApi.start()
    let deadline: AbortController
    const { streamChat } = await runRecipe(blockWith(PAGE, 'streamChat'), {
      cache: new TTLCache(),
      createHash,
      openai: api.openai(),
      AbortSignal: {
        timeout() {
          deadline = new AbortController()
          return deadline.signal
        },
      },
    })
    async function visit(onText = () => {}): Promise<string[]> {
      const received: string[] = []
      await streamChat('ada', 'small', 'hi', (text: string) => {
        received.push(text)
        onText()
      })
      return received
    }
    return { api, visit, timeOut: () => deadline.abort(new DOMException('timed out', 'TimeoutError')) }
  }

  it('streams to the first visitor, and gives the others the whole reply', async () => {
    const { api, visit } = await start()
    expect(await Promise.all([visit(), visit()])).toEqual([['Reply', ' to', ' hi'], ['Reply to hi']])
    expect(await visit()).toEqual(['Reply to hi'])
    expect(api.requests).toHaveLength(1)
  })

  it("doesn't cache a stream that its signal cut short", async () => {
    const { api, visit, timeOut } = await start()
    api.stallsStreams = true
    await expect(visit(timeOut)).rejects.toThrow()
    api.stallsStreams = false
    expect((await visit()).join('')).toBe('Reply to hi')
  })

  it('serves the other visitors after the first one leaves', async () => {
    const { visit } = await start()
    const leaving = visit(() => {
      throw new TypeError('Controller is already closed')
    })
    expect(await visit()).toEqual(['Reply to hi'])
    await leaving
  })
})
