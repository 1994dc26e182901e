/** A memoized function's loader reaches its load through `CacheInternals`, whatever a subclass does to that loader. */
import { AsyncResource } from 'node:async_hooks'
import { setImmediate as turn } from 'node:timers/promises'
import { type Load, TTLCache } from '@mtaio/core'
import { memoize } from '@mtaio/decorators'
import { describe, expect, it, vi } from 'vitest'

const outside = new AsyncResource('queue')

const WRAPPERS: Record<string, (load: Load<unknown>) => Load<unknown>> = {
  'replaces the context':
    (load) =>
    ({ key, stale, signal, setTtl, setTags, noStore }) =>
      load({ key, stale, signal, setTtl, setTags, noStore }),
  'runs the loader in another async context': (load) => (context) =>
    turn().then(() => outside.runInAsyncScope(() => load(context))),
  'passes a proxy of the context': (load) => (context) =>
    load(new Proxy(context, { get: (target, name) => Reflect.get(target, name) })),
}

describe.each(Object.entries(WRAPPERS))('with a getOrSet override that %s', (_, wrap) => {
  class Wrapping extends TTLCache {
    override getOrSet(key: string, load?: any, options?: any): Promise<any> {
      return super.getOrSet(key, wrap(load), options)
    }
  }

  it("concurrent calls share one run, and leave another spelling's result alone", async () => {
    const findRow = vi.fn(async (id: unknown) => turn().then(() => typeof id))
    const find = memoize(new Wrapping(), findRow)
    await find(7)
    expect(await Promise.all([find('7'), find('7'), find('7')])).toEqual(['string', 'string', 'string'])
    expect([await find(7), findRow.mock.calls]).toEqual(['number', [[7], ['7']]])
  })

  it('concurrent calls each get their own stream', async () => {
    const download = memoize(new Wrapping(), async (name: string) => turn().then(() => new Response(name)), {
      unless: () => true,
    })
    const responses = await Promise.all([download('x'), download('x')])
    expect(await Promise.all(responses.map((response) => response.text()))).toEqual(['x', 'x'])
  })
})

it('concurrent calls each get their own stream, even if a task queue hides both the context and the load', async () => {
  class Queued extends TTLCache {
    override getOrSet(key: string, load?: any, options?: any): Promise<any> {
      const queued: Load<unknown> = ({ stale, signal, setTtl, setTags, noStore }) =>
        turn().then(() =>
          outside.runInAsyncScope(() => load({ key, stale, signal, setTtl, setTags, noStore: () => noStore() })),
        )
      return super.getOrSet(key, queued, options)
    }
  }
  const download = memoize(new Queued(), async (name: string) => new Response(name), { unless: () => true })
  const responses = await Promise.all([download('x'), download('x'), download('x')])
  expect(await Promise.all(responses.map((response) => response?.text()))).toEqual(['x', 'x', 'x'])
})
