/** Contract: invalidating a tag only affects the in-flight loads that have it, including those that add it later. */
import type { Cache } from '../../../api/cache.js'
import type { GetOrSetOptions, Load } from '../../../api/options.js'
import { deferred, equal, missed, rejects, until } from '../assert.js'
import type { Checks } from '../checks.js'

const down = new Error('down')

/** A fake data source that blocks until it's opened, and then sets `tags` and returns `load 1`, `load 2`, and so on. */
export function gatedSource(tags?: readonly string[]): {
  load: Load<string>
  started: Promise<unknown>
  open(): void
  calls(): number
} {
  const gate = deferred()
  const load: Load<string> = async (context) => {
    const value = `load ${gate.calls + 1}`
    await gate.load(context)
    if (tags) context.setTags(tags)
    return value
  }
  return { load, started: gate.started, open: () => gate.resolve(undefined), calls: () => gate.calls }
}

/** Calls `getOrSet` for the key `k` and waits for the cache miss, after which the call starts or joins a load. */
export async function arrive(
  cache: Cache,
  load: Load<any>,
  options?: GetOrSetOptions,
): Promise<{ readonly value: Promise<unknown> }> {
  const { misses } = cache.getStats()
  const value = cache.getOrSet('k', load, options)
  value.catch(() => undefined)
  await missed(cache, misses + 1)
  return { value }
}

export function valuesFor(callers: readonly { readonly value: Promise<unknown> }[]): Promise<unknown[]> {
  return Promise.all(callers.map(({ value }) => value))
}

export const loadsAndTags: Checks = {
  'callers share one load, whatever other tags are invalidated between them': async (cache) => {
    for (const [early, late] of [[], [['t']], [undefined, ['t']]]) {
      await cache.delete('k')
      const source = gatedSource(late)
      const callers = []
      for (let caller = 0; caller < 50; caller++) {
        callers.push(await arrive(cache, source.load, { tags: early }))
        await cache[caller % 2 ? 'deleteByTag' : 'expireByTag'](`other ${caller}`)
      }
      source.open()
      equal([await valuesFor(callers), source.calls(), await cache.get('k')], [Array(50).fill('load 1'), 1, 'load 1'])
    }
  },

  'callers that joined after a tag was invalidated, which the load names at its end, share one new load': async (
    cache,
  ) => {
    for (const call of ['deleteByTag', 'expireByTag'] as const) {
      await cache.delete('k')
      const source = gatedSource(['u', 't'])
      const callers = [await arrive(cache, source.load), await arrive(cache, source.load)]
      await cache[call]('t')
      callers.push(await arrive(cache, source.load), await arrive(cache, source.load))
      await cache[call]('t')
      callers.push(await arrive(cache, source.load))
      source.open()
      const [first, , ...late] = await valuesFor(callers)
      equal([first, late, source.calls()], ['load 1', ['load 2', 'load 2', 'load 2'], 2], call)
      equal(await cache.get('k'), 'load 2', call)
    }
  },

  'a caller after an invalidation of a tag of the replaced entry, or of its own call, loads at once': async (cache) => {
    for (const isOwn of [false, true]) {
      await cache.delete('k')
      if (!isOwn) await cache.set('k', 'before', { tags: ['t'] })
      const old = deferred()
      const before = cache.getOrSet('k', old.load, { force: !isOwn })
      await old.started
      await cache.deleteByTag('t')
      equal(await cache.getOrSet('k', () => 'new', isOwn ? { tags: ['t'] } : {}), 'new')
      old.resolve('old')
      equal([await before, await cache.get('k')], ['old', 'new'])
    }
  },

  'that a key does not exist is no answer for a caller that came after any invalidation': async (cache) => {
    const source = deferred()
    const before = await arrive(cache, source.load, { allowUndefined: true })
    await cache.deleteByTag('the tag that the row would have had')
    const after = await arrive(cache, () => 'created')
    source.resolve(undefined)
    equal([await valuesFor([before, after]), await cache.get('k')], [[undefined, 'created'], 'created'])
  },

  'errorTtl ends when a tag of the load is invalidated, and not for other tags': async (cache) => {
    await rejects(() => cache.getOrSet('k', () => Promise.reject(down), { errorTtl: 60, tags: ['t'] }), down)
    await cache.deleteByTag('other')
    await cache.expireByTag('another')
    await rejects(() => cache.getOrSet('k', () => 'up'), down)
    await cache.deleteByTag('t')
    equal(await cache.getOrSet('k', () => 'up'), 'up')
  },

  'a refresh in the background goes on, and is stored, while other tags are invalidated': async (
    cache,
    { advance },
  ) => {
    const options = { ttl: 10, staleWhileRevalidate: 60, tags: ['t'] }
    await cache.getOrSet('k', () => 'old', options)
    await advance(20_000)
    const source = gatedSource()
    for (let read = 0; read < 5; read++) {
      equal(await cache.getOrSet('k', source.load, options), 'old')
      await cache.deleteByTag(`other ${read}`)
    }
    source.open()
    await until(cache, () => cache.has('k'))
    equal([await cache.get('k'), source.calls()], ['load 1', 1])
  },

  'a load is stored after 12,000 invalidations of other tags, unless its own was among them': async (cache) => {
    const others = Array.from({ length: 12_000 }, (_, index) => `other ${index}`)
    const [kept, invalidated] = [gatedSource(['kept']), gatedSource(['t'])]
    const callers = [cache.getOrSet('kept', kept.load), cache.getOrSet('invalidated', invalidated.load)]
    await Promise.all([kept.started, invalidated.started])
    await cache.deleteByTag('t')
    for (let from = 0; from < others.length; from += 1_000) await cache.deleteByTag(others.slice(from, from + 1_000))
    kept.open()
    invalidated.open()
    await Promise.all(callers)
    equal([await cache.has('kept'), await cache.has('invalidated')], [true, false])
  },
}
