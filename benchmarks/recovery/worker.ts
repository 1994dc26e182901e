/** The application process. It's the only client, so it performs the recovery while serving its own traffic. */
import { setTimeout as sleep } from 'node:timers/promises'
import { DistributedCache } from '@mtaio/distributed'
import { serve } from '../measure/worker-process.js'
import { until } from '../test-support.js'
import { FLOOD } from './entries.js'

export interface Tally {
  calls: number
  failed: number
  oldValues: number
}

/** Each user has one key, and pauses after each call. Together they make up to 100 calls per second. */
const USERS = 10
const PAUSE_MS = 100
const CALLS_PER_WRITE = 5

export class Worker {
  readonly #cache: DistributedCache<number>
  #tally: Tally = { calls: 0, failed: 0, oldValues: 0 }
  #hasOverflowed = false

  constructor(nodes: string[]) {
    this.#cache = new DistributedCache({ nodes, defaultTtl: '1d' })
    this.#cache.on('error', (error) => {
      this.#hasOverflowed ||= (error as { code?: string }).code === 'QUEUE_FULL'
    })
  }

  async startTraffic(): Promise<void> {
    await this.#cache.start()
    for (let user = 0; user < USERS; user++) void this.#keepCalling(`user:${user}`)
  }

  /** Returns the tally of the calls that began since the last one was taken. */
  takeTally(): Tally {
    const tally = this.#tally
    this.#tally = { calls: 0, failed: 0, oldValues: 0 }
    return tally
  }

  cpuMicros(): number {
    const { user, system } = process.cpuUsage()
    return user + system
  }

  /**
   * Deletes enough keys to overflow the retry queue. The deletes are queued even if the call rejects.
   *
   * @param timeout - in seconds
   */
  async flood(timeout: number): Promise<void> {
    await Promise.allSettled([this.#cache.with({ timeout }).deleteMany(FLOOD)])
    await until(async () => this.#hasOverflowed)
  }

  async repair(): Promise<void> {
    await this.#cache.repair()
  }

  /** Whether all servers are up and their retry queues are empty. */
  hasDelivered(): boolean {
    return this.#cache.getStats().nodes.every(({ up, hints }) => up && hints === 0)
  }

  async #keepCalling(key: string): Promise<never> {
    let written = 0
    for (let call = 0; ; call++) {
      const tally = this.#tally
      tally.calls++
      try {
        if (call % CALLS_PER_WRITE === 0) {
          await this.#cache.set(key, call)
          written = call
        } else if (((await this.#cache.get(key)) ?? written) < written) tally.oldValues++
      } catch {
        tally.failed++
      }
      await sleep(PAUSE_MS)
    }
  }
}

await serve((nodes: string[]) => new Worker(nodes))
