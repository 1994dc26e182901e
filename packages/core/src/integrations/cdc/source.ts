/** The interfaces that each database adapter implements. The rest of this folder is database-independent. */

/** A position in a database's change log. */
export interface LogPosition {
  /** Identifies the server and its log. Two positions are only comparable if they have the same `source`. */
  readonly source: string
  readonly snapshot: string
}

/** A poll's result: the changes since the requested position, and the position where the next poll starts. */
export interface Poll extends LogPosition {
  /**
   * Maps each changed table to its changed rows' column values, such as `author_id=7`, or to `null` if any row may have
   * changed. The whole field is `null` if the database can't tell what changed.
   */
  readonly changes: Readonly<Record<string, readonly string[] | null>> | null
}

export interface TableState {
  /**
   * The table's key in `Poll.changes`, or `undefined` if the table doesn't exist. Followers share their stored log
   * position only if these keys match for all their tables.
   */
  readonly relation: string | undefined
  /** A digest of the table's definition. When it changes, as with `ALTER TABLE`, all entries of the table are invalidated. */
  readonly fingerprint: string
  /** The setup error, if any, that makes it unsafe to cache data from this table. */
  readonly problem: Error | undefined
  /**
   * Whether the only problem is a partition without triggers. The follower starts despite that problem, because
   * scheduled jobs add partitions at any time.
   */
  readonly hasNewPartition?: boolean
}

/** The state of each table, by the name that the application uses. */
export type Catalog<State extends TableState = TableState> = ReadonlyMap<string, State>

/** Reads the change log of one kind of database for change data capture. Only one poll runs at a time. */
export interface Source<State extends TableState = TableState> {
  /**
   * Returns the changes to these relations after `since`. It must be safe to poll from the same position again.
   *
   * @param isSync - Whether the application called `sync()`, so the poll can't leave any change for a later one.
   */
  poll(since: LogPosition | undefined, relations: readonly string[], isSync?: boolean): Promise<Poll>
  /**
   * Returns the table definitions as of `poll`.
   *
   * @param isDue - Whether it's time to check for schema changes. If not, the source can return its previous result.
   */
  catalogAt(poll: Poll, isDue: boolean): Promise<Catalog<State>>
  /** Deletes old rows from the change log and returns the number deleted. */
  prune?(maxRows: number): Promise<number>
  /** Ends the connections that the source has opened. */
  close?(): void
}

/** Database-specific details: the names used in messages and in the cache, and how column values map to tags. */
export interface Dialect<State extends TableState = TableState> {
  /** The database's name in messages. */
  readonly name: string
  /** The name of the function that starts a follower. */
  readonly caller: string
  /** The name of the option that provides database access (`query` or `connect`), for error messages. */
  readonly serverOption: string
  readonly lagCode: string
  /**
   * The prefix of this database's tags: two letters and a colon, such as `pg:`. Existing entries in shared caches use
   * it, so it must never change.
   */
  readonly tagPrefix: string
  /** The namespace in which a shared cache keeps the cursors. It must never change, or stored cursors are lost. */
  readonly cursorNamespace: string
  /** The format of a valid snapshot string. Stored cursors that don't match are treated as missing. */
  readonly snapshotPattern: RegExp
  /** Whether `failure` is a refusal: the server was reached, but has rejected the follower or is not set up for it. */
  isRefusal?(failure: unknown): boolean
  /**
   * Returns the row keys, such as `author_id=7`, for tagging an entry that depends on rows where `column` equals
   * `value`. Returns `null` if the entry needs the whole table's tag instead.
   *
   * @throws `CacheKeyError` if the value is invalid for the column's type.
   */
  keysOf(table: string, state: State, column: string, value: unknown): string[] | null
}
