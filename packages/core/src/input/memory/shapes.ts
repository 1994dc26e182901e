/**
 * Decides which entry pays for a *shape*, which is an object's list of property names.
 *
 * V8 creates hidden classes for each shape, which take about ten times as much memory as the fields of one object. That
 * is negligible for rows, which share a shape, but not for objects that are keyed by codes or IDs, which each have their
 * own. The names don't tell the two apart, so the first cache key that uses a shape pays for it.
 */
import { hashString } from '../../collections/key-index.js'
import { RecentMap } from '../../collections/recent-map.js'

/**
 * A shape that's still remembered after its payer was evicted is charged to nobody. So only shapes that add up to this
 * fraction of the limit are remembered, or `FEWEST_BYTES` if that's more, which covers most programs' own shapes.
 */
const SHARE_OF_LIMIT = 1 / 16
const FEWEST_BYTES = 256 * 1024

export class Shapes {
  /** The hash of the key that pays for each shape. The key itself could keep a much larger string in memory. */
  readonly #payers: RecentMap<number>

  constructor(limit: number) {
    this.#payers = new RecentMap(Math.max(FEWEST_BYTES, SHARE_OF_LIMIT * limit))
  }

  /**
   * Whether the entry with this key pays for a shape. It pays on every write, because each replaces its weight.
   *
   * @param shape - The property names, joined into one string.
   * @param bytes - The size of its hidden classes.
   */
  isPaidBy(key: string, shape: string, bytes: number): boolean {
    const hash = hashString(key, 0)
    const payer = this.#payers.get(shape)
    if (payer !== undefined) return payer === hash
    this.#payers.set(shape, hash, bytes + shape.length)
    return true
  }
}
