/** Compares memoized calls to the `openai`, `ai`, and `axios` packages with the same calls without a cache. */
import { createRequire } from 'node:module'
import { memoize } from '@mtaio/decorators'
import { beforeEach, describe, expect, it } from 'vitest'
import { warningsOf } from '../../promises/freshness/scopes/fixture.js'
import { BACKENDS, missJoinAndHit, openBackend } from './library-backends.js'
import { API_KEY, type Message, MockApi } from './mock-api.js'

const require = createRequire(import.meta.url)
const { embedMany, generateText, jsonSchema, stepCountIs, streamText } = require('ai')
const axios = require('axios')

let api: MockApi
let warnings: string[]
beforeEach(async () => {
  api = await MockApi.start()
  warnings = warningsOf(/./)
})

const question = (content: string): Message[] => [{ role: 'user', content }]
const request = (prompt: string) => ({ model: 'small', messages: question(prompt) })
const completions = () => api.openai().chat.completions
const model = () => api.provider().chat('small')

const lookUp = ({ topic }: { topic: string }): string => `facts about ${topic}`
const parameters = { type: 'object', properties: { topic: { type: 'string' } } }
const tools = [{ type: 'function', function: { name: 'lookUp', parameters, function: lookUp, parse: JSON.parse } }]

/** Makes two requests, and appends the replies and the tool's result to `messages`. */
async function toolLoop(messages: Message[]): Promise<string | null> {
  while (true) {
    const reply: Message = (await completions().create({ model: 'small', messages, tools })).choices[0].message
    messages.push(reply)
    if (reply.tool_calls === undefined) return reply.content
    for (const call of reply.tool_calls) {
      messages.push({ role: 'tool', tool_call_id: call.id, content: lookUp(JSON.parse(call.function.arguments)) })
    }
  }
}

async function collect(stream: AsyncIterable<unknown>): Promise<unknown[]> {
  const chunks: unknown[] = []
  for await (const chunk of stream) chunks.push(chunk)
  return chunks
}

function getWithAxios(city: string) {
  const headers = { authorization: `Bearer ${API_KEY}` }
  return axios.get(`${api.url}/weather`, { adapter: 'fetch', params: { city }, headers })
}

/** Calls that return plain data, which every backend can store. */
const PLAIN_CALLS: Record<string, (prompt: string) => Promise<unknown>> = {
  'an OpenAI completion': (prompt) => completions().create(request(prompt)),
  'OpenAI embeddings': (prompt) => api.openai().embeddings.create({ model: 'small', input: [prompt] }),
  "an OpenAI stream's chunks": async (prompt) =>
    collect(await completions().create({ ...request(prompt), stream: true })),
  "an OpenAI runner's reply": (prompt) =>
    completions()
      .runTools({ ...request(prompt), tools })
      .finalContent(),
  "generateText's text": async (prompt) => (await generateText({ model: model(), prompt })).text,
  "generateText's text after a tool call": async (prompt) => {
    const tool = { inputSchema: jsonSchema(parameters), execute: lookUp }
    return (await generateText({ model: model(), prompt, tools: { lookUp: tool }, stopWhen: stepCountIs(2) })).text
  },
  "streamText's text": (prompt) => streamText({ model: model(), prompt }).text,
  "embedMany's embeddings": async (prompt) =>
    (await embedMany({ model: api.provider().embedding('small'), values: [prompt] })).embeddings,
  "an axios response's data": async (city) => (await getWithAxios(city)).data,
}

/** Calls that return a library's own object, which only a `TTLCache` can store, and how callers read it. */
const INSTANCE_CALLS: Record<string, { call(prompt: string): unknown; read(result: any): unknown }> = {
  'a generateText result': {
    call: (prompt) => generateText({ model: model(), prompt }),
    read: (result) => result.text,
  },
  'a streamText result': {
    call: (prompt) => streamText({ model: model(), prompt }),
    read: (result) => collect(result.textStream),
  },
  'an axios response': { call: getWithAxios, read: (response) => response.data },
}

