/** A result's tags reach its entry, whichever process stored or invalidates it. */
import type { Cache } from '@mtaio/core'
import { cachePut, memoize } from '@mtaio/decorators'
import { describe, expect, it, vi } from 'vitest'
import { inScenario, ONE_SERVER, REDIS_CLUSTER, TWO_REPLICAS } from '#kit/simulated/scenario.js'

const key = (email: string) => email

/** Returns a database with one user, and a lookup by email that's tagged with the user's ID. */
function usersOn(cache: Cache) {
  const row = { id: 7, name: 'Ada' }
  const query = vi.fn(async (_email: string) => ({ ...row }))
  const find = memoize(cache, query, {
    namespace: 'find',
    key,
    tags: (email) => [`email:${email}`],
    resultTags: (user) => [`user:${user.id}`],
  })
  return { row, query, find }
}

describe.each([ONE_SERVER, TWO_REPLICAS, REDIS_CLUSTER])('`resultTags` on $name', (deployment) => {
  it("reloads a result only after another process invalidates its row's tag", () =>
    inScenario(deployment, async ({ cache, other }) => {
      const { row, query, find } = usersOn(cache)
      await find('ada')
      await other.deleteByTag('user:8')
      await find('ada')
      expect(query).toHaveBeenCalledTimes(1)
      row.name = 'Grace'
      await other.deleteByTag('user:7')
      expect((await find('ada')).name).toBe('Grace')
    }))

  it("doesn't serve a value that another process's `cachePut` stored without the row's tag", () =>
    inScenario(deployment, async ({ cache, other }) => {
      const { row, query, find } = usersOn(cache)
      await find('ada')
      await cachePut(other, { namespace: 'find', key, ttl: 60, tags: [] })(async (_email: string) => ({
        id: 8,
        name: 'Alan',
      }))('ada')
      expect(await other.get(find.keyOf('ada'))).toEqual({ id: 8, name: 'Alan' })
      Object.assign(row, { id: 8, name: 'Grace' })
      await other.deleteByTag('user:8')
      expect((await find('ada')).name).toBe('Grace')
      expect(query).toHaveBeenCalledTimes(2)
    }))
})

it.each([ONE_SERVER, TWO_REPLICAS, REDIS_CLUSTER])(
  'on $name, the first load is stored if `setTags` lists five recently updated rows, newest first',
  (deployment) =>
    inScenario(deployment, async ({ testbed, cache, other }) => {
      const rows = [1, 2, 3, 4, 5].map((id) => `row:${id}`)
      for (const row of rows) {
        await other.deleteByTag(row)
        await testbed.sleep(1000)
      }
      await cache.getOrSet('list', ({ setTags }) => {
        setTags([...rows].reverse())
        return 'rows'
      })
      expect(await other.get('list')).toBe('rows')
      await other.deleteByTag('row:3')
      expect(await cache.get('list')).toBeUndefined()
    }),
)
