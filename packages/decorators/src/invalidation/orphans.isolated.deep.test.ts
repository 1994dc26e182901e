import v8 from 'node:v8'
import vm from 'node:vm'
import { TTLCache } from '@mtaio/core'
import { expect, it, vi } from 'vitest'
import { cachePut, entryOf, memoize, withCache } from '../index.js'

v8.setFlagsFromString('--expose-gc')
const collectGarbage: () => void = vm.runInNewContext('gc')

function repositoryOn(cache: TTLCache<unknown>) {
  class Repository {
    async find(id: number) {
      return `row ${id}`
    }

    async save(id: number) {
      return `row ${id}`
    }
  }
  const decorate = (name: string, decorator: any) => {
    const descriptor = Object.getOwnPropertyDescriptor(Repository.prototype, name)!
    decorator(Repository.prototype, name, descriptor)
    Object.defineProperty(Repository.prototype, name, descriptor)
  }
  decorate('find', withCache(cache))
  decorate(
    'save',
    cachePut((self: Repository, id: number) => entryOf(self, 'find', id)),
  )
  return Repository
}

it.each(['read', 'written', 'memoized'])('results that are %s for one request go when it is collected', async (how) => {
  const cache = new TTLCache<unknown>()
  const Repository = repositoryOn(cache)
  const singleton = new Repository()
  await cache.set('bystander', 1, { fingerprint: 'v1' })
  await singleton.find(1)
  const handleRequest = (id: number) => {
    if (how === 'memoized') return memoize(cache, async (own: number) => `row ${own}`)(id)
    return new Repository()[how === 'read' ? 'find' : 'save'](id)
  }
  for (let id = 2; id < 202; id++) await handleRequest(id)
  await vi.waitFor(() => {
    collectGarbage()
    // The test runner may keep the last request.
    expect(cache.getStats().items).toBeLessThanOrEqual(3)
  }, 20_000)
  expect(await cache.get('bystander')).toBe(1)
  const { hits } = cache.getStats()
  await singleton.find(1)
  expect(cache.getStats().hits).toBe(hits + 1)
})