describe.each(['a TTLCache', ...BACKENDS])('memoize on %s', (backend) => {
  const holdsReferences = backend === 'a TTLCache'

  it.each(Object.entries(PLAIN_CALLS))('gives four callers %s for the requests of one call', async (_, call) => {
    const { cache, errors } = await openBackend(backend)
    const cached = memoize(cache, call, { namespace: 'call' })
    for (const prompt of ['cats', 'horses']) {
      const expected = await call(prompt)
      const expectedRequests = api.requests.splice(0)
      expect(await missJoinAndHit(() => cached(prompt))).toStrictEqual(Array(4).fill(expected))
      expect(api.requests.splice(0)).toEqual(expectedRequests)
    }
    expect([...errors, ...warnings]).toEqual([])
  })

  const outcome = holdsReferences ? 'caches it' : "reports that it can't be stored"
  it.each(Object.entries(INSTANCE_CALLS))(`gives four callers %s, and ${outcome}`, async (_, { call, read }) => {
    const { cache, errors } = await openBackend(backend)
    const cached = memoize(cache, async (prompt: string) => call(prompt), { namespace: 'call' })
    const expected = await read(await call('cats'))
    const requestsPerCall = api.requests.splice(0).length
    expect(await missJoinAndHit(async () => read(await cached('cats')))).toEqual(Array(4).fill(expected))
    expect(api.requests).toHaveLength(requestsPerCall * (holdsReferences ? 1 : 4))
    expect(await cache.has(cached.keyOf('cats'))).toBe(holdsReferences)
    if (holdsReferences) return
    // `PLAIN_CALLS` follows this advice.
    expect(errors[0]).toContain('only the fields that you need')
    expect(errors.join()).not.toContain("codec: 'json'")
    expect(errors.join()).not.toContain(API_KEY)
  })

  it('gives each caller its own OpenAI stream', async () => {
    const { cache } = await openBackend(backend)
    const open = async (prompt: string) => completions().create({ ...request(prompt), stream: true })
    const cached = memoize(cache, open, { namespace: 'open' })
    const expected = await collect(await open('cats'))
    api.requests.length = 0
    expect(await missJoinAndHit(async () => collect(await cached('cats')))).toEqual(Array(4).fill(expected))
    expect(api.requests).toHaveLength(4)
  })

  it('gives each caller its own OpenAI runner, so that none misses its chunks', async () => {
    const { cache } = await openBackend(backend)
    const open = async (prompt: string) => completions().stream(request(prompt))
    const cached = memoize(cache, open, { namespace: 'open' })
    const expected = await collect(await open('cats'))
    api.requests.length = 0
    expect(await missJoinAndHit(async () => collect(await cached('cats')))).toEqual(Array(4).fill(expected))
    expect(api.requests).toHaveLength(4)
  })

  it('runs a tool loop once if it copies its messages', async () => {
    const { cache, errors } = await openBackend(backend)
    api.hasUniqueIds = true
    const cached = memoize(cache, async (messages: Message[]) => toolLoop([...messages]), { namespace: 'copyingLoop' })
    expect(await missJoinAndHit(() => cached(question('cats')))).toEqual(Array(4).fill('Reply to facts about cats'))
    expect(api.requests).toHaveLength(2)
    expect([...errors, ...warnings]).toEqual([])
  })

  it("repeats only the first call of a tool loop that appends to its caller's messages", async () => {
    const { cache } = await openBackend(backend)
    api.hasUniqueIds = true
    const cached = memoize(cache, toolLoop, { namespace: 'toolLoop' })
    const requestCounts: number[] = []
    for (const prompt of ['cats', 'dogs', 'horses']) {
      const messages = question(prompt)
      expect(await cached(messages)).toBe(`Reply to facts about ${prompt}`)
      expect(messages.map(({ role }) => role)).toEqual(['user', 'assistant', 'tool', 'assistant'])
      requestCounts.push(api.requests.splice(0).length)
    }
    expect(requestCounts).toEqual([4, 2, 2])
  })

  it('caches a tool loop after its first two runs append the same messages', async () => {
    const { cache } = await openBackend(backend)
    const cached = memoize(cache, toolLoop, { namespace: 'toolLoop' })
    for (const prompt of ['cats', 'dogs', 'cats', 'dogs']) {
      expect(await cached(question(prompt))).toBe(`Reply to facts about ${prompt}`)
    }
    expect(api.requests).toHaveLength(4 + 2)
  })

  it('rejects an abortSignal option with the advice to pass { signal }', async () => {
    const { cache } = await openBackend(backend)
    const generate = async (options: object) => (await generateText({ model: model(), ...options })).text
    const cached = memoize(cache, generate, { namespace: 'generate' })
    await expect(cached({ prompt: 'cats', abortSignal: new AbortController().signal })).rejects.toThrow('{ signal }')
    expect(api.requests).toEqual([])
  })

  describe.each<[string, (options: { prompt: string; signal: AbortSignal }) => Promise<string>]>([
    ['ai', async ({ prompt, signal }) => (await generateText({ model: model(), prompt, abortSignal: signal })).text],
    [
      'openai',
      async ({ prompt, signal }) =>
        (await completions().create(request(prompt), { signal })).choices[0].message.content,
    ],
  ])('with a { signal } that is forwarded to %s', (_, generate) => {
    async function startTwoCallers() {
      const { cache } = await openBackend(backend)
      const cached = memoize(cache, generate, { namespace: 'generate' })
      const ask = ({ signal } = new AbortController()) => cached({ prompt: 'cats', signal }).catch(({ name }) => name)
      const release = api.holdNext()
      const controllers = [new AbortController(), new AbortController()]
      const results = controllers.map(ask)
      await expect.poll(() => api.requests).toHaveLength(1)
      return { ask, release, controllers, results }
    }

    it('finishes the request for the second caller when the first aborts', async () => {
      const { ask, release, controllers, results } = await startTwoCallers()
      controllers[0].abort()
      expect(await results[0]).toBe('AbortError')
      release()
      expect([await results[1], await ask()]).toEqual(['Reply to cats', 'Reply to cats'])
      expect(api.requests).toHaveLength(1)
    })

    it('cancels the request when both callers abort', async () => {
      const { ask, controllers, results } = await startTwoCallers()
      for (const controller of controllers) controller.abort()
      expect(await Promise.all(results)).toEqual(['AbortError', 'AbortError'])
      await expect.poll(() => api.aborted).toBe(1)
      expect(await ask()).toBe('Reply to cats')
    })
  })
})

