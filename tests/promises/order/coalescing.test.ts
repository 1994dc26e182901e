/** Unawaited calls share round trips, but have the same results as if each had been awaited. */
import { TTLCache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { CacheConnectionError, CacheSerializationError, CacheValueError } from '@mtaio/exceptions'
import { describe, expect, it } from 'vitest'
import { openGatedCache, randomBelow, turnsOfTheLoop } from '#kit/faults/gated-store.js'
import { cases } from '#kit/random-cases.js'

const TAGGED = { tags: ['t'] }
const never = () => new Promise<never>(() => undefined)

async function keysOf(cache: { keys(): AsyncIterable<string> }) {
  const keys: string[] = []
  for await (const key of cache.keys()) keys.push(key)
  return keys
}

function gate() {
  let open!: () => void
  const opened = new Promise<void>((resolve) => {
    open = resolve
  })
  return { open, opened }
}

/** Store calls that are made together count as one round trip. */
function openCountingCache() {
  let count = 0
  let next: Promise<void> | undefined
  const { cache } = openGatedCache(() => {
    next ??= turnsOfTheLoop(5).then(() => {
      count++
      next = undefined
    })
    return next
  })
  return { cache, roundTrips: () => count }
}

describe('with a store that reorders its calls', () => {
  // biome-ignore format: a table
  const calls: ((cache: any, key: string, tag: string, value: number) => Promise<unknown>)[] = [
    (cache, key, _, value) => cache.set(key, value),
    (cache, key, tag, value) => cache.set(key, value, { tags: [tag] }),
    (cache, key, tag, value) => cache.setMany({ [key]: value, b1: value }, { tags: [tag] }),
    (cache, key, tag, value) => cache.add(key, value, { tags: [tag] }),
    (cache, key) => cache.delete(key),
    (cache, key) => cache.take(key),
    (cache, key) => cache.expire(key),
    (cache, key) => cache.touch(key, 600),
    (cache, key) => cache.increment(key),
    (cache, _, tag) => cache.deleteByTag(tag),
    (cache, _, tag) => cache.expireByTag(tag),
    (cache, key) => cache.deleteByPrefix(key[0]),
    (cache) => cache.clear(),
  ]
  const keys = ['a1', 'a2', 'b1']

  it.each([1, 2, 3, 4, 5, 6, 7, 8])(
    'unawaited writes have the same results as in a local cache (seed %i)',
    async (seed) => {
      const random = randomBelow(seed)
      const { cache } = openGatedCache(() => turnsOfTheLoop(random(4)))
      const local = new TTLCache()
      // The later seeds write one key many times, so that calls are coalesced.
      const isHot = seed > 4
      for (let burst = 0; burst < cases(60); burst++) {
        const steps = Array.from({ length: 2 + random(6) }, () => ({
          call: calls[isHot && random(3) === 0 ? random(2) : random(calls.length)]!,
          key: keys[isHot ? 0 : random(keys.length)]!,
          tag: `t${random(2)}`,
          value: random(1000),
        }))
        const run = async (each: TTLCache | typeof cache) => {
          const answers = steps.map(({ call, key, tag, value }) => call(each, key, tag, value))
          return [await each.getMany(keys), await Promise.all(answers)]
        }
        const story = steps.map(({ call, key, tag }) => `${call} ${key} ${tag}`).join('\n')
        expect(await run(cache), story).toEqual(await run(local))
      }
    },
  )

  it.each([1, 2])(
    'sets mixed with tag invalidations leave the same value as in a local cache (seed %i)',
    async (seed) => {
      const random = randomBelow(seed)
      const { cache } = openGatedCache(() => turnsOfTheLoop(random(4)))
      const local = new TTLCache()
      const failing = () => Promise.reject(new Error('down'))
      for (let burst = 0; burst < cases(60); burst++) {
        const steps = Array.from({ length: 4 + random(12) }, (_, index) => ({
          name: index % 2 === 0 ? 'set' : ['set', 'deleteByTag', 'expireByTag', 'expireByTag'][random(4)]!,
          tag: random(8) === 0 ? 'u' : 't',
        }))
        const run = async (each: any) => {
          await each.delete('k')
          await Promise.all(
            steps.map(({ name, tag }, i) => (name === 'set' ? each.set('k', i, { tags: [tag] }) : each[name](tag))),
          )
          return [await each.get('k'), await each.getOrSet('k', failing, { staleIfError: '1h' }).catch(() => 'gone')]
        }
        expect(await run(cache), JSON.stringify(steps)).toEqual(await run(local))
      }
    },
  )

  it.each([1, 2, 3, 4])(
    'a stream of overlapping calls returns the same results as a local cache (seed %i)',
    async (seed) => {
      const random = randomBelow(seed)
      const { cache } = openGatedCache(
        () => turnsOfTheLoop(random(6)),
        seed === 1 ? { encryption: Buffer.alloc(32, 1) } : {},
      )
      const local = new TTLCache()
      // biome-ignore format: a table
      const calls: ((cache: any, key: string, tags: string[], value: number) => Promise<unknown>)[] = [
    (cache, key, tags, value) => cache.set(key, value, { tags }),
    (cache, key, tags, value) => cache.add(key, value, { tags }),
    (cache, key, tags, value) => cache.add(key, `text ${value}`, { tags }),
    (cache, key) => cache.increment(key).catch((error: Error) => error.name),
    (cache, key) => cache.increment(key, 0.25, { ttl: 900 }).catch((error: Error) => error.name),
    (cache, key) => cache.touch(key, 600),
    (cache, key) => cache.take(key),
    (cache, key) => cache.delete(key),
    (cache, key) => cache.expire(key),
    (cache, _, tags) => cache.deleteByTag(tags),
    (cache, _, tags) => cache.expireByTag(tags),
    (cache, key, _, value) => (value % 2 ? cache.clear() : cache.deleteByPrefix(key)),
  ]
      const keys = ['a', 'ab', 'b']
      for (let burst = 0; burst < cases(25); burst++) {
        const story: string[] = []
        const [answers, expected]: Promise<unknown>[][] = [[], []]
        for (let value = 0; value < 40; value++) {
          const [index, key, tags] = [
            random(calls.length),
            keys[random(3)]!,
            [[], ['t'], ['u'], ['t', 'u']][random(4)]!,
          ]
          story.push(`${value}: call ${index} of ${key} [${tags}]`)
          answers!.push(calls[index]!(cache, key, tags, value))
          expected!.push(calls[index]!(local, key, tags, value))
          if (random(4) === 0) await turnsOfTheLoop(random(4))
        }
        answers!.push(cache.getMany(keys))
        expected!.push(local.getMany(keys))
        expect(await Promise.all(answers!), story.join('\n')).toEqual(await Promise.all(expected!))
      }
    },
  )

  it('calls keep their order when an earlier write has to compress its value', async () => {
    const { cache } = openGatedCache(undefined, { compression: true })
    const large = 'large'.repeat(10_000)
    const followers: [() => Promise<unknown>, unknown][] = [
      [() => cache.set('k', 'small'), 'small'],
      [() => cache.delete('k'), undefined],
      [() => cache.deleteByTag('t'), undefined],
      [() => cache.clear(), undefined],
      [() => expect(cache.take('k')).resolves.toBe(large), undefined],
      [() => cache.touch('k', 60), large],
    ]
    for (const [follow, expected] of followers) {
      const [, , read] = await Promise.all([cache.set('k', large, { tags: ['t'] }), follow(), cache.get('k')])
      expect([read, await cache.get('k')]).toEqual([expected, expected])
    }
  })

  it('coalesced writes emit their events in call order', async () => {
    const { cache } = openGatedCache()
    const events: unknown[] = []
    cache.on('set', (_, value) => events.push(value))
    cache.on('delete', () => events.push('deleted'))
    // biome-ignore format: a list
    await Promise.all([
      cache.set('k', 0), cache.set('k', 1), cache.delete('k'), cache.add('k', 2), cache.setMany({ k: 3 }),
      cache.increment('k'), cache.take('k'), cache.set('k', 5),
    ])
    expect(events).toEqual([0, 1, 'deleted', 2, 3, 4, 'deleted', 5])
  })

  it('a write keeps its order during async schema validation, and is skipped if validation fails', async () => {
    const { cache } = openGatedCache()
    const validate = async (value: any) => {
      await turnsOfTheLoop(3)
      return value > 0 ? { value } : { issues: [{ message: 'not positive' }] }
    }
    const slow = { '~standard': { version: 1, validate } } as const
    const checked = cache.namespace('n', { schema: slow })
    await Promise.all([checked.set('a', 1), checked.setMany({ b: 1 }), checked.add('c', 1), checked.clear()])
    expect([...(await checked.getMany(['a', 'b', 'c'])).values()]).toEqual([undefined, undefined, undefined])
    const results = await Promise.allSettled([1, 2, -1].map((value) => checked.set('a', value)))
    expect(results.map(({ status }) => status)).toEqual(['fulfilled', 'fulfilled', 'rejected'])
    await expect(checked.setMany({ a: 3, b: -1 })).rejects.toThrow(CacheValueError)
    expect(await checked.get('a')).toBe(2)
  })
})

describe('queuing and coalescing concurrent calls:', () => {
  it('100 deletes, sets, and gets of one key need fewer than 20 store writes', async () => {
    const { cache, calls } = openGatedCache()
    await Promise.all(
      Array.from({ length: 100 }, (_, i) => [cache.delete('k'), cache.set('k', i), cache.get('k')]).flat(),
    )
    expect(await cache.get('k')).toBe(99)
    expect(calls.filter(({ method }) => method !== 'read').length).toBeLessThan(20)
  })

  it.each([
    ['deleteByTag', 't'],
    ['expireByTag', 't'],
    ['deleteByPrefix', 'k'],
  ] as const)('writes that alternate with %s do not wait for each other', async (invalidate, name) => {
    const { cache, roundTrips } = openCountingCache()
    await Promise.all(
      Array.from({ length: 100 }, (_, i) => [cache[invalidate](name), cache.set(`k${i}`, i, TAGGED)]).flat(),
    )
    expect(roundTrips()).toBeLessThan(40)
    expect(await keysOf(cache)).toEqual(['k99'])
  })

  it.each([
    ['deleteByTag', 'loaded'],
    ['expireByTag', 99],
    ['clear', 'loaded'],
  ] as const)('writes of one key that alternate with %s share their round trips', async (invalidate, stale) => {
    const { cache, roundTrips } = openCountingCache()
    const pair = (i: number) => [
      cache.set('k', -1, TAGGED),
      cache.set('k', i, TAGGED),
      invalidate === 'clear' ? cache.clear() : cache[invalidate]('t'),
    ]
    await Promise.all(Array.from({ length: 100 }, (_, i) => pair(i)).flat())
    expect(roundTrips()).toBeLessThan(40)
    expect(await cache.get('k')).toBeUndefined()
    expect(await cache.getOrSet('k', () => 'loaded', { staleWhileRevalidate: '1h' })).toBe(stale)
  })

  it('an add is never merged into an unconditional write, which a store might send twice', async () => {
    const { cache, calls } = openGatedCache()
    await Promise.all([cache.set('k', 1), cache.set('k', 2), cache.take('k'), cache.add('k', 3)])
    expect(calls.map(({ method }) => method)).toEqual(['write', 'remove', 'read', 'replace'])
  })

  it('a value written between deleteByTag and expireByTag remains available as stale', async () => {
    const { cache } = openGatedCache(({ subject }: any) => turnsOfTheLoop(subject.kind === 'delete-tags' ? 5 : 0))
    await Promise.all([cache.deleteByTag('t'), cache.set('k', 'stale', TAGGED), cache.expireByTag('t')])
    expect(await cache.getOrSet('k', () => 'new', { staleWhileRevalidate: '1h' })).toBe('stale')
  })

  it('one of 100 transactions on a key commits, and the rest conflict within a few round trips', async () => {
    const { cache, roundTrips } = openCountingCache()
    await cache.set('stock', 100)
    const buy = () => cache.transaction(async (txn) => txn.set('stock', ((await txn.get('stock')) as number) - 1))
    const results = await Promise.allSettled(Array.from({ length: 100 }, buy))
    expect(results.filter((each) => each.status === 'rejected' && each.reason.code === 'CONFLICT')).toHaveLength(99)
    expect(roundTrips()).toBeLessThan(10)
    expect(await cache.get('stock')).toBe(99)
  })

  it('transactions that only read a common key do not wait for each other', async () => {
    const { cache, roundTrips } = openCountingCache()
    await cache.set('rate', 2)
    const copy = (i: number) => cache.transaction(async (txn) => txn.set(`k${i}`, await txn.get('rate')))
    await Promise.all(Array.from({ length: 100 }, (_, i) => copy(i)))
    expect(roundTrips()).toBeLessThan(10)
    expect(await keysOf(cache)).toHaveLength(101)
  })

  it('100 transactions that read or write a shared key finish in fewer than 20 round trips', async () => {
    const { cache, roundTrips } = openCountingCache()
    await cache.set('stock', 100)
    const copy = (i: number) =>
      cache.transaction(async (txn) => txn.set(i % 2 ? 'stock' : `k${i}`, ((await txn.get('stock')) as number) - 1))
    await Promise.allSettled(Array.from({ length: 100 }, (_, i) => copy(i)))
    expect(roundTrips()).toBeLessThan(20)
    expect(await cache.get('stock')).toBe(99)
  })

  it('a commit stays in call order with other operations on the keys that it read', async () => {
    const { cache } = openGatedCache(({ method }) => turnsOfTheLoop({ commit: 5, remove: 10 }[method] ?? 0))
    await cache.setMany({ from: 1, to: 0 })
    const [first, second] = [cache.transaction(), cache.transaction()]
    await first.set('to', ((await first.get('from')) as number) + ((await first.get('to')) as number))
    const calls = [first.commit(), cache.get('to'), cache.set('from', 2)]
    expect(await Promise.all(calls)).toEqual([undefined, 1, undefined])
    await second.set('to', await second.get('from'))
    const deletion = cache.delete('from')
    await expect(second.commit()).rejects.toMatchObject({ code: 'CONFLICT' })
    await deletion
  })

  it('a slow tag invalidation blocks only the entries with that tag', async () => {
    const { open, opened } = gate()
    const { cache } = openGatedCache(({ method }) => (method === 'invalidate' ? opened : undefined))
    await cache.setMany([
      ['tagged', 1, TAGGED],
      ['other', 1, { tags: ['u'] }],
    ])
    const [invalidation, read] = [cache.deleteByTag('t'), cache.get('tagged')]
    expect([await cache.get('other'), await cache.increment('other'), await cache.delete('other')]).toEqual([
      1,
      2,
      true,
    ])
    open()
    expect(await Promise.all([invalidation, read])).toEqual([undefined, undefined])
  })

  it('a tag invalidation stops waiting for a hung delete of a key whose tags are unknown', async () => {
    const clock = new ManualClock()
    const { open, opened } = gate()
    const { cache } = openGatedCache(({ method }) => (method === 'remove' ? opened : undefined), { clock })
    await cache.set('k', 1, TAGGED)
    const [stuck, invalidation] = [cache.delete('elsewhere'), cache.deleteByTag('t')]
    await clock.advance(500)
    await invalidation
    expect(await cache.get('k')).toBeUndefined()
    open()
    await stuck
  })
})

describe('a failed write', () => {
  const down = new CacheConnectionError('down')

  it('removes the old value if the codec or the store rejects the new one', async () => {
    const { cache } = openGatedCache(undefined, { maxBytes: '1mb' })
    await cache.setMany({ a: 'old', b: 'old', c: 'old', d: 'old', e: 'old' })
    await expect(cache.set('a', never)).rejects.toThrow(CacheSerializationError)
    await expect(cache.setMany({ b: 'new', c: never })).rejects.toThrow(CacheSerializationError)
    await expect(cache.set('d', 'x'.repeat(2 ** 21))).rejects.toThrow(CacheValueError)
    const writes = await Promise.allSettled(['one', 'two', 'x'.repeat(2 ** 21)].map((value) => cache.set('e', value)))
    expect(writes.map(({ status }) => status)).toEqual(['fulfilled', 'fulfilled', 'rejected'])
    expect(await keysOf(cache)).toEqual([])
  })

  it("keeps the old value if it's a touch, increment, or add, or has invalid arguments", async () => {
    const { cache } = openGatedCache(({ method }) =>
      /touch|increment/.test(method) ? Promise.reject(down) : undefined,
    )
    await cache.set('k', 1)
    const failures = [cache.touch('k', 5), cache.increment('k'), cache.add('k', never), cache.set('k', never, 'soon')]
    for (const { status } of await Promise.allSettled([...failures, cache.set('k', undefined)]))
      expect(status).toBe('rejected')
    expect(await cache.get('k')).toBe(1)
  })
})

it.each<[string, (cache: any) => Promise<unknown>]>([
  ['take', (cache) => cache.take('k')],
  ['expire', (cache) => cache.expire('k')],
  ['add', (cache) => cache.add('k', 1)],
  ['increment', (cache) => cache.increment('k')],
  ['a commit', (cache) => cache.transaction((txn: any) => txn.set('k', 1))],
])('%s clears a cached loader error (errorTtl), so getOrSet loads again during an outage', async (_, change) => {
  let isDown = false
  const { cache } = openGatedCache(() => (isDown ? Promise.reject(new CacheConnectionError('down')) : undefined))
  cache.on('error', () => undefined)
  const options = { errorTtl: '1h' }
  await expect(cache.getOrSet('k', () => Promise.reject(new Error('old')), options)).rejects.toThrow('old')
  await change(cache)
  isDown = true
  expect(await cache.getOrSet('k', () => 'new', options)).toBe('new')
})
