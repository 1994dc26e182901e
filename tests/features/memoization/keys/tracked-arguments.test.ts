/** Arguments that record how they're read, like the `params` and `url` of a SvelteKit `load` function. */
import { inspect } from 'node:util'
import { TTLCache } from '@mtaio/core'
import { CacheKeyError } from '@mtaio/exceptions'
import { expect, it, vi } from 'vitest'
import { memoize } from '../../../../packages/decorators/src/index.js'

function memoized() {
  const load = vi.fn(async (_argument: unknown) => 'row')
  return { load, find: memoize(new TTLCache(), load, { namespace: 'find' }) }
}

/** Like SvelteKit's `url`, its `href` ignores changes to `searchParams`. */
function trackedUrl(href: string): URL {
  const url = Object.defineProperty(new URL(href), 'href', { get: () => href, enumerable: true })
  for (const each of [url, url.searchParams]) Object.assign(each, { [inspect.custom]: () => href })
  return url
}

it.each([
  ['params', { slug: 'a' }],
  ['empty params', {}],
  ['a parameter named url', { url: 'a' }],
  ['params with a long value', { rest: 'a'.repeat(600) }],
  ['params without a prototype', Object.assign(Object.create(null), { slug: 'a' })],
])('caches and invalidates a call with %s without reading a symbol', async (_, target) => {
  const reads: unknown[] = []
  const params = new Proxy(target, { get: (_, name) => reads.push(name) && target[name] })
  const { find, load } = memoized()
  await find(params)
  await find(target)
  expect(load).toHaveBeenCalledOnce()
  await find.invalidate(params)
  await find(target)
  expect(load).toHaveBeenCalledTimes(2)
  await find({ params, since: new Date(0) })
  expect(reads.filter((name) => typeof name === 'symbol')).toEqual([])
})

it.each([{}, { kind: 'headers' }])('rejects a proxy of %j that forwards reads to Headers', async (target) => {
  const headers = new Headers({ cookie: 'a' })
  const forwarding = new Proxy(target, { get: (_, name) => Reflect.get(headers, name) })
  await expect(memoized().find(forwarding)).rejects.toThrow(CacheKeyError)
})

it.each([
  ['Headers', new Headers()],
  ['a URL', new URL('https://shop.example/')],
  ['a Request', new Request('https://shop.example/')],
])('rejects a proxy that forwards to %s only the reads that its literal lacks', async (_, behind) => {
  const overlay = new Proxy({}, { get: (literal, name) => Reflect.get(name in literal ? literal : behind, name) })
  await expect(memoized().find(overlay)).rejects.toThrow(CacheKeyError)
})

it('rejects a built-in object that has a property and the prototype of a literal', async () => {
  const date = Object.setPrototypeOf(Object.assign(new Date(0), { zone: 'UTC' }), Object.prototype)
  await expect(memoized().find(date)).rejects.toThrow(CacheKeyError)
})

it.each([
  ['url', (url: URL) => url],
  ['url.searchParams', (url: URL) => url.searchParams],
  ['{ url }', (url: URL) => ({ url })],
])('rejects %s, and advises passing strings, which keeps tenants apart', async (_, pick) => {
  const { find, load } = memoized()
  for (const tenant of ['acme', 'globex']) {
    const url = trackedUrl('https://shop.example/')
    url.searchParams.set('tenant', tenant)
    await expect(find(pick(url))).rejects.toThrow(/^(?!.*session).*pass the strings that you need/)
    await find(url.searchParams.get('tenant'))
  }
  expect(load.mock.calls).toEqual([['acme'], ['globex']])
})
