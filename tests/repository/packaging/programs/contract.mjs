/** Runs the named cases of the contract of every cache on a store, and prints how many have held. */
import { args, load } from './load.mjs'

const [url, namespace, ...names] = args
const { cacheContract, ManualClock } = await load('@mtaio/core/testing')
const { createCache } = await load('@mtaio/distributed')

let held = 0

/** @type {import('@mtaio/core/testing').CacheContractSubject} */
const LOCAL = {
  create(options) {
    const clock = new ManualClock()
    return { cache: createCache(url, { ...options, clock }), advance: (ms) => clock.advance(ms) }
  },
}

/** @type {import('@mtaio/core/testing').CacheContractSubject} */
const SHARED = {
  supports: { exactItems: false, exactTime: false },
  async create(options) {
    let ahead = 0
    const clock = { now: () => performance.now() + ahead }
    const all = { namespace: `${namespace}-${held}`, operationTimeout: 60, clock, ...options }
    const [cache, second] = [createCache(url, all), createCache(url, all)]
    // Both learn the store's time before the test moves their own.
    await Promise.all([cache.start(), second.start()])
    return {
      cache,
      second,
      advance(ms) {
        ahead += ms
      },
    }
  },
}

for (const { name, run } of cacheContract(url === 'memory:' ? LOCAL : SHARED)) {
  if (!names.includes(name)) continue
  await run().catch((cause) => {
    throw new Error(name, { cause })
  })
  held++
}
console.log(held)
