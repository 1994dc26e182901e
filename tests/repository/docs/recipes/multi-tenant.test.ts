/** Runs the namespace example in docs/multi-tenant.md as it's printed. */
import { type Cache, TTLCache } from '@mtaio/core'
import { memoize, withCache } from '@mtaio/decorators'
import { expect, it, vi } from 'vitest'
import { blockWith, evaluate } from '../printed.js'
import { spanWith } from '../run-recipe.js'

function runExample(): Promise<{ cache: Cache; cacheFor: (tenant: string) => Cache }> {
  const code = blockWith('multi-tenant.md', 'cacheFor').replace(/^import .*/gm, '')
  return evaluate(`${code}; return { cache, cacheFor }`, { TTLCache })
}

it("the parent's deleteByTag doesn't reach a tenant's namespace", async () => {
  const { cache, cacheFor } = await runExample()
  await cacheFor('acme').set('assignee', 'Ada', { tags: ['user:7'] })
  await cache.deleteByTag('user:7')
  expect(await cacheFor('acme').get('assignee')).toBe('Ada')
})

it('the multi-tenant example keeps arbitrary IDs apart, and clears only one tenant', async () => {
  const { cache, cacheFor } = await runExample()
  const tenants = ['acme', 'acme/eu', 'acme%2Feu', 'acme:eu', '', 'lock', 'münchen']
  await cache.namespace('lock').set('plan', 'unrelated')
  for (const tenant of tenants) expect(await cacheFor(tenant).getOrSet('plan', () => tenant)).toBe(tenant)
  await cacheFor('acme').clear()
  const plans = await Promise.all(tenants.map((tenant) => cacheFor(tenant).get('plan')))
  expect(plans).toEqual([undefined, ...tenants.slice(1)])
  expect(await cache.namespace('lock').get('plan')).toBe('unrelated')
})

it("the parent cache receives a tenant's failed refresh as an error, but not its loadError events", async () => {
  const { cache, cacheFor } = await runExample()
  const [onError, onLoadError] = [vi.fn(), vi.fn()]
  cache.on('error', onError)
  cache.on('loadError', onLoadError)
  for (const [key, options] of Object.entries({ a: { staleIfError: 60 }, b: { staleWhileRevalidate: 60 } })) {
    await cacheFor('acme').getOrSet(key, () => 'old', options)
    await cacheFor('acme').expire(key)
    expect(await cacheFor('acme').getOrSet(key, () => Promise.reject(new Error('down')), options)).toBe('old')
  }
  await vi.waitFor(() => expect(onError.mock.calls).toMatchObject([[{ key: 'b' }]]))
  expect(onLoadError).not.toHaveBeenCalled()
})

it('passing cacheFor itself to memoize rejects, instead of storing all tenants in one namespace', async () => {
  const { cacheFor } = await runExample()
  const findPlan = memoize(cacheFor, async (tenant: string) => `plan of ${tenant}`, { namespace: 'plan' })
  await expect(findPlan.call(undefined as never, 'acme')).rejects.toThrow('expected a tenant ID')
})

it('the printed memoize call caches and clears each tenant separately', async () => {
  const { cacheFor } = await runExample()
  let tenant = ''
  const fn = vi.fn(async () => `plan of ${tenant}`)
  const names = { memoize, cacheFor, fn, currentTenant: () => tenant, options: { namespace: 'plan' } }
  const findPlan = await evaluate<typeof fn>(`return ${spanWith('multi-tenant.md', 'memoize(')}`, names)

  for (tenant of ['acme', 'globex']) expect(await findPlan()).toBe(`plan of ${tenant}`)
  await cacheFor('acme').clear()
  for (tenant of ['acme', 'globex']) expect(await findPlan()).toBe(`plan of ${tenant}`)
  expect(fn).toHaveBeenCalledTimes(3)
})

it("the decorators README's cache callback keeps arbitrary tenant IDs apart", async () => {
  const callback = spanWith('../packages/decorators/README.md', '(self.tenant)')
  const code = `return class {
    constructor(readonly tenant: string) {}
    @withCache(${callback}, { namespace: 'Plans.find' })
    async find() { return this.tenant }
  }`
  const Plans = await evaluate<any>(code, { withCache, ...(await runExample()) })
  for (const tenant of ['acme', 'acme/eu', 'acme:eu', '']) expect(await new Plans(tenant).find()).toBe(tenant)
})
