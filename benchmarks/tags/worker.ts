/** Runs the client in its own process, to isolate its memory use. Entry `i` has the tag `user:i`. */
import { DistributedCache } from '@mtaio/distributed'
import { bytesHeld } from '../measure/bytes-held.js'
import { serve } from '../measure/worker-process.js'

export interface Settings {
  readonly port: number
  readonly tags: number
  readonly ttlSeconds: number | 'forever'
}

const BATCH = 500
/** Entries with tags that are never invalidated. */
const BYSTANDERS = 1000
const VALUE = 'v'.repeat(100)

export class Worker {
  readonly #cache: DistributedCache<string>

  constructor(private readonly settings: Settings) {
    const { port, ttlSeconds } = settings
    const defaultTtl = ttlSeconds === 'forever' ? Number.POSITIVE_INFINITY : ttlSeconds
    this.#cache = new DistributedCache({ nodes: `127.0.0.1:${port}`, defaultTtl, operationTimeout: 30 })
  }

  /** Writing these also connects and warms up the client, so that neither counts toward the memory used by tags. */
  async writeBystanders(): Promise<void> {
    await inBatches(BYSTANDERS, (ids) =>
      Promise.all(ids.map((id) => this.#cache.set(`order:${id}`, VALUE, { tags: [`order:${id}`], ttl: '1h' }))),
    )
    await this.#expect('order', BYSTANDERS, VALUE)
  }

  /** @throws Error if an entry cannot be read afterwards */
  async write(): Promise<void> {
    await inBatches(this.settings.tags, (ids) =>
      Promise.all(ids.map((id) => this.#cache.set(`profile:${id}`, VALUE, { tags: [`user:${id}`] }))),
    )
    await this.#expect('profile', this.settings.tags, VALUE)
  }

  /** @throws Error if an entry is left, or a bystander is gone */
  async invalidate(): Promise<void> {
    await inBatches(this.settings.tags, (ids) => this.#cache.deleteByTag(ids.map((id) => `user:${id}`)))
    await this.#expect('profile', this.settings.tags, undefined)
    await this.#expect('order', BYSTANDERS, VALUE)
  }

  bytesHeld(): Promise<number> {
    return bytesHeld()
  }

  #expect(prefix: string, count: number, expected: string | undefined): Promise<void> {
    return inBatches(count, async (ids) => {
      for (const [key, value] of await this.#cache.getMany(ids.map((id) => `${prefix}:${id}`))) {
        if (value !== expected) throw new Error(`${key} is ${value === undefined ? 'gone' : 'still there'}`)
      }
    })
  }
}

async function inBatches(count: number, run: (ids: number[]) => Promise<unknown>): Promise<void> {
  for (let from = 0; from < count; from += BATCH) {
    await run(Array.from({ length: Math.min(BATCH, count - from) }, (_, offset) => from + offset))
  }
}

await serve((settings: Settings) => new Worker(settings))
