/** Runs the short form of the store contract on SQLite. `contract.isolated.deep.test.ts` runs all of it. */
import { describe, it } from 'vitest'
import { storeOf, tempPath } from '#kit/clients/cache-files.js'
import { shortForm } from '../../../packages/core/test-support/short-form.js'
import { SqliteCache } from '../../../packages/distributed/src/sqlite/index.js'
import { storeContract } from '../../../packages/distributed/src/testing/index.js'

describe('the SQLite store satisfies the store contract', () => {
  const cases = storeContract({
    create(clock) {
      const options = { path: tempPath(), clock }
      return { store: storeOf(new SqliteCache(options)), second: storeOf(new SqliteCache(options)) }
    },
  })
  for (const { name, run } of shortForm(cases)) it(name, run)
})
