/** One server revalidates while another one renders, without Next.js. tests/integrations/frameworks has the same race in real servers. */
import { setImmediate } from 'node:timers/promises'
import { type Cache, type ConsistencyOptions, TTLCache } from '@mtaio/core'
import { INTERNALS, internalsOf } from '@mtaio/core/engine'
import { createUseCacheHandler } from '@mtaio/core/next'
import * as fc from 'fast-check'
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { asShared } from '#kit/clients/as-shared.js'
import { DATA, many, PAGE, page, serverOver, stateOf } from './next-server.js'

const PATH = '_N_T_/layout'
const REVALIDATIONS: [name: string, tag: string, durations?: { expire: number }][] = [
  ["revalidateTag(tag, 'max')", 'data', { expire: 31_536_000 }],
  ['updateTag', 'data'],
  ['revalidatePath', PATH],
]

let time = 0
beforeEach(() => {
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => time)
  time = Math.ceil(Date.now() - performance.timeOrigin)
  onTestFinished(() => clock.mockRestore())
})

/** Makes the cache behave like a shared one. Each call takes a little time, and waits for `gate` before it runs. */
function distant(cache: Cache, gate: () => unknown): Cache {
  const methodOf = (name: PropertyKey) => {
    if (name === INTERNALS) return internalsOf(asShared(cache))
    if (name === 'with') return (options: ConsistencyOptions) => distant(cache.with(options), gate)
    if (name === 'namespace') return (inner: string) => distant(cache.namespace(inner), gate)
    return async (...args: unknown[]) => {
      time += 1 / 64
      await gate()
      time += 1 / 64
      return (cache as any)[name](...args)
    }
  }
  return new Proxy({} as Cache, { get: (_, name) => methodOf(name) })
}

async function turnsOfTheLoop(count: number): Promise<void> {
  for (let turn = 0; turn < count; turn++) await setImmediate()
}

type Read = () => Promise<string>

/** Caches as Next.js does when it renders a cacheable page: stale entries are regenerated immediately. */
function rendererOver(cache: Cache) {
  const request = serverOver(cache)
  const results = createUseCacheHandler(cache)
  return {
    async fetch(key: string, make: Read) {
      const handler = request()
      const found = await handler.get(key, { kind: 'FETCH', tags: ['data'], softTags: [PATH] })
      if (stateOf(found) === 'hit') return found!.value.data
      const data = await make()
      await handler.set(key, { ...DATA, data }, { tags: ['data'] })
      return data
    },
    async useCache(key: string, make: Read) {
      const found = await results.get(key, [PATH])
      if (found && found.revalidate > 0) return new Response(found.value).text()
      const times = { timestamp: performance.timeOrigin + time, stale: 30, revalidate: 900, expire: 3600 }
      const text = await make()
      await results.set(key, Promise.resolve({ value: new Response(text).body!, tags: ['data'], ...times }))
      return text
    },
    async page(key: string, make: Read) {
      const handler = request()
      const found = await handler.get(key, PAGE)
      if (stateOf(found) === 'hit') return found!.value.html
      const html = await make()
      await handler.set(key, page(html, 'data', PATH), PAGE)
      return html
    },
  }
}

it.each(REVALIDATIONS)('%s leaves no stale page when renders run between its steps', async (_name, tag, durations) => {
  const cache = new TTLCache()
  const renderer = rendererOver(distant(cache, () => {}))
  let source = 'old'
  // Each result is built from the previous one, so stale data that one step lets through propagates to the next.
  const result = (depth: number): Promise<string> =>
    depth < 0 ? renderer.fetch('data', async () => source) : renderer.useCache(`${depth}`, () => result(depth - 1))
  const seen: string[] = []
  const render = async () => {
    const depth = seen.length
    // Rebuilding a missing result from all of its predecessors would take longer with every step.
    const previous = (await createUseCacheHandler(distant(cache, () => {})).get(`${depth - 1}`, [PATH]))?.revalidate
    const make = () => renderer.useCache(`${depth}`, () => result(previous === 900 ? depth - 1 : -1))
    seen.push(await renderer.page(`/${depth}`, make))
  }
  await render()
  source = 'new'
  let renders = Promise.resolve()
  await serverOver(distant(cache, () => (renders = renders.then(render))))().revalidateTag(tag, durations)
  expect(seen.slice(1)).toContain('old')
  const pages = await Promise.all(seen.map((_, depth) => renderer.page(`/${depth}`, async () => source)))
  expect(new Set(pages)).toEqual(new Set(['new']))
})

it('no page keeps stale data when a revalidation and renders interleave with random delays', async () => {
  const revalidation = fc.constantFrom(...REVALIDATIONS)
  const law = fc.property(fc.gen(), revalidation, async (draw, [, tag, durations]) => {
    const below = (bound: number) => draw(() => fc.noBias(fc.nat(bound - 1)))
    const cache = new TTLCache()
    const [slow, fast] = [40, 3].map((turns) => distant(cache, () => turnsOfTheLoop(below(turns))))
    const renderer = rendererOver(fast!)
    let source = 'old'
    const data = () => renderer.fetch('data', async () => source)
    const render = (key: string) =>
      renderer.page(key, below(2) ? data : () => renderer.useCache(`result ${below(4)}`, data))
    await render('/first')
    source = 'new'
    let isOver = false
    const keys = ['/first']
    const visit = async (visitor: string) => {
      for (let count = 0; !isOver && count < 20; count++) {
        keys.push(`${visitor}/${count}`)
        await render(keys.at(-1)!)
      }
    }
    const revalidate = () => serverOver(slow!)().revalidateTag(tag, durations)
    await Promise.all([revalidate().finally(() => (isOver = true)), ...many(3, '/').map(visit)])
    expect(new Set(await Promise.all(keys.map(render)))).toEqual(new Set(['new']))
  })
  await fc.assert(law, { numRuns: 80, endOnFailure: true })
})

it('a revalidation finishes even if each cache operation is slower than the last', async () => {
  let steps = 0
  const cache = distant(new TTLCache(), () => (time += 10 * steps++))
  await serverOver(cache)().set('/a', page('old', 'a'), PAGE)
  await serverOver(cache)().revalidateTag('a', { expire: 31_536_000 })
  expect(stateOf(await serverOver(cache)().get('/a', PAGE))).toBe('stale')
})

it("a server's handlers coalesce revalidations only if they're identical and start in the same tick", async () => {
  const step = vi.fn()
  const cache = distant(new TTLCache(), step)
  const [request, results] = [serverOver(cache), createUseCacheHandler(cache)]
  const stepsOf = async (...starts: (() => Promise<void>)[]) => {
    step.mockClear()
    await Promise.all(starts.map((start) => start()))
    return step.mock.calls.length
  }
  const revalidate = () => request().revalidateTag('a')
  await revalidate()
  const alone = await stepsOf(revalidate)
  expect(await stepsOf(() => results.updateTags(['a']), revalidate)).toBe(alone)
  expect(await stepsOf(revalidate, () => request().revalidateTag('b'))).toBeGreaterThan(alone)
  expect(await stepsOf(revalidate, () => Promise.resolve().then(revalidate))).toBeGreaterThan(alone)

  await request().set('/a', page('old', 'a'), PAGE)
  await Promise.all([results.updateTags(['a'], { expire: 3600 }), request().revalidateTag('a')])
  expect(stateOf(await request().get('/a', PAGE))).toBe('miss')
})
