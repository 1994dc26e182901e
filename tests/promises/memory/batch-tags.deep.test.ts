/** With `inheritTags`, every key of a batch inherits the whole batch's tags, so their total is limited. */
import { memoize } from '@mtaio/decorators'
import { describe, expect, it, vi } from 'vitest'
import { BACKENDS, startBackend } from '#kit/clients/every-backend.js'
import { onOneServer } from '#kit/simulated/one-server.js'

const keysUpTo = (count: number) => Array.from({ length: count }, (_, index) => `${index}`)

describe.each(BACKENDS.filter((backend) => backend !== 'two Redis servers'))('on %s', (backend) => {
  async function open() {
    const cache = (await startBackend(backend, { inheritTags: true }))()
    const errors: string[] = []
    cache.on('error', (error) => errors.push(String(error)))
    return { cache, errors }
  }

  it('1,000 keys that each read a tagged child are returned without being stored, and an event says why', async () => {
    const { cache, errors } = await open()
    const childOf = (id: string) => cache.getOrSet(`child:${id}`, () => `row ${id}`, { tags: [`row:${id}`] })
    const values = await cache.getOrSetMany(keysUpTo(1000), (ids) =>
      Promise.all(ids.map(async (id) => [id, await childOf(id)] as const)),
    )
    expect([values.size, values.get('7')]).toEqual([1000, 'row 7'])
    expect([await cache.has('7'), await cache.has('child:7'), cache.getStats().sets]).toEqual([false, true, 1000])
    expect(errors).toEqual([expect.stringContaining('load fewer keys at a time')])
  })

  it("a large batch merges its memoized children's tags, so it's stored and still invalidated", async () => {
    const { cache, errors } = await open()
    const findAuthor = memoize(cache, async (id: number) => `author ${id}`, { namespace: 'author' })
    await cache.getOrSetMany(keysUpTo(600), (ids) =>
      Promise.all(ids.map(async (id, index) => [id, await findAuthor(index % 200)] as const)),
    )
    expect([await cache.get('7'), errors]).toEqual(['author 7', []])
    // No key has read this author, so only a merged tag can lead to them.
    await findAuthor.invalidate(200)
    expect(await cache.has('7')).toBe(false)
  })
})

it("callers that join such a batch share one more load, instead of checking each key's tags on the server", () =>
  onOneServer({ inheritTags: true }, async ({ cache, other, sleep }) => {
    const keys = keysUpTo(300)
    let price = 1
    const childOf = (id: string) => cache.getOrSet(`child:${id}`, () => price, { tags: [`row:${id}`] })
    const loadMany = vi.fn(async (ids: readonly string[]) => {
      const pairs = await Promise.all(ids.map(async (id) => [id, await childOf(id)] as const))
      return sleep(2000).then(() => pairs)
    })
    const join = () => cache.getOrSetMany(keys, loadMany)
    const first = join()
    await sleep(500)
    await Promise.all([first, join(), join()])
    expect(loadMany.mock.calls.flatMap(([ids]) => ids)).toHaveLength(2 * keys.length)

    await cache.deleteMany(keys)
    const outdated = join()
    await sleep(500)
    price = 2
    await other.deleteByTag('row:7')
    expect([(await join()).get('7'), (await outdated).get('7')]).toEqual([2, 1])
  }))
