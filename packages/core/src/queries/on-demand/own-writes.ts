/**
 * Lets a process see its own writes, as after POST, redirect and GET. After a commit, reads of the followed tables that
 * its statements have named go to the database until the next poll.
 *
 * This is a courtesy, which looks only at the words of a text. What functions, triggers and cascades write is left to
 * the polls, and a word too many costs only a few hits.
 */
import { MAX_TEXT_LENGTH } from '../shape.js'

const MAY_WRITE = /\b(insert|update|delete|merge|truncate|copy|refresh|alter|drop)\b/i
/** These fire no trigger, so only a check of the catalog notices them. A statement may begin after a comment. */
const MAY_CHANGE_CATALOG = /(^|;|\*\/)[ \t]*(refresh|alter|drop)\b/im
const WORD = /[\w\x80-\uffff]+/g

/** The writes of the process that no poll has seen yet. */
export class OwnWrites {
  /** The tags of the followed tables, by the last word of their names. */
  #tagsByWord = new Map<string, string[]>()
  /** For the tag of each written table, the number of its latest commit. */
  readonly #unpolled = new Map<string, number>()
  #commits = 0

  /** @param outdatePoll - makes the next hit wait for a new poll and a check of the catalog */
  constructor(private readonly outdatePoll: () => void) {}

  get isEmpty(): boolean {
    return this.#unpolled.size === 0
  }

  get followsTables(): boolean {
    return this.#tagsByWord.size > 0
  }

  follow(tables: readonly { readonly name: string; readonly tag: string }[]): void {
    this.#tagsByWord = new Map()
    for (const { name, tag } of tables) {
      const word = wordsOf(name).at(-1) ?? ''
      this.#tagsByWord.set(word, [...(this.#tagsByWord.get(word) ?? []), tag])
    }
  }

  /** Returns the tags of the followed tables whose names are in a text. */
  tagsNamedIn(text: string): string[] {
    return wordsOf(text).flatMap((word) => this.#tagsByWord.get(word) ?? [])
  }

  commit(tags: Iterable<string>, outdatesPoll: boolean): void {
    this.#commits++
    for (const tag of tags) this.#unpolled.set(tag, this.#commits)
    if (outdatesPoll) this.outdatePoll()
  }

  hasAnyOf(tags: readonly string[]): boolean {
    return tags.some((tag) => this.#unpolled.has(tag))
  }

  /** Call this before a poll, and the function that it returns once the poll's changes are invalidated. */
  beforePoll(): () => void {
    const seen = this.#commits
    return () => {
      for (const [tag, commit] of this.#unpolled) if (commit <= seen) this.#unpolled.delete(tag)
    }
  }
}

/** The writes that one connection has been given since it was last idle. */
export class ConnectionWrites {
  readonly #tags = new Set<string>()
  #changesCatalog = false
  /** Whether a write came before the first poll had found the tables. */
  #hasEarlyWrite = false

  constructor(private readonly ownWrites: OwnWrites) {}

  add(text: string | undefined): void {
    const start = text?.slice(0, MAX_TEXT_LENGTH) ?? ''
    if (!MAY_WRITE.test(start)) return
    this.#hasEarlyWrite ||= !this.ownWrites.followsTables
    const tags = this.ownWrites.followsTables ? this.ownWrites.tagsNamedIn(start) : []
    for (const tag of tags) this.#tags.add(tag)
    this.#changesCatalog ||= tags.length > 0 && MAY_CHANGE_CATALOG.test(start)
  }

  /** The writes stay until `clear`, because pg may have queued some of them behind the transaction that has ended. */
  commit(): void {
    // Nobody knows which tables an early write has named, so it outdates the latest poll, as a change of the catalog
    // does.
    const outdatesPoll = this.#changesCatalog || (this.#hasEarlyWrite && this.ownWrites.followsTables)
    if (this.#tags.size > 0 || outdatesPoll) this.ownWrites.commit(this.#tags, outdatesPoll)
  }

  clear(): void {
    if (this.#tags.size > 0) this.#tags.clear()
    this.#changesCatalog = this.#hasEarlyWrite = false
  }
}

function wordsOf(text: string): string[] {
  return text.toLowerCase().match(WORD) ?? []
}
