/** Keyv 6 has no default namespace, so its `clear()` must find an instance's entries among those of the others. */
import { createRequire } from 'node:module'
import type { Cache } from '@mtaio/core'
import { KeyvStore } from '@mtaio/core/keyv'
import { describe, expect, it, onTestFinished } from 'vitest'
import { KINDS, sharedCaches } from './shared-cache.js'

const { Keyv } = createRequire(new URL('../../../packages/core/package.json', import.meta.url))('keyv6')
const { open, redis } = sharedCaches()

const keyvOver = (cache: Cache, namespace?: string) => new Keyv({ store: new KeyvStore(cache), namespace })

describe.each(KINDS)("Keyv 6's clear() without a namespace over %s", (kind) => {
  it.each([false, true])("keeps other instances' entries and later writes, with nearCache: %s", async (nearCache) => {
    const [first, second] = await open(kind, { nearCache })
    const [plain, users] = [keyvOver(first), keyvOver(second, 'users')]
    await Promise.all([plain.set('7', 'old'), plain.set('users:7', 'old'), users.set('7', 'Ada')])
    expect(await plain.get('7')).toBe('old')
    await Promise.all([plain.clear(), plain.set('later', 'kept')])
    expect(await plain.getMany(['7', 'users:7', 'later'])).toEqual([undefined, undefined, 'kept'])
    expect([await keyvOver(second).get('7'), await users.get('7')]).toEqual([undefined, 'Ada'])
  })

  if (kind === 'Redis') {
    it('takes effect after an outage', async () => {
      const [cache] = await open(kind, { operationTimeout: '1s' })
      cache.on('error', () => {})
      const [plain, users] = [keyvOver(cache), keyvOver(cache, 'users')]
      await Promise.all([plain.set('7', 'old'), users.set('7', 'Ada')])
      const cut = { what: 'cut' } as const
      redis().proxy.begin(cut)
      onTestFinished(() => redis().proxy.end(cut))
      await expect(plain.clear()).rejects.toThrow()
      redis().proxy.end(cut)
      const read = () => Promise.all([plain.get('7'), users.get('7')])
      await expect.poll(read, { timeout: 20_000 }).toEqual([undefined, 'Ada'])
    })
  }
})
