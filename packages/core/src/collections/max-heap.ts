/** A binary heap whose items can change their scores or be removed in O(log n) time. */
export class MaxHeap<Item> {
  readonly #items: Item[] = []
  readonly #positions = new Map<Item, number>()

  constructor(private readonly scoreOf: (item: Item) => number) {}

  /** An item with the highest score, or `undefined` if the heap is empty. */
  get top(): Item | undefined {
    return this.#items[0]
  }

  /** Adds an item, or moves it after its score has changed. */
  update(item: Item): void {
    this.#settle(item, this.#positions.get(item) ?? this.#items.push(item) - 1)
  }

  /** Removes an item, which must be in the heap. */
  delete(item: Item): void {
    const position = this.#positions.get(item)!
    this.#positions.delete(item)
    const last = this.#items.pop()!
    if (last !== item) this.#settle(last, position)
  }

  /** Moves an item up or down from a position until its parent scores no lower, and its children no higher. */
  #settle(item: Item, from: number): void {
    const items = this.#items
    const score = this.scoreOf(item)
    let position = from
    while (position > 0) {
      const parent = (position - 1) >> 1
      if (this.scoreOf(items[parent]!) >= score) break
      this.#place(items[parent]!, position)
      position = parent
    }
    for (let child = 2 * position + 1; child < items.length; child = 2 * position + 1) {
      if (child + 1 < items.length && this.scoreOf(items[child + 1]!) > this.scoreOf(items[child]!)) child++
      if (this.scoreOf(items[child]!) <= score) break
      this.#place(items[child]!, position)
      position = child
    }
    this.#place(item, position)
  }

  #place(item: Item, position: number): void {
    this.#items[position] = item
    this.#positions.set(item, position)
  }
}
