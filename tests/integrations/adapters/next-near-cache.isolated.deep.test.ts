/**
 * A near cache polls its SQLite file, so it briefly keeps data that another server has revalidated. Whatever makes
 * Next.js regenerate an entry, the render must not see that data, or the result would stay cached.
 */
import { createCacheHandler, createUseCacheHandler } from '@mtaio/core/next'
import { ManualClock } from '@mtaio/core/testing'
import { describe, expect, it } from 'vitest'
import { openFile, tempPath } from '#kit/clients/cache-files.js'
import { build, DATA, PAGE, page, serverOver, stateOf } from './next-server.js'

const HOUR = 3600
const result = (revalidate: number, ...tags: string[]) =>
  Promise.resolve({
    value: new Response('rsc').body!,
    tags,
    timestamp: Date.now(),
    stale: 30,
    revalidate,
    expire: HOUR,
  })

/** Returns a server whose near cache holds entries of every kind. Its clock stands still, so it doesn't poll. */
async function warmServer() {
  const path = tempPath()
  const cache = openFile(path, { nearCache: true, clock: new ManualClock() })
  const request = serverOver(cache, await build(), createCacheHandler, { onError: () => {} })
  const results = createUseCacheHandler(cache)
  await request().set('fetch', DATA, { tags: ['posts'] })
  await request().set('/fresh', page('<p>'), { cacheControl: { revalidate: HOUR } })
  await request().set('/static', page('<p>'), { cacheControl: { revalidate: false } })
  await request().set('/old', page('<p>'), { cacheControl: { revalidate: 0 } })
  await request().set('/unreadable', { ...page('<p>'), rscData: {} })
  await results.set('posts', result(HOUR, 'posts'))
  await results.set('fresh', result(HOUR))
  await results.set('old', result(-1))
  await cache.start()
  const readData = {
    fetch: async () => stateOf(await request().get('fetch', { kind: 'FETCH' })),
    "'use cache'": async () => ((await results.get('posts')) ? 'hit' : 'miss'),
  }
  for (const read of Object.values(readData)) expect(await read()).toBe('hit')
  return { request, results, readData, other: serverOver(openFile(path)) }
}

type Step = [name: string, run: (server: Awaited<ReturnType<typeof warmServer>>) => Promise<unknown>]

const RENDERS: Step[] = [
  ['a missing page', ({ request }) => request().get('/missing', PAGE)],
  ['a page past its revalidate period', ({ request }) => request().get('/old', PAGE)],
  ['a prerendered page with an unknown period', ({ request }) => request().get('/built', PAGE)],
  ['an unreadable page', ({ request }) => request().get('/unreadable', PAGE)],
  [
    'a page for res.revalidate()',
    ({ request }) => request({ _requestHeaders: { 'x-prerender-revalidate': 'secret' } }).get('/fresh', PAGE),
  ],
  ["a missing 'use cache' result", ({ results }) => results.get('missing')],
  ["a 'use cache' result past its revalidate period", ({ results }) => results.get('old')],
]

const HITS: Step[] = [
  ['a page within its revalidate period', ({ request }) => request().get('/fresh', PAGE)],
  ['a page without a revalidate period', ({ request }) => request().get('/static', PAGE)],
  ["a fresh 'use cache' result", ({ results }) => results.get('fresh')],
]

describe.each(['fetch', "'use cache'"] as const)('%s data that another server has just revalidated', (kind) => {
  it.each(RENDERS)("isn't used to regenerate %s", async (_name, startRender) => {
    const server = await warmServer()
    await server.other().revalidateTag('posts')
    await startRender(server)
    expect(await server.readData[kind]()).toBe('miss')
  })
})

it.each(HITS)("a hit on %s doesn't poll the file", async (_name, hit) => {
  const server = await warmServer()
  await server.other().revalidateTag('posts')
  expect(await hit(server)).toBeTruthy()
  expect(await server.readData.fetch()).toBe('hit')
})
