/**
 * Lets a client's overlapping calls share their passes over the keys, each of which scans every server. A running pass
 * may have gone by a key that a later call needs, so those calls share the next one.
 */

interface Line<R> {
  /** The result of the last pass in line. */
  readonly result: Promise<R>
  /** That pass, until it starts. */
  waiting: (() => Promise<R>) | undefined
}

export class SharedWalks<R> {
  readonly #lines = new Map<string, Line<R>>()

  /**
   * Resolves with the result of `walk`, or of a later call's walk that has replaced it before its turn. The latest one
   * must run, because it alone covers everything that was stored before any of the calls.
   *
   * @param id - Equal for calls whose walks can replace each other.
   */
  run(id: string, walk: () => Promise<R>): Promise<R> {
    const ahead = this.#lines.get(id)
    if (ahead?.waiting !== undefined) {
      ahead.waiting = walk
      return ahead.result
    }
    const begin = (): Promise<R> => {
      const latest = line.waiting!
      line.waiting = undefined
      return latest()
    }
    const result = (ahead === undefined ? walk() : ahead.result.then(begin, begin)).finally(() => {
      if (this.#lines.get(id) === line) this.#lines.delete(id)
    })
    const line: Line<R> = { result, waiting: ahead === undefined ? undefined : walk }
    this.#lines.set(id, line)
    return result
  }
}
