/** Eviction policies that recognize keys by their hashes must not confuse equal keys in different namespaces. */
import { adaptive, LRU, type Policy, type PolicyFactory, s3Fifo, wTinyLfu } from '@mtaio/policies'
import { describe, expect, it } from 'vitest'
import type { SyncCache } from '../../../packages/core/src/api/sync-cache.js'
import { TTLCache } from '../../../packages/core/src/local/ttl-cache.js'

const TENANTS = 50
const REQUESTS = 30_000

type Place = (cache: SyncCache, tenant: string, key: string) => readonly [SyncCache, string]

/** Replays the same requests every time. A few tenants and keys get most of them. */
function hitRate(evictionPolicy: PolicyFactory, place: Place): number {
  const { sync } = new TTLCache({ maxSize: 200, evictionPolicy })
  let seed = 1
  const skewed = (count: number): number => {
    seed = (seed * 48271) % 0x7fffffff
    return Math.floor(count ** (seed / 0x7fffffff))
  }
  let hits = 0
  for (let i = 0; i < REQUESTS; i++) {
    const [cache, key] = place(sync, `tenant-${skewed(TENANTS)}`, `key-${skewed(200)}`)
    if (cache.get(key)) hits++
    else cache.set(key, true)
  }
  return hits / REQUESTS
}

describe('equal keys in different namespaces', () => {
  it.each(Object.entries({ wTinyLfu, adaptive, s3Fifo }))('get the hit rate of prefixed keys with %s', (_, policy) => {
    const prefixed = hitRate(policy, (cache, tenant, key) => [cache, `${tenant}:${key}`])
    const namespaced = hitRate(policy, (cache, tenant, key) => [cache.namespace(tenant), key])
    expect(Math.abs(namespaced - prefixed)).toBeLessThan(0.01)
  })

  it.each<[string, Place]>([
    ['the same key', (cache, tenant) => [cache.namespace(tenant), 'k']],
    ["a key that equals its namespace's name", (cache, tenant) => [cache.namespace(tenant), tenant]],
    ['nested namespaces with the same name', (cache, tenant) => [cache.namespace(tenant).namespace('users'), 'k']],
  ])('get one distinct hash each for a miss, a write, and a resize, given %s', (_, place) => {
    const [missed, inserted]: [number[], number[]] = [[], []]
    const recording = (_capacity: number): Policy => {
      const policy: Policy = new LRU()
      const insert = policy.onInsert.bind(policy)
      const onInsert: Policy['onInsert'] = (slot, hash, weight) => {
        inserted.push(hash)
        insert(slot, hash, weight)
      }
      return Object.assign(policy, { needsHash: true, onInsert, onMiss: (hash: number) => missed.push(hash) })
    }
    const root = new TTLCache({ maxSize: TENANTS, evictionPolicy: recording })
    for (let i = 0; i < TENANTS; i++) {
      const [cache, key] = place(root.sync, `tenant-${i}`, '')
      cache.get(key)
      cache.set(key, true)
    }
    expect(new Set(missed).size).toBe(TENANTS)
    expect(inserted.splice(0)).toEqual(missed)
    root.resize({ maxSize: 2 * TENANTS })
    expect(new Set(inserted)).toEqual(new Set(missed))
  })
})
