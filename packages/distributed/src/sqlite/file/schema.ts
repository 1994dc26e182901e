/**
 * The cache file's schema. Every later release must be able to open these files, so a schema change needs a new version
 * and a migration, unless earlier releases can safely ignore it.
 *
 * Every change gets the next number in a single *sequence*. A write stores it as the entry's version, and a deletion or
 * invalidation stores it as the ID of a row in `changes`. Checking for changes since a read is therefore a numeric
 * comparison, and a near cache only needs the rows after the last number it saw.
 *
 * A commit's cost is roughly proportional to the pages it modifies, so a typical write only modifies two. An insert
 * changes the end of `entries` and the key index, and an overwrite changes the existing row and the end of `rewrites`.
 *
 * Times are in ms since the epoch. See `names.ts` for how keys, tags, and prefixes are encoded.
 */
import type { Connection } from './driver.js'
import { fileError } from './errors.js'

/** 'mtai' in ASCII. It's stored in the database header to identify our cache files. */
const APPLICATION_ID = 0x6d746169
export const SCHEMA_VERSION = 1
export const PAGE_BYTES = 4096
/** The WAL space needed for a small commit. */
export const MIN_COMMIT_BYTES = 16 * PAGE_BYTES
export const HEADER_BYTES = 100

const TABLES = `
  CREATE TABLE entries (
    id INTEGER PRIMARY KEY, -- its first version
    key TEXT NOT NULL UNIQUE,
    version INTEGER NOT NULL,
    written_at INTEGER NOT NULL,
    kept_until INTEGER,     -- its expiry plus its stale time; NULL for never
    stale_since INTEGER,    -- the first expireByTag that concerned it
    load_began_at INTEGER,  -- of a loaded value
    last_write INTEGER,     -- of a loaded value: the key's latest version that was not loaded, or 0;
                            -- after a touch: the version that stored the value
    record BLOB NOT NULL    -- last, so that the other columns can be read without a large value
  );

  CREATE TABLE tags (
    entry INTEGER NOT NULL REFERENCES entries ON DELETE CASCADE,
    tag TEXT NOT NULL,
    PRIMARY KEY (entry, tag)
  ) WITHOUT ROWID;
  CREATE INDEX tags_by_name ON tags (tag);

  -- Where the sequence stood when an entry was last read or overwritten, as far as eviction knows.
  CREATE TABLE uses (
    entry INTEGER PRIMARY KEY REFERENCES entries ON DELETE CASCADE,
    position INTEGER NOT NULL
  );
  CREATE INDEX uses_by_position ON uses (position);

  CREATE TABLE rewrites (
    version INTEGER PRIMARY KEY,
    entry INTEGER NOT NULL,
    made_at INTEGER NOT NULL
  );

  -- The latest deletion and the latest forced load of a key, and the latest invalidation of a tag or prefix.
  CREATE TABLE changes (
    id INTEGER PRIMARY KEY,
    kind TEXT NOT NULL,   -- key, load, tag or prefix
    name TEXT NOT NULL,
    made_at INTEGER NOT NULL,
    cause TEXT,           -- for explain, of a key that was not deleted by its name: expired, evicted, or the tag
    UNIQUE (kind, name)
  );

  -- Invalidations that have not reached all their entries yet.
  CREATE TABLE unfinished (
    id INTEGER PRIMARY KEY,
    kind TEXT NOT NULL,   -- prefix, delete-tag or expire-tag
    name TEXT NOT NULL,
    made_at INTEGER NOT NULL,
    resume_at NOT NULL,   -- a key for a prefix, an id for a tag
    claimed_until INTEGER NOT NULL
  );

  CREATE TABLE leases (
    key TEXT PRIMARY KEY,
    owner TEXT NOT NULL,
    held_until INTEGER NOT NULL
  ) WITHOUT ROWID;

  CREATE TABLE state (
    sequence INTEGER NOT NULL,
    horizon INTEGER NOT NULL,
    rewrite_horizon INTEGER NOT NULL,
    change_bytes INTEGER NOT NULL,
    hand INTEGER NOT NULL
  );
  INSERT INTO state VALUES (0, 0, 0, 0, 0);

  PRAGMA application_id = ${APPLICATION_ID};
  PRAGMA user_version = ${SCHEMA_VERSION};
`

/**
 * Tables and an index that don't require a new schema version. They're added to a file that lacks them, and a
 * `heads` row is only used while its version matches the entry's.
 */
const ADDITIONS = `
  -- A large record without its payload, because SQLite cannot read a part of a column. It counts only for the entry of that version.
  CREATE TABLE IF NOT EXISTS heads (
    entry INTEGER PRIMARY KEY REFERENCES entries ON DELETE CASCADE,
    of_version INTEGER NOT NULL,
    head BLOB NOT NULL
  );

  CREATE INDEX IF NOT EXISTS unfinished_by_name ON unfinished (kind, name);

  -- The namespaces that eviction spares.
  CREATE TABLE IF NOT EXISTS originals (
    id INTEGER PRIMARY KEY,
    prefix TEXT NOT NULL UNIQUE
  );
`

/**
 * Whether the database has our tables; `false` if it is empty. Only reads.
 *
 * @throws CacheConnectionError if it belongs to another application or a newer release
 */
export function hasTables(connection: Connection, path: string): boolean {
  const [application, version, objects] = connection
    .prepare(
      'SELECT application_id, user_version, (SELECT count(*) FROM sqlite_schema) FROM pragma_application_id, pragma_user_version',
    )
    .get<[number, number, number]>()!
  if (application === 0 && version === 0 && objects === 0) return false
  if (application !== APPLICATION_ID) throw fileError(path, 'FOREIGN_FILE')
  checkVersion(version, path)
  return true
}

/**
 * Whether a database header has our application ID and schema version (https://sqlite.org/fileformat2.html, section
 * 1.3).
 */
export function isOurHeader(header: Buffer): boolean {
  return header.readUInt32BE(68) === APPLICATION_ID && header.readUInt32BE(60) === SCHEMA_VERSION
}

/** @throws CacheConnectionError if the file's schema version isn't the one that this release uses */
export function checkVersion(version: number, path: string): void {
  if (version === SCHEMA_VERSION) return
  const cause = new Error(`its schema version is ${version}, but this release supports version ${SCHEMA_VERSION}`)
  throw fileError(path, version > SCHEMA_VERSION ? 'NEWER_SCHEMA' : 'FILE_DAMAGED', cause)
}

/**
 * Creates any missing tables, under the write lock so that only one process does it. On failure, the caller must close
 * the connection to roll back.
 */
export function completeTables(connection: Connection, path: string): void {
  if (connection.prepare("SELECT 1 FROM sqlite_schema WHERE name = 'originals'").get() !== undefined) return
  connection.exec('BEGIN IMMEDIATE')
  if (!hasTables(connection, path)) connection.exec(TABLES)
  connection.exec(ADDITIONS)
  connection.exec('COMMIT')
}
