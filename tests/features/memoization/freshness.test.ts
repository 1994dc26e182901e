/** The decorators under `inheritTags`, `aroundTransaction` and `verifyHits`, with the arguments that take the fast paths. */
import { aroundTransaction, TTLCache, verifyHits } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { describe, expect, it, vi } from 'vitest'
import { cacheEvict, cachePut, withCache } from '../../../packages/decorators/src/index.js'

describe.each<[string, () => unknown]>([
  ['a string', () => '7'],
  ['a query', () => ({ where: { id: 7 } })],
])('a withCache hit with %s as its argument', (_name, argumentOf) => {
  function application() {
    const clock = new ManualClock()
    const cache = new TTLCache({ clock, inheritTags: true })
    const row = { name: 'Ada' }
    const find = withCache(cache, { namespace: 'user', tags: () => ['users'] })(async (_id: unknown) => row.name)
    return { clock, cache, row, find }
  }

  it('passes its tags to the parent entry with inheritTags', async () => {
    const { cache, row, find } = application()
    const page = withCache(cache, { namespace: 'page' })(async () => `<p>${await find(argumentOf())}</p>`)
    await find(argumentOf())
    await page()
    row.name = 'Grace'
    await cache.deleteByTag('users')
    expect(await page()).toBe('<p>Grace</p>')
  })

  it.each([cacheEvict, cachePut])(
    'is bypassed inside aroundTransaction, and its entry is deleted afterward by $name',
    async (writer) => {
      const { cache, row, find } = application()
      const rename = (writer as typeof cachePut)(cache, { namespace: 'user', key: (id: unknown) => id })(
        async (_id: unknown) => Object.assign(row, { name: 'Grace' }).name,
      )
      await find(argumentOf())
      await aroundTransaction(cache, async () => {
        row.name = 'Barbara'
        expect(await find(argumentOf())).toBe('Barbara')
        await rename(argumentOf())
      })
      expect(await cache.has(find.keyOf(argumentOf()))).toBe(false)
    },
  )

  it('is reported by verifyHits when the source has changed', async () => {
    const { clock, cache, row, find } = application()
    const onMismatch = vi.fn()
    await find(argumentOf())
    const stop = verifyHits(cache, { share: 1, onMismatch })
    row.name = 'Grace'
    expect(await find(argumentOf())).toBe('Ada')
    await vi.waitFor(() => {
      clock.advance(1000)
      expect(onMismatch).toHaveBeenCalledWith(expect.objectContaining({ key: find.keyOf(argumentOf()) }))
    }, 20_000)
    stop()
  })
})