// A function causes each warning once per process, so these tests wrap their own functions, on one backend.
describe('memoize warns once', () => {
  it('that an OpenAI stream is not cached', async () => {
    const { cache } = await openBackend('memory')
    const streamCats = async () => completions().create({ ...request('cats'), stream: true })
    const cached = memoize(cache, streamCats, { namespace: 'streamCats' })
    expect(await missJoinAndHit(async () => collect(await cached()))).toHaveLength(4)
    expect(warnings).toEqual([expect.stringMatching(/streamCats\(\).* stream/)])
  })

  it('that a tool loop ran twice', async () => {
    const { cache } = await openBackend('memory')
    const research = async (messages: Message[]) => toolLoop(messages)
    const cached = memoize(cache, research, { namespace: 'research' })
    for (const prompt of ['cats', 'dogs']) await cached(question(prompt))
    expect(warnings).toEqual([expect.stringMatching(/research\(\).* twice/)])
  })
})

it("codec: 'json' stores axios's API key and drops generateText's text, as docs/values.md warns", async () => {
  const { cache } = await openBackend('SQLite', { codec: 'json' })
  await cache.set('axios', await getWithAxios('Oslo'))
  await cache.set('ai', await generateText({ model: model(), prompt: 'cats' }))
  expect(JSON.stringify(await cache.get('axios'))).toContain(API_KEY)
  expect(await cache.get('ai')).not.toHaveProperty('text')
})
