/** The pieces that the order of calls is made of: a turn, which later calls wait for, and lanes, which find turns by a name. */

/** The place of one change or invalidation in the order. A turn is open from its call until the store has answered. */
export class Turn {
  /** True once no call may join the turn: the turn has begun, or a later call waits for it and would be overtaken. */
  isSealed = false
  #isOpen = true
  #ended: Promise<void> | undefined
  #onEnd: (() => void)[] | undefined

  /** Never rejects. Made on demand, because most turns have no follower. */
  get ended(): Promise<void> {
    this.#ended ??= this.#isOpen ? new Promise((resolve) => this.onEnd(resolve)) : Promise.resolve()
    return this.#ended
  }

  /** Returns what a later call has to wait for. */
  follow(): Promise<void> {
    this.isSealed = true
    return this.ended
  }

  onEnd(listener: () => void): void {
    this.#onEnd ??= []
    this.#onEnd.push(listener)
  }

  /** Does nothing the second time. */
  end(): void {
    if (!this.#isOpen) return
    this.#isOpen = false
    if (this.#onEnd !== undefined) for (const listener of this.#onEnd.splice(0)) listener()
  }
}

interface Lane<T> {
  /** The open turns that `allEnded` does not cover yet. */
  readonly added: Set<T>
  allEnded: Promise<unknown> | undefined
  open: number
}

/** Open turns by name, such as a tag. Waiting for all turns of a name costs O(1) per turn, however many calls wait. */
export class Lanes<T extends Turn = Turn> {
  readonly #lanes = new Map<string, Lane<T>>()

  get isEmpty(): boolean {
    return this.#lanes.size === 0
  }

  names(): Iterable<string> {
    return this.#lanes.keys()
  }

  add(name: string, turn: T): void {
    const lane = this.#lanes.get(name) ?? { added: new Set<T>(), allEnded: undefined, open: 0 }
    this.#lanes.set(name, lane)
    lane.added.add(turn)
    lane.open++
    turn.onEnd(() => {
      lane.added.delete(turn)
      if (--lane.open === 0) this.#lanes.delete(name)
    })
  }

  /**
   * Returns a promise for the end of all turns that the lane has now, or `undefined` if there are none. The promise stays the same
   * object until a turn is added.
   *
   * @param visit - is called for each turn that is followed through this lane for the first time
   */
  follow(name: string, visit?: (turn: T) => void): Promise<unknown> | undefined {
    const lane = this.#lanes.get(name)
    if (lane === undefined || lane.added.size === 0) return lane?.allEnded
    const ends = [lane.allEnded]
    for (const turn of lane.added) {
      visit?.(turn)
      ends.push(turn.follow())
    }
    lane.added.clear()
    lane.allEnded = Promise.all(ends).then(() => undefined)
    return lane.allEnded
  }
}
