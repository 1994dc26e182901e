import { describe, expect, it, vi } from 'vitest'
import { MAX_TEXT_LENGTH } from '../sql/shape.js'
import type { ForeignKey } from './cascades.js'
import { ConnectionWrites, OwnWrites } from './own-writes.js'

const TABLES = ['public.users', 'billing.users', 'public.posts', 'public."Order Items"', 'public.bücher']

/** The tag of each table is its name. */
function open() {
  const onCatalogChanged = vi.fn()
  const ownWrites = new OwnWrites(onCatalogChanged)
  ownWrites.follow(
    TABLES.map((name) => ({ oid: name, name, tag: name })),
    [],
  )
  const connection = new ConnectionWrites(ownWrites)
  return {
    onCatalogChanged,
    ownWrites,
    connection,
    unpolled: () => TABLES.filter((tag) => ownWrites.hasAnyOf([tag])),
    /** Runs a statement in its own transaction. */
    run(text: string | undefined): void {
      connection.clear()
      connection.add(text)
      connection.commit()
    },
  }
}

describe('detecting which tables a statement writes', () => {
  it.each([
    ['insert into posts values (1)', ['public.posts']],
    ['UPDATE "public"."POSTS" SET n = 1', ['public.posts']],
    ['with gone as (delete from posts returning *) select * from gone', ['public.posts']],
    ['merge into posts using bücher on true when matched then do nothing', ['public.posts', 'public.bücher']],
    ['truncate "Order Items"', ['public."Order Items"']],
    ['copy posts from stdin', ['public.posts']],
    // The search path is not known.
    ['delete from users', ['public.users', 'billing.users']],
    ['update old_posts set posts_count = 1', []],
    ['select updated_at from posts', []],
    ['select copy, count(update), delete from posts', []],
    ["select 1 from posts where slug = 'product-update; drop it';", []],
    ["select 1 from posts where slug like 'update\\_%'", []],
    ["/* action='update' */ (select 1 from posts) -- delete from posts", []],
    ['select 1 from posts for update', []],
    ['with p as (select max(update), "(delete from", "set", delete from posts) select * from p', []],
    ["with p as (select 'insert into' from posts) select * from p", []],
    ['select 1; delete from posts', ['public.posts']],
    ['with p as (select 1) update"posts"set n = 1', ['public.posts']],
    ['with p as (select 1) insert /* new */ into posts select * from p', ['public.posts']],
    ['with p as (select $$a$$) delete from posts', ['public.posts']],
    ['with recursive p as (select 1) cycle n set seen using path delete from posts', ['public.posts']],
    [undefined, []],
  ])('%s writes to %j', (text, tables) => {
    const { run, unpolled, ownWrites } = open()
    run(text)
    expect(unpolled()).toEqual(tables)
    expect(ownWrites.isEmpty).toBe(tables.length === 0)
  })

  it('searches only the start of a very long statement', () => {
    const { run, unpolled } = open()
    run(`insert into posts values ('${' '.repeat(MAX_TEXT_LENGTH)} users')`)
    expect(unpolled()).toEqual(['public.posts'])
  })

  it('reports only tables that are currently followed', () => {
    const { run, unpolled, ownWrites } = open()
    ownWrites.follow([{ oid: '1', name: 'public.posts', tag: 'public.posts' }], [])
    run('delete from users using posts')
    expect(unpolled()).toEqual(['public.posts'])
  })

  it('flags a multi-table read when any one of its tables was written', () => {
    const { run, ownWrites } = open()
    run('delete from posts')
    expect(ownWrites.hasAnyOf(['public.users', 'public.posts'])).toBe(true)
  })
})

describe('a table written by this process is flagged as changed', () => {
  it('when the write commits, even if a poll ran during the transaction', () => {
    const { connection, ownWrites, unpolled } = open()
    for (const text of ['begin', 'delete from posts', 'delete from bücher']) connection.add(text)
    expect(unpolled()).toEqual([])
    ownWrites.beforePoll()()
    connection.commit()
    expect(unpolled()).toEqual(['public.posts', 'public.bücher'])
  })

  it('until a poll that started after the commit has finished', () => {
    const { run, ownWrites, unpolled } = open()
    run('delete from posts using bücher')
    const endPoll = ownWrites.beforePoll()
    run('delete from posts')
    expect(unpolled()).toEqual(['public.posts', 'public.bücher'])
    endPoll()
    expect(unpolled()).toEqual(['public.posts'])
    ownWrites.beforePoll()()
    expect(ownWrites.isEmpty).toBe(true)
  })

  it('at every commit until the connection is idle, because the write may still be queued', () => {
    const { connection, ownWrites, unpolled, run } = open()
    for (const text of ['select 1', 'delete from posts']) connection.add(text)
    connection.commit()
    ownWrites.beforePoll()()
    connection.commit()
    expect(unpolled()).toEqual(['public.posts'])
    ownWrites.beforePoll()()
    run('select 1')
    expect(unpolled()).toEqual([])
  })
})

