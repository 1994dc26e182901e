import { expect, it, vi } from 'vitest'
import { TTLCache } from '../../../packages/core/src/index.js'
import { ManualClock } from '../../../packages/core/src/testing/manual-clock.js'

it('an open namespace still caches after its only loaded entry is deleted', async () => {
  const cache = new TTLCache({ clock: new ManualClock() })
  const users = cache.namespace('users')
  await users.getOrSet('ada', () => 'old')
  await users.delete('ada')
  await users.getOrSet('ada', () => 'new')
  expect(await cache.namespace('users').get('ada')).toBe('new')
})

it.each(['cache', 'users'] as const)(
  "getOrSet rejects without loading if %s closes while a schema checks the key's stale value",
  async (name) => {
    const cache = new TTLCache({ clock: new ManualClock() })
    const users = cache.namespace('users')
    await users.getOrSet('ada', () => 'old', { staleIfError: '1h' })
    await users.expire('ada')
    const validate = async (value: unknown) => {
      await { cache, users }[name].close()
      return { value }
    }
    const schema = { '~standard': { version: 1, vendor: 'test', validate } } as const
    const load = vi.fn(() => 'new')
    await expect(users.getOrSet('ada', load, { staleIfError: '1h', schema })).rejects.toThrow(/closed/)
    expect(load).not.toHaveBeenCalled()
  },
)
