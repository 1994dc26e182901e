/** Two bundles, such as two Next.js routes, each have their own copy of every package, but use one cache. */
import { mkdtemp, rm } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setImmediate as turn } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import type * as core from '@mtaio/core'
import type * as engine from '@mtaio/core/engine'
import type * as keyv from '@mtaio/core/keyv'
import type * as decorators from '@mtaio/decorators'
import type * as distributed from '@mtaio/distributed'
import { build } from 'esbuild'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import type * as guard from '../../../../packages/core/src/integrations/cdc/guard.js'

type Bundle = Pick<typeof core, 'aroundTransaction'> &
  Pick<typeof keyv, 'KeyvStore'> &
  Pick<typeof decorators, 'cachePut' | 'memoize'> &
  Pick<typeof distributed, 'createCache'> &
  Pick<typeof engine, 'internalsOf'> &
  typeof guard

const ROOT = fileURLToPath(new URL('../../../..', import.meta.url))
const ENTRY = `
  export { aroundTransaction } from '@mtaio/core'
  export { KeyvStore } from '@mtaio/core/keyv'
  export { cachePut, memoize } from '@mtaio/decorators'
  export { createCache } from '@mtaio/distributed'
  export * from './packages/core/src/integrations/cdc/guard.ts'
  export { internalsOf } from '@mtaio/core/engine'`

let folder: string
let one: Bundle
let other: Bundle
let files = 0

async function bundle(name: string): Promise<Bundle> {
  const outfile = join(folder, name)
  const runtime = join(ROOT, 'packages/core/src/runtime/node.ts')
  await build({
    stdin: { contents: ENTRY, resolveDir: ROOT },
    outfile,
    bundle: true,
    minify: true,
    platform: 'node',
    format: 'cjs',
    tsconfig: join(ROOT, 'tsconfig.json'),
    plugins: [{ name: 'runtime', setup: (to) => to.onResolve({ filter: /^#runtime$/ }, () => ({ path: runtime })) }],
    logLevel: 'error',
  })
  return createRequire(import.meta.url)(outfile)
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'mtaio-bundles-'))
  one = await bundle('one.cjs')
  other = await bundle('other.cjs')
}, 60_000)

afterAll(() => rm(folder, { recursive: true }))

describe.each(['in memory', 'in SQLite'])('a cache %s from one bundle, used by the other', (where) => {
  function open(options: { inheritTags?: boolean } = {}): core.Cache {
    const url = where === 'in memory' ? undefined : `sqlite:${join(folder, `${++files}.db`)}`
    const cache = one.createCache(url, options)
    onTestFinished(() => cache.close())
    return cache
  }

  it('gives each spelling its result, and runs the function once for each', async () => {
    const cache = open()
    const calls: unknown[] = []
    const findRow = async (id: unknown) => turn(calls.push(id)).then(() => typeof id)
    const [a, b] = [one, other].map(({ memoize }) => memoize(cache, findRow, { namespace: 'spelled', keyThis: null }))
    await a!(7)
    expect(await Promise.all([a!('7'), b!('7'), b!('7'), a!('7')])).toEqual(Array(4).fill('string'))
    expect([await b!(7), calls]).toEqual(['number', [7, '7']])
  })

  it('gives each caller its own stream', async () => {
    const cache = open()
    const download = async (name: string) => turn().then(() => new Response(name))
    const [a, b] = [one, other].map(({ memoize }) =>
      memoize(cache, download, { namespace: 'files', keyThis: null, unless: () => true }),
    )
    const responses = await Promise.all([a!('x'), b!('x'), b!('x')])
    expect(await Promise.all(responses.map((response) => response.text()))).toEqual(['x', 'x', 'x'])
  })

  it('removes a parent entry when a memoized part is invalidated', async () => {
    const cache = open({ inheritTags: true })
    const find = other.memoize(cache, async (id: number) => id, { namespace: 'part', tags: ['users'] })
    await cache.getOrSet('page', () => turn().then(() => find(7)))
    expect((await cache.getEntry('page'))?.tags).toEqual(['users'])
    await find.invalidate(7)
    expect(await cache.has('page')).toBe(false)
  })

  it("keeps a cachePut result for its reader's staleIfError", async () => {
    const cache = open()
    const options = { namespace: 'user', key: (id: number) => id }
    const find = other.memoize(cache, (_id: number) => Promise.reject(new Error('down')), {
      namespace: 'user',
      staleIfError: '1h',
    })
    await other.cachePut(cache, options)(async (id: number) => `user ${id}`)(7)
    await cache.expire('user:7')
    expect(await find(7)).toBe('user 7')
  })

  it("defers a transaction's removals, but not its writes to originals", async () => {
    const cache = open()
    const sessions = cache.namespace('sessions', { originals: true })
    const store = new other.KeyvStore(cache)
    await store.set('key', 'value')
    await other.aroundTransaction(cache, async () => {
      await sessions.set('id', 'Ada')
      await store.clear()
      expect([await store.get('key'), await sessions.get('id')]).toEqual(['value', 'Ada'])
    })
    expect([await store.get('key'), await sessions.get('id')]).toEqual([undefined, 'Ada'])
  })

  it("withholds a lagging follower's entries, and other caches refuse its tags", async () => {
    const [cache, unfollowed] = [open(), open()]
    const follower = {
      loadLimit: { isActive: () => false },
      dialect: { tagPrefix: 'pg:', caller: 'followPostgres' },
      isRecorded: () => true,
      checkLag: () => undefined,
      excessLag: () => 1,
    }
    other.installGuard()
    const handle = other.register(other.internalsOf(cache).namespace, ['users'], follower as unknown as guard.Guarded)
    const tags = ['pg:users']
    await cache.set('user', 'Ada', { tags })
    handle.setLagging(true)
    expect(await cache.get('user')).toBeUndefined()
    handle.setLagging(false)
    expect(await cache.get('user')).toBe('Ada')
    await expect(unfollowed.set('user', 'Ada', { tags })).rejects.toThrow(/no follower invalidates/)
  })
})
