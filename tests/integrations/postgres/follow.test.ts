/** Short end-to-end tests of `followPostgres`. The deep tests in this folder cover the rest. */
import { TTLCache } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { BY_SYNC, eventually, HAS_POSTGRES, readName, usePostgres } from './database.js'

describe.runIf(HAS_POSTGRES)('a cache that follows PostgreSQL', () => {
  const postgres = usePostgres()

  it("keeps a parent entry until its child entry's row changes, and reloads it after sync()", async () => {
    const database = await postgres.open()
    const following = await database.follow(BY_SYNC, new TTLCache({ inheritTags: true }))
    const { cache, db } = following
    const page = () => cache.getOrSet('page', async () => `<h1>${await readName(following, database)}</h1>`)
    expect(await page()).toBe('<h1>Ada</h1>')

    await database.query("update users set name = 'Hopper' where id = 2")
    await database.query("begin; update users set name = 'rolled back' where id = 1; rollback")
    await db.sync()
    expect(await cache.has('page')).toBe(true)

    await database.query("update users set name = 'Lovelace' where id = 1")
    await db.sync()
    expect(await page()).toBe('<h1>Lovelace</h1>')
  })

  it('picks up a changed row through background polling, without sync()', async () => {
    const database = await postgres.open()
    const following = await database.follow({})
    expect(await readName(following, database)).toBe('Ada')
    await database.query("update users set name = 'Lovelace' where id = 1")
    await eventually(() => readName(following, database)).toBe('Lovelace')
  })
})
