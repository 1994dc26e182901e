/** Memoized functions and their writers, when a callback gives each call a new handle to its tenant's namespace. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { type Cache, TTLCache } from '@mtaio/core'
import { cacheEvict, cachePut, memoize } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { expect, it, onTestFinished, vi } from 'vitest'
import { BACKENDS } from '#kit/clients/backends.js'

setFlagsFromString('--expose-gc')
const gc: () => void = runInNewContext('gc')

/** Collects garbage, and lets the finalizers run. */
async function collect(): Promise<void> {
  await nextTurn()
  gc()
  await nextTurn()
  await nextTurn()
}

/** Opens enough namespaces that the cache frees those that were used earlier. */
async function openOtherTenants(cache: Cache): Promise<void> {
  await collect()
  for (let index = 0; index < 2100; index++) cache.namespace(`other${index}`)
  await collect()
}

it.each([
  ...BACKENDS.map(([name, urlOf]) => [name, urlOf, {}] as const),
  ['a cache server with a near cache', BACKENDS.at(-1)![1], { nearCache: true }] as const,
])(
  "writers keep a tenant's results fresh although its namespace is freed between calls, in %s",
  async (_, urlOf, options) => {
    const cache = createCache(await urlOf(), { operationTimeout: '30s', ...options })
    onTestFinished(() => cache.close())
    const emitWarning = vi.spyOn(process, 'emitWarning')
    onTestFinished(() => emitWarning.mockRestore())
    let row = 'first'
    const pick = () => cache.namespace('acme')
    const find = memoize(pick, async (_id: string) => row, {
      namespace: 'user',
      ttl: '1h',
      tags: (id) => [`row:${id}`],
    })
    const writing = { namespace: 'user', key: (id: string) => id }
    const save = cachePut(pick, writing)(async (_id: string) => row)
    const evict = cacheEvict(pick, writing)(async (_id: string) => {})
    const steps = {
      cachePut: () => save('7'),
      deleteByTag: () => pick().deleteByTag('row:7'),
      cacheEvict: () => evict('7'),
      invalidate: () => find.invalidate('7'),
      refresh: () => find.refresh('7'),
    }

    await openOtherTenants(cache)
    await find('8')
    for (const [name, step] of Object.entries(steps)) {
      await openOtherTenants(cache)
      row = `after ${name}`
      await step()
      await collect()
      expect(await find('7')).toBe(row)
      const entry = await pick().getEntry('user:7')
      expect(entry?.tags).toEqual(['row:7'])
      expect(entry?.ttl).toBeGreaterThan(3000)
    }
    expect(await find('8')).toBe('first')
    expect(emitWarning.mock.calls.filter(([, type]) => (type as unknown) === 'MTAIOWarning')).toEqual([])
  },
)

it("doesn't retain a discarded function or the cache that its callback returns", async () => {
  const use = async (): Promise<WeakRef<object>> => {
    const cache = new TTLCache({ defaultTtl: Infinity })
    await memoize(
      () => cache.namespace('acme'),
      async () => 1,
      { namespace: 'discarded' },
    )()
    return new WeakRef(cache)
  }
  const reference = await use()
  await expect.poll(() => collect().then(() => reference.deref() === undefined), { timeout: 30_000 }).toBe(true)
})
