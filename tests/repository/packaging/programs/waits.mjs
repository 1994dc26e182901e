/**
 * Waits in one way, and prints the result as JSON. Nothing but the cache keeps the process alive while it waits, and the process must
 * then end by itself, although the cache is still open.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { args, load } from './load.mjs'

const [wait, url, namespace, scripts] = args
const { systemClock, withLock } = await load('@mtaio/core')
const { createCache, DistributedCache } = await load('@mtaio/distributed')

const OPTIONS = { namespace, operationTimeout: 60 }
/** Long enough for a script that has arrived to reach its first pause, ms. */
const HOLD = 200

/**
 * Holds the other scripts up once they have all arrived.
 *
 * @param {import('@mtaio/core').Cache} cache
 * @returns {Promise<number>} how many scripts have done this work. The count is right only if they do it one at a time.
 */
async function work(cache) {
  const done = await cache.get('done', 0)
  while ((await cache.get('arrived')) < Number(scripts)) await sleep(20)
  await sleep(HOLD)
  await cache.set('done', done + 1)
  return done + 1
}

/** @type {Record<string, () => Promise<unknown>>} */
const WAITS = {
  async lock() {
    const cache = createCache(url, OPTIONS)
    await cache.increment('arrived')
    return withLock(cache, 'job', () => work(cache), { timeout: '1h' })
  },

  async load() {
    const cache = createCache(url, OPTIONS)
    await cache.increment('arrived')
    const countedLoad = () => work(cache).then(() => cache.increment('loads'))
    return cache.getOrSet('report', countedLoad, { singleFlight: 'cluster', lease: '1h' })
  },

  async retry() {
    const wrapper = { now: systemClock.now, setTimer: (fire, delay) => systemClock.setTimer(fire, delay) }
    const other = createCache(url, OPTIONS)
    const attempts = []
    for (const clock of [undefined, systemClock, wrapper]) {
      let attempt = 0
      const conflicting = async (txn) => {
        await txn.set('stock', (await txn.get('stock', 0)) - 1)
        if (++attempt < 5) await other.set('stock', attempt)
      }
      await createCache(url, { ...OPTIONS, clock }).transaction(conflicting, { retries: 10 })
      attempts.push(attempt)
    }
    return attempts
  },

  async close() {
    const cache = createCache(url, OPTIONS)
    for (let count = 0; count < 50; count++) void cache.increment('count')
    await cache.close()
    return createCache(url, OPTIONS).get('count')
  },

  async repair() {
    const [first, second] = url.split(',')
    const cache = new DistributedCache({ ...OPTIONS, nodes: [first, second] })
    for (let key = 0; key < 20; key++) await cache.set(String(key), key)
    const { compared } = await cache.repair()
    return compared
  },
}

console.log(JSON.stringify(await WAITS[wait]()))
