/** Steady `getOrSet` traffic through a brief overload of the link to one server, with a source that can't carry it all. */
import { expect } from 'vitest'
import { SeededRandom } from '../../../simulation/src/seeded-random.js'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from './bystanders.js'
import { type LimitedLink, onLimitedLink } from './limited-link.js'
import type { Settings, Testbed } from './virtual-time.js'

export interface Overload {
  /** For four seconds, the link loses 70% of its bandwidth, the traffic triples, or the server stops. */
  readonly trigger: 'dip' | 'spike' | 'stall'
  /** The bytes per value. */
  readonly size: number
  /** The fraction of the link that healthy traffic uses. */
  readonly busy: number
  /** The calls per second, from all clients together. */
  readonly rate: number
  /** How many calls each request makes at once. */
  readonly together: number
  readonly seed: number
  readonly loading?: Settings['loading']
  readonly hasOwnClient?: boolean
}

export interface Outcome {
  /** The seconds from the trigger's end until hits have returned for good, or `Infinity` if they never did. */
  readonly recovery: number
  /** The bytes requested per call from the trigger until the recovery, as a multiple of what a healthy call requests. */
  readonly valuesPerCall: number
}

const CLIENTS = 4
const KEYS = 200
/** The fraction of calls that ask for a key that was never cached. */
const NEW_KEYS = 0.02
export const TRIGGER_SECONDS = 4
const MAX_RECOVERY_SECONDS = 60
/** Hits have returned once, for this many `seconds` in a row, this `fraction` of cached keys is served `within` ms. */
const HEALTHY = { seconds: 3, fraction: 0.95, within: 500 }
/** The source carries this `fraction` of the normal traffic. A query takes `queryTime` ms, and waits `maxWait` at most. */
const SOURCE = { fraction: 0.3, queryTime: 60, maxWait: 3000 }

/** Runs an overload, and checks that unrelated entries and sessions survive it. */
export function runOverload(overload: Overload): Promise<Outcome> {
  const { trigger, busy, rate, seed } = overload
  return onLimitedLink(
    async (link) => {
      const traffic = new Traffic(link, overload)
      await traffic.fillCache()
      await storeBystanders(link.client())
      const healthy = await traffic.runSecond(rate)
      const bandwidth = healthy.bytes / busy
      link.bytesPerSecond = bandwidth

      const seconds: Second[] = []
      if (trigger === 'dip') link.bytesPerSecond *= 0.3
      if (trigger === 'stall') link.server.stop()
      while (seconds.length < TRIGGER_SECONDS) {
        seconds.push(await traffic.runSecond(trigger === 'spike' ? 3 * rate : rate))
      }
      link.bytesPerSecond = bandwidth
      link.server.resume()

      // The last second's calls may still be running.
      const badSeconds = () =>
        seconds.slice(0, -1).findLastIndex((each) => each.hits < HEALTHY.fraction * each.cached) + 1
      const hasRecovered = () => seconds.length > Math.max(badSeconds(), TRIGGER_SECONDS) + HEALTHY.seconds
      while (!hasRecovered() && seconds.length < TRIGGER_SECONDS + MAX_RECOVERY_SECONDS) {
        seconds.push(await traffic.runSecond(rate))
      }
      // After a stall, the server gets the commands that have piled up, so the next second always counts.
      const overloaded = seconds.slice(0, Math.max(badSeconds(), TRIGGER_SECONDS + 1))
      const total = (name: keyof Second) => overloaded.reduce((sum, each) => sum + each[name], 0)
      const recovery = hasRecovered() ? Math.max(0, badSeconds() - TRIGGER_SECONDS) : Number.POSITIVE_INFINITY

      link.bytesPerSecond = Number.POSITIVE_INFINITY
      expect(await countBystanders(link.client())).toEqual(ALL_BYSTANDERS)
      return { recovery, valuesPerCall: total('bytes') / total('calls') / (healthy.bytes / healthy.calls) }
    },
    { seed },
  )
}

/** The calls that started in one second, how many were for cached keys and were prompt hits, and the bytes requested. */
type Second = Record<'calls' | 'cached' | 'hits' | 'bytes', number>

class Traffic {
  readonly #caches
  readonly #random
  readonly #value
  readonly #query
  #nextNewKey = KEYS

  constructor(
    private readonly link: LimitedLink,
    private readonly overload: Overload,
  ) {
    const { seed, size, rate, loading, hasOwnClient } = overload
    this.#caches = Array.from({ length: CLIENTS }, () =>
      link.client({
        loading: { timeout: '10s', ...loading },
        ...(hasOwnClient && { nodes: [{ id: 'own', client: link.ownClient() }] }),
      }),
    )
    this.#random = new SeededRandom(seed)
    this.#value = 'x'.repeat(size)
    this.#query = limitedSource(link.testbed, SOURCE.fraction * rate)
  }

  async fillCache(): Promise<void> {
    await Promise.all(this.#caches.map((cache) => cache.start()))
    await this.#caches[0]!.setMany(new Map(Array.from({ length: KEYS }, (_, id) => [`item ${id}`, this.#value])))
  }

  /** Starts requests throughout one second, without waiting for earlier ones. */
  async runSecond(rate: number): Promise<Second> {
    const { testbed, requestedBytes } = this.link
    const second = { calls: 0, cached: 0, hits: 0, bytes: 0 }
    const requests = rate / this.overload.together
    for (let i = 0; i < requests; i++) {
      testbed.time.schedule(() => this.#request(second), (1000 * (i + this.#random.next())) / requests)
    }
    await testbed.sleep(1000)
    second.bytes = this.link.requestedBytes - requestedBytes
    return second
  }

  #request(second: Second): void {
    const { time } = this.link.testbed
    const cache = this.#random.pick(this.#caches)
    const startedAt = time.now
    for (let i = 0; i < this.overload.together; i++) {
      const isCached = !this.#random.chance(NEW_KEYS)
      const id = isCached ? this.#random.integer(KEYS) : this.#nextNewKey++
      second.calls++
      if (isCached) second.cached++
      const count = (value: unknown) => {
        if (value === this.#value && time.now - startedAt < HEALTHY.within) second.hits++
      }
      cache.getOrSet(`item ${id}`, this.#query).then(count, () => undefined)
    }
  }
}

/** Returns a loader that queues for a connection pool, and fails if it would wait too long. */
function limitedSource(testbed: Testbed, queriesPerSecond: number): () => Promise<string> {
  let freeAt = 0
  return async () => {
    const wait = Math.max(0, freeAt - testbed.time.now)
    if (wait > SOURCE.maxWait) {
      await testbed.sleep(SOURCE.maxWait)
      throw new Error('the pool is exhausted')
    }
    freeAt = testbed.time.now + wait + 1000 / queriesPerSecond
    await testbed.sleep(wait + SOURCE.queryTime)
    return 'loaded'
  }
}
