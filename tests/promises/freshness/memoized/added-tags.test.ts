/** A deploy adds `tags` or `resultTags` to a memoized function, and both versions run for a while. */
import type { Cache } from '@mtaio/core'
import { memoize } from '@mtaio/decorators'
import { describe, expect, it, vi } from 'vitest'
import { inScenario, ONE_SERVER } from '#kit/simulated/scenario.js'

type Id = string | number

/** Returns a database with one user, and the versions of a function that reads it. */
function database() {
  const row = { name: 'Ada' }
  const query = vi.fn(async (_id: Id) => ({ ...row }))
  return {
    row,
    query,
    untagged: (cache: Cache) => memoize(cache, query, { namespace: 'find' }),
    withResultTags: (cache: Cache) => memoize(cache, query, { namespace: 'find', resultTags: () => ['users'] }),
  }
}

describe.each([7, 'ada'])('a deploy that adds `resultTags`, called with %o', (id) => {
  it('loads once per version while both run', () =>
    inScenario(ONE_SERVER, async ({ cache, other }) => {
      const { query, untagged, withResultTags } = database()
      const [before, after] = [untagged(cache), withResultTags(other)]
      for (let round = 0; round < 50; round++) {
        await before(id)
        await after(id)
      }
      expect(query).toHaveBeenCalledTimes(2)
    }))

  it("doesn't give the new version a result that lacks its tags", () =>
    inScenario(ONE_SERVER, async ({ cache, other }) => {
      const { row, untagged, withResultTags } = database()
      await untagged(cache)(id)
      row.name = 'Grace'
      await other.deleteByTag('users')
      expect(await withResultTags(other)(id)).toEqual({ name: 'Grace' })
    }))
})

it.each([
  [7, '7'],
  ['7', 7],
])("doesn't return a result with `resultTags` for %o to a call with %o", (stored, asked) =>
  inScenario(ONE_SERVER, async ({ cache, other }) => {
    const typeOf = async (id: Id) => typeof id
    await memoize(other, typeOf, { namespace: 'typeOf', resultTags: () => ['types'] })(stored)
    expect(await memoize(cache, typeOf, { namespace: 'typeOf' })(asked)).toBe(typeof asked)
  }),
)
