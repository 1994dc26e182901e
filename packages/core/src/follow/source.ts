/** What a follower needs of a database. The rest of this folder is the same for all databases. */

/** A place in the history of a database. */
export interface LogPosition {
  /** The id of the server and its log. Snapshots with different ids cannot be compared. */
  readonly source: string
  readonly snapshot: string
}

/** What has changed since a place, and where the next poll begins. */
export interface Poll extends LogPosition {
  /**
   * The keys of the changed rows, such as `author_id=7`, for each changed relation, or `null` if any of its rows may
   * have changed. `changes` itself is `null` if the changes are not known.
   */
  readonly changes: Readonly<Record<string, readonly string[] | null>> | null
}

export interface TableState {
  /** The table's name in a poll; `undefined` if the table does not exist. Followers of the same relations share a cursor. */
  readonly relation: string | undefined
  /** A digest of the table's definition. When it changes, as with `ALTER TABLE`, all entries of the table are invalidated. */
  readonly fingerprint: string
  /** Why nothing may be cached from the table. */
  readonly problem: Error | undefined
  /**
   * Whether the only problem is a partition without triggers. The follower starts despite that problem, because
   * scheduled jobs add partitions at any time.
   */
  readonly hasNewPartition?: boolean
}

/** The state of each table, by the name that the application uses. */
export type Catalog<State extends TableState = TableState> = ReadonlyMap<string, State>

/** One follower's access to its database. The follower runs one poll at a time. */
export interface Source<State extends TableState = TableState> {
  /** Returns what has changed in these relations. A poll may be repeated from the same place. */
  poll(since: LogPosition | undefined, relations: readonly string[]): Promise<Poll>
  /**
   * Returns the catalog as of a poll of this source.
   *
   * @param isDue - whether a check for changed tables is due. If not, the source may return its previous catalog
   */
  catalogAt(poll: Poll, isDue: boolean): Promise<Catalog<State>>
  /** Deletes old rows of the log, and returns how many. */
  prune?(maxRows: number): Promise<number>
  /** Ends the connections that the source has opened. */
  close?(): void
}

/** What differs between kinds of databases: the names in messages and in the cache, and how values become keys. */
export interface Dialect<State extends TableState = TableState> {
  /** The database's name in messages. */
  readonly name: string
  /** The name of the function that starts a follower. */
  readonly caller: string
  /** The name of the option by which the follower reaches the server. */
  readonly serverOption: string
  readonly lagCode: string
  /** The start of all tags: two letters and a colon. Shared caches store it, so it must never change. */
  readonly tagPrefix: string
  /** The namespace in which a shared cache keeps the cursors. It must never change, or stored cursors are lost. */
  readonly cursorNamespace: string
  /** A stored cursor whose snapshot does not match counts as missing. */
  readonly snapshotPattern: RegExp
  /** Whether `failure` is a refusal: the server was reached, but has rejected the follower or is not set up for it. */
  isRefusal?(failure: unknown): boolean
  /**
   * Returns the keys with which to tag an entry that is made of the rows with `value` in `column`, or `null` if the
   * entry needs the tag of the whole table.
   *
   * @throws CacheKeyError if the value does not suit the column
   */
  keysOf(table: string, state: State, column: string, value: unknown): string[] | null
}
