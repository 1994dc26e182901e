import { type Cache, TTLCache } from '@mtaio/core'
import { reactive, ref } from '@vue/reactivity'
import { expect, it } from 'vitest'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'

async function expectToWorkInState(cache: Cache<string>) {
  const state = reactive({ cache, users: cache.namespace('users') })
  await state.cache.set('key', 'stored')
  expect(await ref(cache).value.get('key')).toBe('stored')
  expect(await state.users.getOrSet('7', () => 'loaded')).toBe('loaded')
}

it("a local cache works inside Vue's reactive state", () => expectToWorkInState(new TTLCache()))

it("a shared cache works inside Vue's reactive state", () =>
  inVirtualTime({ servers: 1 }, (testbed) => expectToWorkInState(testbed.client('app').cache)))

it("the sync API works inside Vue's reactive state", () => {
  const { sync } = reactive({ sync: new TTLCache().sync })
  sync.set('key', 'stored')
  expect(sync.get('key')).toBe('stored')
})
