/**
 * Lets a process read its own writes, as in a POST/redirect/GET flow. After a commit, queries bypass the cache until
 * the next poll if they read a table that the transaction named or cascaded to.
 *
 * This is a best effort based on each statement's text. Only polls detect writes made by functions and triggers.
 */
import { MAX_TEXT_LENGTH } from '../shape.js'
import { Cascades, type ForeignKey } from './cascades.js'
import { lastWordOf, mayWrite, wordsOf } from './write-text.js'

/**
 * Matches statements that don't fire triggers, so only a catalog check detects them. It allows for a leading comment.
 */
const MAY_CHANGE_CATALOG = /(^|;|\*\/)[ \t]*(refresh|alter|drop)\b/im

interface FollowedTable {
  readonly oid: string
  readonly name: string
  readonly tag: string
}

/** Tracks this process's committed writes until a poll has seen them. */
export class OwnWrites {
  /** The tags of the followed tables, by the last word of their names. */
  #tagsByWord = new Map<string, string[]>()
  #tagByOid = new Map<string, string>()
  #cascades = new Cascades([])
  /** Maps each written table's tag to the sequence number of its latest commit. */
  readonly #unpolled = new Map<string, number>()
  #commits = 0

  /** @param outdatePoll - Prevents cache hits until a new poll and catalog check have finished. */
  constructor(private readonly outdatePoll: () => void) {}

  get isEmpty(): boolean {
    return this.#unpolled.size === 0
  }

  get followsTables(): boolean {
    return this.#tagsByWord.size > 0
  }

  follow(tables: readonly FollowedTable[], foreignKeys: readonly ForeignKey[]): void {
    this.#cascades = new Cascades(foreignKeys)
    this.#tagByOid = new Map(tables.map(({ oid, tag }) => [oid, tag]))
    this.#tagsByWord = new Map()
    for (const { name, tag } of tables) {
      const word = lastWordOf(name)
      this.#tagsByWord.set(word, [...(this.#tagsByWord.get(word) ?? []), tag])
    }
  }

  /** Returns the tags of the followed tables that a write names or cascades to. */
  tagsWrittenBy(text: string): string[] {
    const words = wordsOf(text)
    const named = words.flatMap((word) => this.#tagsByWord.get(word) ?? [])
    const cascaded = this.#cascades.tablesReachedBy(text, words).flatMap((oid) => this.#tagByOid.get(oid) ?? [])
    return [...named, ...cascaded]
  }

  commit(tags: Iterable<string>, outdatesPoll: boolean): void {
    this.#commits++
    for (const tag of tags) this.#unpolled.set(tag, this.#commits)
    if (outdatesPoll) this.outdatePoll()
  }

  hasAnyOf(tags: readonly string[]): boolean {
    return tags.some((tag) => this.#unpolled.has(tag))
  }

  /**
   * Call this before a poll. It returns a function that forgets the writes so far, to be called after the poll's
   * invalidations finish.
   */
  beforePoll(): () => void {
    const seen = this.#commits
    return () => {
      for (const [tag, commit] of this.#unpolled) if (commit <= seen) this.#unpolled.delete(tag)
    }
  }
}

/** Tracks the writes sent on one connection since it was last idle. */
export class ConnectionWrites {
  readonly #tags = new Set<string>()
  #changesCatalog = false
  /** Whether a write was sent before the first poll discovered which tables to follow, so that its tags are unknown. */
  #hasEarlyWrite = false

  constructor(private readonly ownWrites: OwnWrites) {}

  add(text: string | undefined): void {
    const start = text?.slice(0, MAX_TEXT_LENGTH) ?? ''
    if (!mayWrite(start)) return
    this.#hasEarlyWrite ||= !this.ownWrites.followsTables
    const tags = this.ownWrites.followsTables ? this.ownWrites.tagsWrittenBy(start) : []
    for (const tag of tags) this.#tags.add(tag)
    this.#changesCatalog ||= tags.length > 0 && MAY_CHANGE_CATALOG.test(start)
  }

  /**
   * Reports the recorded writes as committed when a transaction ends. They aren't cleared yet, because some may still
   * be in pg's queue, and must be reported again when they commit.
   */
  commit(): void {
    // A write sent before the tables were discovered could affect any of them, so it forces a new poll, just as a
    // catalog change does.
    const outdatesPoll = this.#changesCatalog || (this.#hasEarlyWrite && this.ownWrites.followsTables)
    if (this.#tags.size > 0 || outdatesPoll) this.ownWrites.commit(this.#tags, outdatesPoll)
  }

  clear(): void {
    if (this.#tags.size > 0) this.#tags.clear()
    this.#changesCatalog = this.#hasEarlyWrite = false
  }
}
