import { appendFile } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Cache, TTLCache } from '@mtaio/core'
import { beforeEach, describe, expect, it, type MockInstance, vi } from 'vitest'
import { minifiedBuild } from '../../test-support/minified-builds.js'
import { withCache } from '../index.js'
import { hasMinifiedName } from './fingerprint.js'

let store: TTLCache
let warned: MockInstance
beforeEach(() => {
  store = new TTLCache()
  warned = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined)
  return () => vi.restoreAllMocks()
})

/** Simulates one process's client for a shared cache. */
function client(): Cache {
  const methods = (['getOrSet', 'getEntry', 'set', 'delete'] as const).map((name) => [name, store[name].bind(store)])
  return Object.fromEntries(methods)
}

describe('two minified builds', () => {
  it.each(['byFunction', 'byMethod', 'bySubclass', 'byArgument'] as const)(
    "don't share results when their keys collide, although processes of one build do: %s",
    async (find) => {
      const [salaries, profiles] = await Promise.all([minifiedBuild('salary'), minifiedBuild('profile')])
      expect(await salaries.start(client(), 'A')[find]('7')).toBe('salary 7 by A')
      expect(await profiles.start(client(), 'B')[find]('7')).toBe('profile 7 by B')
      expect(store.size).toBe(1)
      expect(await (await minifiedBuild('profile')).start(client(), 'C')[find]('7')).toBe('profile 7 by B')
      expect(warned).not.toHaveBeenCalled()
    },
  )

  it("don't coalesce loads in one cache, even for functions with identical source and keys", async () => {
    const builds = await Promise.all([minifiedBuild('salary'), minifiedBuild('profile')])
    const [salary, profile] = builds.map((build) => build.start(store, 'A').byFunction)
    expect(salary.keyOf('7')).toBe(profile.keyOf('7'))
    expect(await Promise.all([salary('7'), profile('7')])).toEqual(['salary 7 by A', 'profile 7 by A'])
  })

  it("can invalidate each other's results, and share results under an explicit namespace", async () => {
    const builds = await Promise.all([minifiedBuild('salary'), minifiedBuild('profile')])
    const [before, after] = builds.map((build) => build.start(client(), 'A'))
    await before.byFunction('7')
    expect(await after.byFunction.invalidate('7')).toBe(true)
    expect(warned.mock.calls).toEqual([
      [expect.stringMatching(/looks minified.*Pass `namespace`/), 'MTAIOWarning', 'MTAIO_NEEDS_NAMESPACE'],
    ])
    expect(await after.byNamespace('7')).toBe(await before.byNamespace('7'))
  })
})

describe('a minified build', () => {
  it('ignores a cached result without a fingerprint, as stored by format 1', async () => {
    const { byFunction } = (await minifiedBuild('profile')).start(client(), 'A')
    await store.set(byFunction.keyOf('7'), 'salary 7')
    expect(await byFunction('7')).toBe('profile 7 by A')
  })

  it('reads results stored by its own cachePut', async () => {
    const application = (await minifiedBuild('profile')).start(client(), 'A')
    await application.putBySubclass('7')
    expect(await application.bySubclass('7')).toBe('saved')
  })

  it("warns and doesn't share results between processes when it can't read its own file", async () => {
    const build = await minifiedBuild('profile')
    vi.spyOn(process, 'getBuiltinModule').mockReturnValue(undefined)
    const [one, two] = ['A', 'B'].map((name) => build.start(client(), name).byFunction)
    expect([await one('7'), await one('7'), await two('7')]).toEqual([
      'profile 7 by A',
      'profile 7 by A',
      'profile 7 by B',
    ])
    expect(warned.mock.calls[0][0]).toMatch(/processes do not share its results\. Pass `namespace`/)
  })

  it("doesn't use the results of a newer build that replaced its file after it started", async () => {
    const build = await minifiedBuild('profile')
    const old = build.start(client(), 'old')
    // File timestamps have a coarse resolution.
    await sleep(30)
    await appendFile(build.file, '\n// The next version.')
    await build.start(client(), 'new').byFunction('7')
    expect(await old.byFunction('7')).toBe('profile 7 by old')
  })
})

it("reads format 1 results without a fingerprint when the function's name isn't minified", async () => {
  await store.setMany({ 'findUser:7': 'stored', 'get:7': 'stored' })
  const [findUser, get] = new Function('return [async function findUser(t){}, async function get(id) {}]')()
  for (const original of [findUser, get]) expect(await withCache(client())(original)('7')).toBe('stored')
})

it.each([
  ['function d(id) {}', true],
  ['function $e(t){}', true],
  ['async function aBc(t){return n(t," {")}', true],
  ['class aBc extends Map{}', true],
  ['{ aBc:async t=>n(t) }.aBc', true],
  ['(function d(){}).bind(null)', true],
  ['{ get: async (id) => id }.get', false],
  ['class Api {}', false],
  ['function find(t){}', false],
])('the name of %s looks minified: %s', (source, expected) => {
  expect(hasMinifiedName(new Function(`return ${source}`)())).toBe(expected)
})
