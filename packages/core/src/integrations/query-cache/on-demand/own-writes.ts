/**
 * Lets a process read its own writes, as in a POST/redirect/GET flow. After a commit, queries bypass the cache until
 * the next poll if they read a table that the transaction named or cascaded to.
 *
 * This is a best effort based on each statement's text. Only polls detect writes made by functions and triggers.
 */
import { MAX_TEXT_LENGTH } from '../sql/shape.js'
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

/** Every read checks each shared set of tags, so any beyond this number are copied instead. */
const MAX_SHARED_SETS = 32

/** The tags of written tables, each with the sequence number of its latest commit, or 0 before the commit. */
class WrittenTags {
  readonly #tags = new Map<string, number>()
  /** A cascade can reach thousands of tables, so its tags are held by reference instead of being copied on each write. */
  readonly #sharedSets = new Map<ReadonlySet<string>, number>()

  get isEmpty(): boolean {
    return this.#tags.size === 0 && this.#sharedSets.size === 0
  }

  has(tag: string): boolean {
    for (const tags of this.#sharedSets.keys()) if (tags.has(tag)) return true
    return this.#tags.has(tag)
  }

  add(tags: Iterable<string>, commit = 0): void {
    for (const tag of tags) this.#tags.set(tag, commit)
  }

  addShared(tags: ReadonlySet<string>, commit = 0): void {
    if (this.#sharedSets.size < MAX_SHARED_SETS || this.#sharedSets.has(tags)) this.#sharedSets.set(tags, commit)
    else this.add(tags, commit)
  }

  merge(other: WrittenTags, commit: number): void {
    this.add(other.#tags.keys(), commit)
    for (const tags of other.#sharedSets.keys()) this.addShared(tags, commit)
  }

  forgetThrough(lastCommit: number): void {
    for (const [tag, commit] of this.#tags) if (commit <= lastCommit) this.#tags.delete(tag)
    for (const [tags, commit] of this.#sharedSets) if (commit <= lastCommit) this.#sharedSets.delete(tags)
  }
}

/** Tracks this process's committed writes until a poll has seen them. */
export class OwnWrites {
  /** The tags of the followed tables, by the last word of their names. */
  #tagsByWord = new Map<string, string[]>()
  #cascades = new Cascades([], new Map())
  readonly #unpolled = new WrittenTags()
  #commits = 0

  /** @param outdatePoll - Prevents cache hits until a new poll and catalog check have finished. */
  constructor(private readonly outdatePoll: () => void) {}

  get isEmpty(): boolean {
    return this.#unpolled.isEmpty
  }

  get followsTables(): boolean {
    return this.#tagsByWord.size > 0
  }

  follow(tables: readonly FollowedTable[], foreignKeys: readonly ForeignKey[]): void {
    this.#cascades = new Cascades(foreignKeys, new Map(tables.map(({ oid, tag }) => [oid, tag])))
    this.#tagsByWord = new Map()
    for (const { name, tag } of tables) {
      const word = lastWordOf(name)
      this.#tagsByWord.getOrInsert(word, []).push(tag)
    }
  }

  /** Returns the tags of the followed tables that a write names or cascades to. */
  tagsWrittenBy(text: string): { named: string[]; cascaded: ReadonlySet<string> | undefined } {
    const words = wordsOf(text)
    const named = words.flatMap((word) => this.#tagsByWord.get(word) ?? [])
    return { named, cascaded: this.#cascades.tagsReachedBy(text, words) }
  }

  commit(tags: WrittenTags, outdatesPoll: boolean): void {
    this.#commits++
    this.#unpolled.merge(tags, this.#commits)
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
    return () => this.#unpolled.forgetThrough(seen)
  }
}

/** Tracks the writes sent on one connection since it was last idle. */
export class ConnectionWrites {
  #tags = new WrittenTags()
  #changesCatalog = false
  /** Whether a write was sent before the first poll discovered which tables to follow, so that its tags are unknown. */
  #hasEarlyWrite = false

  constructor(private readonly ownWrites: OwnWrites) {}

  add(text: string | undefined): void {
    const start = text?.slice(0, MAX_TEXT_LENGTH) ?? ''
    if (!mayWrite(start)) return
    this.#hasEarlyWrite ||= !this.ownWrites.followsTables
    if (!this.ownWrites.followsTables) return
    const { named, cascaded } = this.ownWrites.tagsWrittenBy(start)
    this.#tags.add(named)
    if (cascaded !== undefined) this.#tags.addShared(cascaded)
    this.#changesCatalog ||= (named.length > 0 || cascaded !== undefined) && MAY_CHANGE_CATALOG.test(start)
  }

  /**
   * Reports the recorded writes as committed when a transaction ends. They aren't cleared yet, because some may still
   * be in pg's queue, and must be reported again when they commit.
   */
  commit(): void {
    // A write sent before the tables were discovered could affect any of them, so it forces a new poll, just as a
    // catalog change does.
    const outdatesPoll = this.#changesCatalog || (this.#hasEarlyWrite && this.ownWrites.followsTables)
    if (!this.#tags.isEmpty || outdatesPoll) this.ownWrites.commit(this.#tags, outdatesPoll)
  }

  clear(): void {
    if (!this.#tags.isEmpty) this.#tags = new WrittenTags()
    this.#changesCatalog = this.#hasEarlyWrite = false
  }
}
