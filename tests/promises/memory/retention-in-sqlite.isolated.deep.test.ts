/** The checks of `retention.isolated.deep.test.ts`, for SQLite. */
import { randomUUID } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { SqliteCache, type SqliteCacheOptions } from '@mtaio/distributed/sqlite'
import { afterAll, it } from 'vitest'
import { numbered, openRaw } from '#kit/clients/cache-files.js'
import {
  expectWithinTwice,
  fail,
  failedWrites,
  failing,
  failWhenStale,
  inRequest,
  LIMIT,
  manual,
  NEAR,
  type Open,
  pooled,
  type Row,
  SLOW,
  timed,
} from './retention.js'

// The kit's `tempPath` registers a hook whose stack trace would keep the caller's options, and so its cache, in memory.
const folder = mkdtempSync(join(tmpdir(), 'mtaio-retention-'))
const newPath = () => join(folder, `${randomUUID()}.db`)
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const sqlite = (options?: Partial<SqliteCacheOptions>) => () =>
  new SqliteCache({ path: newPath(), operationTimeout: '1m', ...options })
/** Stores the entries first, because SQLite's near cache drops a copy when it later polls the write. */
const nearSqlite: Open = async () => {
  await using writer = sqlite()()
  await writer.setMany(numbered('key', 300).map((key) => [key, pooled(1500), '1h'] as const))
  return sqlite({ path: writer.path, ...NEAR })()
}

it.each<Row>([
  ['near copies of Buffers in SQLite', 300, nearSqlite, (cache, key) => cache.get(key)],
  ['errors in SQLite', 200, timed(sqlite), inRequest(fail(RangeError))],
  ['errors in SQLite with a stale value', 150, manual(sqlite), failWhenStale],
])('%s use at most twice the limit', SLOW, (_, ...holder) => expectWithinTwice(LIMIT, ...holder))

/** A retry queue is limited by count, so this adds only as many items as should fit in `LIMIT`. */
it("SQLite's retry queue keeps neither the values nor the requests of failed writes", SLOW, async () => {
  const path = newPath()
  await using other = sqlite({ path })()
  await other.set('first', 1, '1h')
  openRaw(path).exec('BEGIN IMMEDIATE')
  const open = () => failing(sqlite({ path, operationTimeout: '10ms' })())
  await expectWithinTwice(LIMIT, 10, open, failedWrites(200))
})
