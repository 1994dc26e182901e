/** Calls with thousands of tags must take linear time and memory, because they block the event loop. */
import { TTLCache } from '@mtaio/core'
import { memoize } from '@mtaio/decorators'
import { expect, it } from 'vitest'
import { countWork } from '#kit/count-work.js'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'

/** Twice the input doubles linear work, and quadruples quadratic work. */
const MAX_GROWTH = 2.2

const numbered = (count: number) => Array.from({ length: count }, (_, i) => `k${i}`)

function batchOf(count: number, tagsOfChild: (id: string) => string[]) {
  const cache = new TTLCache({ inheritTags: true })
  cache.on('error', () => undefined)
  const child = memoize(cache, async (id: string) => id, { namespace: 'child', tags: tagsOfChild })
  const loadMany = (ids: readonly string[]) => Promise.all(ids.map(async (id) => [id, await child(id)] as const))
  return { cache, child, load: () => cache.getOrSetMany(numbered(count), loadMany, { tags: ['list'] }) }
}

it('a batch of memoized children takes linear work, and is invalidated with any of them', async () => {
  const [small, large] = [batchOf(300, () => []), batchOf(600, () => [])]
  const smallWork = await countWork(Set.prototype, 'add', small.load)
  expect(await countWork(Set.prototype, 'add', large.load)).toBeLessThan(MAX_GROWTH * smallWork)

  expect(await large.cache.get('k599')).toBe('k599')
  await large.child.invalidate('k599')
  expect(await large.cache.get('k599')).toBeUndefined()
})

it('a batch that inherits too many tags takes linear work, even inside a parent entry', async () => {
  const workFor = (count: number) => {
    const { cache, load } = batchOf(count, (id) => numbered(10).map((tag) => `${id} ${tag}`))
    return countWork(Set.prototype, 'add', async () => expect((await cache.getOrSet('parent', load)).size).toBe(count))
  }
  expect(await workFor(400)).toBeLessThan(MAX_GROWTH * (await workFor(200)))
})

it('a shared cache rejects a set with too many tags after linear work', () =>
  inVirtualTime({ servers: 1 }, async (testbed) => {
    const { cache } = testbed.client('app')
    await cache.set('key', 'old')
    const elementsCopiedFor = (count: number) => {
      const set = () => expect(cache.set('key', 'new', { tags: numbered(count) })).rejects.toThrow(/1,?000/)
      return countWork(Array.prototype, 'concat', set, (copy: unknown[]) => copy.length)
    }
    expect(await elementsCopiedFor(4000)).toBeLessThanOrEqual(MAX_GROWTH * (await elementsCopiedFor(2000)))
  }))