describe('a catalog check for schema changes', () => {
  it.each([
    ['refresh materialized view posts', 1],
    ['  ALTER TABLE posts ADD n integer', 1],
    ['select 1; drop table posts', 1],
    ['drop table sessions', 0],
    ["update posts set title = 'drop it'", 0],
  ])('is triggered by %s %i times', (text, times) => {
    const { run, onCatalogChanged } = open()
    run(text)
    run('delete from posts')
    expect(onCatalogChanged).toHaveBeenCalledTimes(times)
  })

  it('is triggered when a transaction with DDL commits, even if other statements follow the DDL', () => {
    const { connection, onCatalogChanged } = open()
    for (const text of ['begin', 'alter table posts add n integer', 'delete from users']) connection.add(text)
    expect(onCatalogChanged).not.toHaveBeenCalled()
    connection.commit()
    expect(onCatalogChanged).toHaveBeenCalledOnce()
  })
})

describe('tracking foreign key cascades with a schema per tenant', () => {
  /** In each schema, `t0` cascades to `t1`, which cascades to `t2`, and so on up to `t90`. */
  function openTenants(count: number) {
    const schemas = Array.from({ length: count }, (_, index) => `tenant${index}`)
    const names = Array.from({ length: 91 }, (_, index) => `t${index}`)
    const tables = schemas
      .flatMap((schema) => names.map((name) => `${schema}.${name}`))
      .map((name) => ({ oid: name, name, tag: name }))
    const foreignKeys = schemas.flatMap((schema) =>
      names.slice(1).map(
        (child, index): ForeignKey => ({
          parent: `${schema}.t${index}`,
          parentName: `t${index}`,
          parentColumns: ['id'],
          child: `${schema}.${child}`,
          childColumns: ['parent_id'],
          onDelete: 'c',
          onUpdate: 'c',
        }),
      ),
    )
    const opened = open()
    opened.ownWrites.follow(tables, foreignKeys)
    const written = () => names.filter((name) => opened.ownWrites.hasAnyOf([`tenant0.${name}`]))
    return { ...opened, names, tables, written }
  }

  /** Counts the insertions into maps and sets, as a measure of work that doesn't depend on the machine. */
  function insertionsDuring(work: () => void): number {
    const [{ set }, { add }] = [Map.prototype, Set.prototype]
    let count = 0
    Map.prototype.set = function (key, value) {
      count++
      return set.call(this, key, value)
    }
    Set.prototype.add = function (value) {
      count++
      return add.call(this, value)
    }
    try {
      work()
    } finally {
      Map.prototype.set = set
      Set.prototype.add = add
    }
    return count
  }

  it.each([
    ['delete from tenant1.t0 where id = 1', 'delete from tenant2.t0 where id = 2'],
    ['update t0 set id = 1, a = 1', 'update t0 set b = 2, id = 2'],
    ['truncate tenant1.t0 cascade', 'truncate tenant2.t0 cascade'],
  ])('costs about as much as an INSERT once a similar statement has run: %s', (first, second) => {
    const { run } = openTenants(30)
    run(first)
    const baseline = insertionsDuring(() => run('insert into t0 values (1)'))
    expect(insertionsDuring(() => run(second))).toBeLessThan(baseline + 10)
  })

  it('flags child tables based on the statement type and the current foreign keys', () => {
    const { run, ownWrites, tables, written } = openTenants(2)
    const writtenBy = (text: string): string[] => {
      ownWrites.beforePoll()()
      run(text)
      return written()
    }
    expect(writtenBy('update t88 set name = 1')).toEqual(['t88'])
    expect(writtenBy('update t88 set id = 1')).toEqual(['t88', 't89'])
    expect(writtenBy('delete from t88')).toEqual(['t88', 't89', 't90'])
    expect(writtenBy('delete from t89')).toEqual(['t89', 't90'])
    ownWrites.follow(tables, [])
    expect(writtenBy('delete from t88')).toEqual(['t88'])
  })

  it.each(['one transaction', 'separate transactions'])(
    'keeps all affected tables flagged until the next poll after many writes in %s',
    (mode) => {
      const { run, connection, ownWrites, names, written } = openTenants(2)
      const endEarlierPoll = ownWrites.beforePoll()
      for (let index = 0; index < names.length; index += 2) {
        const text = `update t${index} set id = 1`
        if (mode === 'one transaction') connection.add(text)
        else run(text)
      }
      connection.commit()
      endEarlierPoll()
      expect(written()).toEqual(names)
      ownWrites.beforePoll()()
      expect([written(), ownWrites.isEmpty]).toEqual([[], true])
    },
  )
})
