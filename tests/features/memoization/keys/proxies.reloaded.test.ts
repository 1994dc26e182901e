/** A proxy is cached if its properties describe it. Otherwise, one visitor would get another's result. */
import { TTLCache } from '@mtaio/core'
import { CacheKeyError } from '@mtaio/exceptions'
import { cleanEnv, str } from 'envalid'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { memoize } from '../../../../packages/decorators/src/index.js'

type Lookup = (search: URLSearchParams, name: any) => unknown

/** Looks up every name in the search parameters, apart from the target's own properties. */
const queryOf = (user: string, lookUp: Lookup, target: any = {}): object =>
  new Proxy(target, {
    get: (own, name) => (Object.hasOwn(own, name) ? own[name] : lookUp(new URLSearchParams({ user }), name)),
  })

const overlayOn = (behind: any) =>
  new Proxy<any>(
    {},
    {
      get(literal, name) {
        if (name in literal) return literal[name]
        return typeof behind[name] === 'function' ? behind[name].bind(behind) : behind[name]
      },
    },
  )

function required(search: URLSearchParams, name: string): string {
  if (!search.has(name)) throw new ReferenceError(`missing ${name}`)
  return search.get(name)!
}

describe.each([
  ['as an argument', (proxy: object) => proxy, (argument: any) => argument],
  ['in an object', (proxy: object) => ({ proxy }), (argument: any) => argument.proxy],
  ['in a Map', (proxy: object) => new Map([[1, proxy]]), (argument: any) => argument.get(1)],
])('a proxy %s', (_, wrap, unwrap) => {
  function memoized(read: (proxy: any) => unknown = (proxy) => proxy.user) {
    const load = vi.fn(async (argument: unknown) => read(unwrap(argument)))
    const find = memoize(new TTLCache(), load, { namespace: 'find' })
    return {
      load,
      keyOf: (proxy: object) => find.keyOf(wrap(proxy)),
      find: (proxy: object) => find(wrap(proxy)),
      invalidate: (proxy: object) => find.invalidate(wrap(proxy)),
    }
  }

  it.each<[string, Lookup]>([
    ['null', (search, name) => search.get(name)],
    ['undefined', (search, name) => search.get(name) ?? undefined],
    ['an error', required],
  ])('is rejected if it looks up search parameters, with %s for missing ones', async (_, lookUp) => {
    for (const target of [{}, { page: 1 }]) {
      await expect(memoized().find(queryOf('ada', lookUp, target))).rejects.toThrow(CacheKeyError)
    }
  })

  it.each([
    ['a Map', new Map()],
    ['URLSearchParams', new URLSearchParams()],
    ['FormData', new FormData()],
    ['a Blob', new Blob(['a'])],
    ['a Buffer', Buffer.from('a')],
    ['an ArrayBuffer', new ArrayBuffer(1)],
    ['a promise', Promise.resolve()],
    ['a Response', new Response()],
  ])('is rejected if it falls back to %s', async (_, behind) => {
    await expect(memoized().find(overlayOn(behind))).rejects.toThrow(CacheKeyError)
  })

  it.each<[string, (user: string) => object, ((proxy: any) => unknown)?]>([
    ['looks up only strings', (user) => queryOf(user, (search, name) => search.get(String(name)) ?? undefined)],
    ['falls back to an array', (user) => overlayOn([user]), (proxy) => proxy[0]],
    [
      'falls back to a Date',
      (user) => overlayOn(new Date(Number.parseInt(user, 36))),
      (proxy) => proxy.getTime().toString(36),
    ],
  ])('bypasses the cache if it has no properties and %s', async (_, create, read) => {
    const emitWarning = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined)
    onTestFinished(() => emitWarning.mockRestore())
    const { find, keyOf } = memoized(read)
    expect([await find(create('ada')), await find(create('bob'))]).toEqual(['ada', 'bob'])
    expect(() => keyOf(create('ada'))).toThrow(/an empty proxy.*plain values/)
  })

  it.each<[string, (user: string) => object]>([
    ['comes from envalid', (user) => cleanEnv({ user }, { user: str() })],
    ['has a default for unknown names', (user) => new Proxy<any>({ user }, { get: (own, name) => own[name] ?? 0 })],
  ])('is cached and invalidated if it %s', async (_, create) => {
    const { find, invalidate, load } = memoized()
    for (const user of ['ada', 'bob', 'ada']) expect(await find(create(user))).toBe(user)
    expect(load).toHaveBeenCalledTimes(2)
    await invalidate(create('ada'))
    await find(create('ada'))
    expect(load).toHaveBeenCalledTimes(3)
  })
})
