/**
 * Buffers row changes until the follower's cursor moves past them. Reading a change doesn't remove it, because a poll
 * can be retried.
 *
 * Each row key (such as `id=7`) is stored once, with the start position of the last transaction that changed it. If
 * there are too many keys, they collapse into a whole-table change, so memory stays bounded regardless of the number or
 * size of transactions.
 */
import { compare, type Position } from './position.js'

interface TableChanges {
  /** The last transaction that changed any row. */
  latest: Position
  /** The last transaction that's treated as having changed every row. */
  whole: Position | undefined
  readonly keys: Map<string, Position>
}

/** Above this many changed row keys, the whole table is treated as changed. PostgreSQL polls use the same limit. */
const MAX_KEYS_PER_TABLE = 10_000
const MAX_KEYS = 50_000

export class Changes<Table> {
  readonly #tables = new Map<Table, TableChanges>()
  #keyCount = 0

  /** @param keys - The changed row keys, such as `id=7`, or `null` if any row may have changed. */
  add(table: Table, transaction: Position, keys: readonly string[] | null): void {
    if (this.isWhole(table, transaction)) return
    const changes = this.#tables.getOrInsertComputed(table, () => ({
      latest: transaction,
      whole: undefined,
      keys: new Map(),
    }))
    changes.latest = transaction
    this.#keyCount -= changes.keys.size
    for (const key of keys ?? []) changes.keys.set(key, transaction)
    if (keys === null || changes.keys.size > Math.min(MAX_KEYS_PER_TABLE, MAX_KEYS - this.#keyCount)) {
      changes.whole = transaction
      changes.keys.clear()
    }
    this.#keyCount += changes.keys.size
  }

  /**
   * Whether the transaction is already treated as changing the whole table, so there's no need to collect its row keys.
   */
  isWhole(table: Table, transaction: Position): boolean {
    return this.#tables.get(table)?.whole === transaction
  }

  /** Whether `transaction`, which must be the most recent one, has changed any table. */
  hasAnyOf(transaction: Position): boolean {
    return [...this.#tables.values()].some(({ latest }) => latest === transaction)
  }

  /** Like `of`, but only for `transaction`, which must be the most recent one. */
  ofTransaction(table: Table, transaction: Position): string[] | null | undefined {
    const changes = this.#tables.get(table)
    if (changes?.latest !== transaction) return undefined
    if (changes.whole === transaction) return null
    return [...changes.keys].flatMap(([key, changedBy]) => (changedBy === transaction ? [key] : []))
  }

  /**
   * Returns the changed rows' keys (such as `id=7`), `null` if any row may have changed, or `undefined` if the table is
   * unchanged.
   */
  of(table: Table): string[] | null | undefined {
    const changes = this.#tables.get(table)
    return changes && (changes.whole ? null : [...changes.keys.keys()])
  }

  get isEmpty(): boolean {
    return this.#tables.size === 0
  }

  forgetBefore(position: Position): void {
    this.#keyCount = 0
    for (const [table, changes] of this.#tables) {
      if (compare(changes.latest, position) < 0) {
        this.#tables.delete(table)
        continue
      }
      if (changes.whole && compare(changes.whole, position) < 0) changes.whole = undefined
      for (const [key, transaction] of changes.keys) if (compare(transaction, position) < 0) changes.keys.delete(key)
      this.#keyCount += changes.keys.size
    }
  }
}
