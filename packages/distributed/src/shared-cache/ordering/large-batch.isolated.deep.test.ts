/** Tests calls made during a batch so large that most of its keys haven't been queued yet. */
import { TTLCache } from '@mtaio/core'
import { expect, it } from 'vitest'
import { openGatedCache, randomBelow, turnsOfTheLoop } from '#kit/faults/gated-store.js'
import { CHUNK_SIZE } from '../batch.js'
import { stateOf } from '../interop/internals.js'

const FILLERS = Array.from({ length: 2 * CHUNK_SIZE + 50 }, (_, i) => `filler${i}`)
const KEYS = ['a1', 'a2', 'b1', 'b2']

it.each([1, 2, 3])(
  'unawaited calls during a very large batch have the same results as in a local cache (seed %i)',
  async (seed) => {
    const random = randomBelow(seed)
    // Filler keys only pad the batch, so they aren't written to SQLite.
    const isFiller = (subject: unknown): boolean => String(subject).startsWith('filler')
    const { cache: root } = openGatedCache(({ subject }) => turnsOfTheLoop(isFiller(subject) ? 1 : random(4)), {
      deliver: async (_, send, subject) => (isFiller(subject) ? false : send()),
    })
    const localRoot = new TTLCache({ maxSize: 100_000 })
    const all = [...FILLERS, ...KEYS]
    // biome-ignore format: a table
    const batches: ((cache: any, tag: string, value: number) => Promise<unknown>)[] = [
    (cache, tag, value) => cache.setMany(all.map((key) => [key, value, { tags: key.endsWith('1') ? [tag] : [] }])),
    (cache) => cache.deleteMany(all, { each: true }).then((found: any) => KEYS.map((key) => found.get(key))),
  ]
    // biome-ignore format: a table
    const calls: ((cache: any, key: string, tag: string, value: number, root: any) => Promise<unknown>)[] = [
    (cache, key, tag, value) => cache.set(key, value, { tags: [tag] }),
    (cache, key, _, value) => cache.add(key, value),
    (cache, key) => cache.increment(key),
    (cache, key) => cache.take(key),
    (cache, _, tag) => cache.deleteByTag(tag),
    (cache, key) => cache.deleteByPrefix(key[0]),
    (_cache, _key, _tag, _value, parent) => parent.clear(),
  ]
    const listed = async (cache: any) => {
      const keys: string[] = []
      for await (const key of cache.keys({ prefix: 'b' })) keys.push(key)
      return keys.sort()
    }
    for (let burst = 0; burst < 12; burst++) {
      const steps = Array.from({ length: 4 }, (_, index) => ({
        batch: index === 1 || random(6) === 0 ? batches[random(3) === 0 ? 1 : 0] : undefined,
        call: calls[random(calls.length)]!,
        key: KEYS[random(KEYS.length)]!,
        tag: `t${random(2)}`,
        value: random(1000),
      }))
      const run = async (parent: any) => {
        const cache = parent.namespace('inner')
        const answers = steps.map(({ batch, call, key, tag, value }) =>
          batch ? batch(cache, tag, value) : call(cache, key, tag, value, parent),
        )
        const seen = await (burst % 2 === 0 ? listed(cache) : cache.getMany(KEYS))
        return [seen, await Promise.all(answers), await cache.getMany(KEYS)]
      }
      const story = steps.map(({ batch, call, key, tag }) => `${batch ?? call} ${key} ${tag}`).join('\n')
      expect(await run(root), story).toEqual(await run(localRoot))
    }
    await root.close()
    const { reserve, budget, batchBudget } = stateOf(root, 'the test').entries.client.admission
    expect([reserve.bytes, budget.bytes, batchBudget.bytes]).toEqual([0, 0, 0])
  },
)
