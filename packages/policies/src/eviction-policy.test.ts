import { CacheConfigError } from '@mtaio/exceptions'
import { describe, expect, it } from 'vitest'
import * as index from './index.js'
import { createPolicy, EvictionPolicy, type PolicyFactory } from './index.js'

describe('createPolicy', () => {
  it('creates FIFO, LRU, and LFU policies that pick the expected victims', () => {
    const victims = [EvictionPolicy.FIFO, EvictionPolicy.LRU, EvictionPolicy.LFU].map((choice) => {
      const policy = createPolicy(choice, 10)
      for (const slot of [1, 2, 3]) policy.onInsert(slot, slot, 1)
      for (const slot of [1, 1, 1, 3, 3, 2]) policy.onHit(slot)
      policy.onHit(1)
      return policy.victim()
    })
    expect(victims).toEqual([1, 3, 2])
  })

  it('calls a factory with the capacity and returns its policy', () => {
    const made = index.lru(1)
    const capacities: number[] = []
    const factory: PolicyFactory = (capacity) => {
      capacities.push(capacity)
      return made
    }
    expect(createPolicy(factory, 17)).toBe(made)
    expect(createPolicy(factory, Number.POSITIVE_INFINITY)).toBe(made)
    expect(capacities).toEqual([17, Number.POSITIVE_INFINITY])
  })

  it.each([null, undefined, index.lru(1), () => undefined, () => ({})])(
    'rejects an invalid policy with an error that lists the policies to import',
    (choice) => {
      const attempt = () => createPolicy(choice as never, 10)
      expect(attempt).toThrow(CacheConfigError)
      const { message } = (() => {
        try {
          return attempt() as never
        } catch (error) {
          return error as Error
        }
      })()
      expect(message).toContain(String(choice).slice(0, 40))
      expect(message.length).toBeLessThan(250)
      const imports = /import \{ (.*) \} from '@mtaio\/core'/.exec(message)?.[1]?.split(', ') ?? []
      expect(imports.length).toBe(4)
      for (const name of imports) expect(index).toHaveProperty(name)
    },
  )

  it("wraps a factory's error, and suggests a factory when given a class", () => {
    const cause = new RangeError('too small')
    const factory = () => {
      throw cause
    }
    expect(() => createPolicy(factory, 1)).toThrow(expect.objectContaining({ code: 'INVALID_CONFIG', cause }))
    expect(() => createPolicy(class {} as unknown as PolicyFactory, 10)).toThrow(/or \(\) => new MyPolicy\(\)$/)
  })
})

describe('policy names', () => {
  it('are case-insensitive and ignore separators', () => {
    const names = ['LRU', ' lfu ', 'Fifo', 'SIEVE', 's3fifo', 'S3_FIFO', 'wTinyLfu', 'w-tinylfu', 'adaptive']
    const { lru, lfu, fifo, sieve, s3Fifo, wTinyLfu, adaptive } = index
    expect(names.map(index.policyNamed)).toEqual([lru, lfu, fifo, sieve, s3Fifo, s3Fifo, wTinyLfu, wTinyLfu, adaptive])
  })

  it.each(['', 'lrru', 'constructor', 'x'.repeat(100_000)])('are listed in the error for an unknown name', (name) => {
    expect(() => createPolicy(name as never, 10)).toThrow(/^evictionPolicy cannot be '.{0,40}': the names are lru, /)
  })

  it('in EvictionPolicy each create the matching policy', () => {
    const { SIEVE, S3FIFO, WTinyLFU, ADAPTIVE } = EvictionPolicy
    expect(Object.keys(EvictionPolicy)).toEqual(['LRU', 'LFU', 'FIFO'])
    const made = [...Object.values(EvictionPolicy), SIEVE, S3FIFO, WTinyLFU, ADAPTIVE].map(
      (choice) => createPolicy(choice, 10).constructor.name,
    )
    expect(made).toEqual(['LRU', 'LFU', 'FIFO', 'SIEVE', 'S3FIFO', 'WTinyLFU', 'Adaptive'])
  })
})
