/** The operations that the disk cache benchmark measures. */
import { seededRandom } from '../measure/random.js'
import type { FileCache } from './contenders.js'

export const CELLS = ['get', 'set, new key', 'set, same key', '64 sets at once'] as const
export type CellName = (typeof CELLS)[number]

export const CONCURRENT = 64
const VALUE_BYTES = 200

/**
 * Sequential keys are inserted into the same index page, while scattered keys, such as hashes, touch different pages.
 */
const KEYS = {
  scattered: (id: number): string => `user:${Math.imul(id, 0x9e3779b1) >>> 0}`,
  counted: (id: number): string => `user:${id}`,
}
export type KeyOrder = keyof typeof KEYS

/** Builds a value with 200 bytes of JSON. Every value is unique, because SQLite and cacache skip unchanged data. */
function rowOf(id: number, revision: number): object {
  const email = `user${id}@example.com`
  const row = { id, revision, name: 'Ada Lovelace', email, isActive: true, bio: '' }
  row.bio = 'x'.repeat(VALUE_BYTES - EMPTY_ROW - email.length - `${id}${revision}`.length)
  return row
}

const EMPTY_ROW = '{"id":,"revision":,"name":"Ada Lovelace","email":"","isActive":true,"bio":""}'.length

export class Workload {
  readonly #random = seededRandom(1)
  /** The number of initial entries. Reads and overwrites only use these. */
  #filled = 0
  #written = 0
  #revision = 0

  constructor(
    private readonly cache: FileCache,
    private readonly order: KeyOrder,
  ) {}

  async fill(entries: number): Promise<void> {
    while (this.#written < entries) await this.#addConcurrently(Math.min(CONCURRENT, entries - this.#written))
    this.#filled = entries
  }

  /** Runs the operation once, and returns the number of cache calls that it made. */
  async step(cell: CellName): Promise<number> {
    if (cell === '64 sets at once') return this.#addConcurrently(CONCURRENT)
    const id = cell === 'set, new key' ? this.#written++ : this.#random() % this.#filled
    if (cell !== 'get') await this.#set(id)
    else if (((await this.cache.get(KEYS[this.order](id))) as { id: number }).id !== id)
      throw new Error(`${id} is wrong`)
    return 1
  }

  /** Overwrites randomly chosen entries, about once per entry on average. */
  async churn(): Promise<void> {
    for (let done = 0; done < this.#filled; done += CONCURRENT) {
      await Promise.all(Array.from({ length: CONCURRENT }, () => this.#set(this.#random() % this.#filled)))
    }
  }

  async #addConcurrently(count: number): Promise<number> {
    await Promise.all(Array.from({ length: count }, () => this.#set(this.#written++)))
    return count
  }

  #set(id: number): unknown {
    return this.cache.set(KEYS[this.order](id), rowOf(id, this.#revision++))
  }
}
