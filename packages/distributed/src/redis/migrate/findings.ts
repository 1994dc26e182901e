/**
 * What a migration has learned about a cache. The evidence disappears as records are converted and keys expire, so the
 * findings are kept on the servers until the migration is done. A second run then decides as the first one would have.
 */
import { type Command, type Reply, textOf } from '../transport/protocol/reply.js'

/**
 * - `'format-0'`, `'format-1'`: The cache has definitely been used in that format.
 * - `'doubt'`: A client of format 2 may have invalidated old entries, which leaves no lasting trace.
 */
export type Finding = 'format-0' | 'format-1' | 'doubt'

export class Findings {
  readonly #found = new Set<string>()
  readonly #key: string
  #savedCount = 0
  #saving: Promise<unknown> = Promise.resolve()

  constructor(
    root: string,
    private readonly requestAll: (command: Command) => Promise<Reply[]>,
  ) {
    this.#key = `${root}#//migration`
  }

  get isEmpty(): boolean {
    return this.#found.size === 0
  }

  has(finding: Finding): boolean {
    return this.#found.has(finding)
  }

  add(finding: Finding): void {
    this.#found.add(finding)
  }

  /** Adds the findings of earlier runs that didn't finish. */
  async load(): Promise<void> {
    const stored = await this.requestAll(['GET', this.#key])
    for (const reply of stored) {
      if (reply !== null) for (const finding of textOf(reply).split(' ')) this.#found.add(finding)
    }
  }

  /** Stores any new findings. Their key has no TTL, which also protects it from the `volatile-*` eviction policies. */
  async save(): Promise<void> {
    if (this.#found.size > this.#savedCount) {
      this.#savedCount = this.#found.size
      const text = [...this.#found].join(' ')
      this.#saving = this.#saving.then(() => this.requestAll(['SET', this.#key, text]))
    }
    await this.#saving
  }

  async erase(): Promise<void> {
    await this.requestAll(['DEL', this.#key])
  }
}
