import { randomUUID } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, it } from 'vitest'
import { storeOf } from '#kit/clients/cache-files.js'
import { SqliteCache } from '../../../packages/distributed/src/sqlite/index.js'
import { storeContract } from '../../../packages/distributed/src/testing/index.js'

// Creating and closing a file waits for the disk, so all cases share one open file, each with its own namespace.
const folder = mkdtempSync(join(tmpdir(), 'mtaio-file-'))
const path = join(folder, 'cache.db')
const holder = new SqliteCache({ path })
beforeAll(() => holder.start())
afterAll(async () => {
  await holder.close()
  rmSync(folder, { recursive: true })
})

describe.each([false, true])('the SQLite store satisfies the store contract (nearCache: %s)', (nearCache) => {
  const cases = storeContract({
    nearCache,
    create(clock) {
      const options = { path, namespace: randomUUID(), clock }
      return { store: storeOf(new SqliteCache(options)), second: storeOf(new SqliteCache(options)) }
    },
  })
  for (const { name, run } of cases) it(name, run)
})
