/** A process sees the rows that its writes change through foreign keys. The clocks are stopped, so no poll helps. */
import { describe, expect, it } from 'vitest'
import { HAS_POSTGRES, usePostgres } from '../postgres/database.js'
import { openScoped } from './scoped-pool.js'
import { stopClocks } from './stop-clocks.js'

const postgres = usePostgres()

const SCHEMA = `
  create table "Sites" (id integer primary key, name text);
  create table articles (id integer primary key,
    "siteId" integer unique references "Sites" on delete cascade on update cascade);
  create table comments (id integer primary key, reply_to integer references comments on delete cascade,
    article integer references articles on delete cascade on update cascade);
  create table links (site integer references articles ("siteId") on delete set null on update set null)
    partition by list (site);
  create table all_links partition of links default;
  create table banners (id integer primary key,
    article integer unique default 2 references articles on delete set default on update set default);
  create table clicks (banner integer references banners on delete cascade on update cascade);
  create table slots (article integer references banners (article) on update cascade);
  create table invoices (site integer references "Sites");
  create table bystanders (id integer);
  insert into "Sites" values (1), (2);
  insert into articles values (1, 1), (2, 2);
  insert into comments values (1, null, 1);
  insert into links values (1);
  insert into banners values (1, 1);
  insert into clicks values (1);
  insert into slots values (1);
  insert into invoices values (2);
  insert into bystanders values (1);`
/** `Sites` and `articles` aren't followed. */
const FOLLOWED = ['comments', 'links', 'banners', 'clicks', 'slots', 'invoices', 'bystanders']

const rowsOf = (table: string): string => `select json_agg(${table}) from ${table}`

async function open() {
  const database = await postgres.open(SCHEMA, Object.fromEntries(FOLLOWED.map((table) => [table, []])))
  const { pass } = stopClocks()
  return { ...openScoped(database), database, pass }
}

describe.runIf(HAS_POSTGRES)('a cascading write through cachedDriver', () => {
  it.each([
    ['delete from "public"."Sites" where id = 1', ['comments', 'links', 'banners', 'slots']],
    ['update articles set id = 3 where id = 1', ['comments', 'banners', 'slots']],
    [`UPDATE "Sites" SET "name" = 'New', "id" = 3 WHERE "id" = 1`, ['links']],
    [`UPDATE "Sites" SET "name" = 'delete' WHERE "id" = 1 RETURNING "name", "id"`, []],
    ['truncate "Sites" cascade', ['comments', 'links', 'banners', 'clicks', 'slots', 'invoices']],
  ])('is visible immediately, and other tables keep their hits: %s', async (write, changed) => {
    const { database, pool, warm, read, outcomeOf } = await open()
    for (const table of FOLLOWED) await warm(rowsOf(table))
    await pool.query(write)
    const bypassed: string[] = []
    for (const table of FOLLOWED) {
      const expected = await database.value(rowsOf(table))
      const outcome = await outcomeOf(async () => expect(await read(rowsOf(table)), table).toEqual(expected))
      if (outcome !== 'hit') bypassed.push(table)
    }
    expect(bypassed).toEqual(changed)
  })

  it('is visible immediately through a foreign key added later between unfollowed tables', async () => {
    const { database, pool, warm, read, pass } = await open()
    for (const migration of [
      'create table owners (id integer primary key)',
      'insert into owners values (1), (2)',
      'alter table "Sites" add foreign key (id) references owners on delete cascade',
    ]) {
      await database.query(migration)
      pass(2000)
      await warm(rowsOf('comments'))
    }
    await pool.query('delete from owners where id = 1')
    expect(await read(rowsOf('comments'))).toBeNull()
  })
})
