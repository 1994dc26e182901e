import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { SqliteCache } from '@mtaio/distributed/sqlite'
import { afterAll, beforeAll, describe } from 'vitest'
import { testSharedCache } from './shared.js'

// Creating and closing a file waits for the disk, so all cases share one.
const folder = mkdtempSync(join(tmpdir(), 'mtaio-file-'))
const path = join(folder, 'cache.db')
const holder = new SqliteCache({ path })
beforeAll(() => holder.start())
afterAll(async () => {
  await holder.close()
  rmSync(folder, { recursive: true })
})

describe.each([false, true])('in SQLite, nearCache: %s', (nearCache) => {
  testSharedCache((options) => new SqliteCache({ ...options, nearCache, path }))
})
