/** The oracle test's tables and roles, and its randomly generated queries, writes, and DDL. */
import { type PostgresTables, postgresSetup } from '@mtaio/core/postgres'
import { seededRandom } from '../../../packages/policies/src/testing/seeded-random.js'

/** Returns an integer from 0 up to, but not including, `limit`. */
export type Draw = (limit: number) => number

export interface Query {
  readonly text: string
  readonly values: unknown[]
}

/**
 * Both schemas have tables and views with the same names but different rows. Each session's search path is one of them,
 * followed by `common`.
 */
export const SCHEMAS = ['north', 'south']
/** Initially, a clerk can read everything, while a guest can't read `posts` or the partitions of `orders`. */
export const ROLES = ['clerk', 'guest']

const ROWS = 8
const LABELS = ['ada', 'bo', "o'neil", 'a;b', '-- é']
/** All relations have these columns, so that any of them fits anywhere in a query. */
const COLUMNS = 'id integer primary key, n integer, label text'
const RELATIONS = ['users', 'posts', 'orders', 'orders_low', 'plans', 'authors', 'buyers', 'south.users']

export const TABLES: PostgresTables = Object.fromEntries(
  ['common.plans', ...SCHEMAS.flatMap((schema) => ['users', 'posts', 'orders'].map((name) => `${schema}.${name}`))].map(
    (table) => [table, []],
  ),
)

export const CREATE_ROLES = ROLES.map((role) => `create role ${role} login;`).join('\n')

export function pick<T>(draw: Draw, items: readonly T[]): T {
  return items[draw(items.length)]!
}

export function range(length: number): number[] {
  return Array.from({ length }, (_, index) => index)
}

function quoted(text: string): string {
  return `'${text.replaceAll("'", "''")}'`
}

function rowOf(draw: Draw, id: number): string {
  return `(${id}, ${draw(ROWS)}, ${quoted(pick(draw, LABELS))})`
}

function fill(draw: Draw, table: string): string {
  return `insert into ${table} (id, n, label) values ${range(ROWS).map((id) => rowOf(draw, id))} on conflict do nothing`
}

function authorsView(schema: string, table: string): string {
  return `create or replace view ${schema}.authors as
    select u.id, w.n, u.label from ${schema}.users u join ${schema}.${table} w on w.id = u.id`
}

export function schemaOf(draw: Draw): string {
  const tenants = SCHEMAS.map(
    (schema) => `
      create schema ${schema};
      create table ${schema}.users (${COLUMNS});
      create table ${schema}.posts (${COLUMNS});
      create table ${schema}.orders (${COLUMNS}) partition by range (id);
      create table ${schema}.orders_low partition of ${schema}.orders for values from (0) to (${ROWS / 2});
      create table ${schema}.orders_high partition of ${schema}.orders for values from (${ROWS / 2}) to (${ROWS});
      ${authorsView(schema, 'posts')};
      create view ${schema}.buyers as select * from ${schema}.authors where id in (select n from ${schema}.orders);
      create policy even on ${schema}.users using (id in (select 2 * n from common.plans));
      grant usage on schema ${schema} to clerk, guest;
      grant select on all tables in schema ${schema} to clerk;
      grant select on ${schema}.users, ${schema}.orders, ${schema}.authors, ${schema}.buyers to guest;`,
  )
  return `
    create schema common;
    create table common.plans (${COLUMNS});
    grant usage on schema common to clerk, guest;
    grant select on common.plans to clerk, guest;
    ${tenants.join('')}
    ${Object.keys(TABLES)
      .map((table) => fill(draw, table))
      .join('; ')}`
}

/** Writes one query. `shape` decides its structure, and `value` its values and the lengths of its lists. */
class QueryWriter {
  readonly values: unknown[] = []

  constructor(
    private readonly shape: Draw,
    private readonly value: Draw,
  ) {}

  /** @param relation - the query reads this one, and may read others */
  select(relation: string): string {
    const source = () => this.#source(relation)
    const other = () => this.#source(pick(this.shape, RELATIONS))
    const where = () => this.#condition()
    const join = pick(this.shape, ['join', 'left join', 'full join'])
    const combine = pick(this.shape, ['union all', 'except'])
    return pick(this.shape, [
      () => `select * from ${source()} a where ${where()}`,
      () => `select a.*, b.label as other from ${source()} a ${join} ${other()} b on b.id = a.n where ${where()}`,
      () => `select a.id, (select sum(b.n) from ${source()} b where b.id >= a.n) from ${other()} a where ${where()}`,
      () => `select * from ${other()} a where a.id in (select b.n from ${source()} b) and ${where()}`,
      () => `select * from ${other()} a where not exists (select from ${source()} b where b.n = a.id) or ${where()}`,
      () => `select a.id, c.* from ${other()} a, lateral (select max(b.n) from ${source()} b where b.id > a.id) c`,
      () => `select id, n from ${source()} a where ${where()} ${combine} select id, n from ${other()} b`,
      () => `select label, json_agg(n order by n) from ${source()} a where ${where()} group by label`,
      () => `select id, n, rank() over (order by n) from ${source()} a order by id, n limit ${this.#number()}`,
      // This CTE hides a table.
      () => `with posts as (select id, n, label from ${source()} a where ${where()})
        select posts.*, b.n as other from posts left join ${other()} b using (id)`,
      () => `with recursive chain (id) as (select ${this.#number()}::integer union select n from ${source()} a join chain using (id))
        select * from chain`,
    ])()
  }

  #source(relation: string): string {
    return this.shape(4) > 0 ? relation : `(select id, n, label from ${relation} a where ${this.#condition()})`
  }

  #condition(): string {
    // The items of a list are all inline or all parameters, as an ORM writes them.
    const isInline = this.shape(2) === 0
    const list = (item: () => number | string) => range(2 + this.value(4)).map(() => this.#spell(item(), isInline))
    const label = () => pick(this.value, LABELS)
    return pick(this.shape, [
      () => `a.id >= ${this.#number()}`,
      () => `a.n <> ${this.#number()}`,
      () => `a.label <> ${this.#spell(label(), isInline)}`,
      () => `a.id in (${list(() => this.value(ROWS))})`,
      () => `a.label not in (${list(label)})`,
      () => `a.id = any ($${this.values.push(range(4).map(() => this.value(ROWS)))})`,
    ])()
  }

  #number(): string {
    return this.#spell(this.value(ROWS), this.shape(2) === 0)
  }

  #spell(value: number | string, isInline: boolean): string {
    if (!isInline) return `$${this.values.push(value)}`
    return typeof value === 'string' ? quoted(value) : String(value)
  }
}

/** Returns two queries of one shape for each relation. */
export function drawQueries(draw: Draw): Query[] {
  return RELATIONS.flatMap((relation) => {
    const shapeSeed = draw(2 ** 31)
    return range(2).map(() => {
      const writer = new QueryWriter(seededRandom(shapeSeed), draw)
      return { text: writer.select(relation), values: writer.values }
    })
  })
}

/** These queries reveal every change to a relation, whereas a random query may filter the change out. */
export const WHOLE_RELATIONS: Query[] = ['users', 'orders', 'plans', 'buyers'].map((relation) => ({
  text: `select * from ${relation}`,
  values: [],
}))

export function rowChange(draw: Draw, table: string): string {
  const id = draw(ROWS)
  const target = table.endsWith('.orders') ? table + pick(draw, ['', '_low', '_high']) : table
  return pick(draw, [
    `update ${target} set n = (n + ${1 + draw(ROWS - 1)}) % ${ROWS} where id >= ${id}`,
    `update ${target} set label = ${quoted(pick(draw, LABELS))} where n <= ${id}`,
    `update ${table} set id = ${draw(ROWS)} where id = ${id}`,
    `insert into ${table} (id, n, label) values ${rowOf(draw, id)} on conflict (id) do update set n = excluded.n`,
    `delete from ${target} where id = ${id}`,
    `truncate ${target}; ${fill(draw, table)}`,
    fill(draw, table),
  ])
}

/** Pairs each catalog change with the SQL that undoes it. Each runs as one transaction. */
export function catalogChanges(draw: Draw): [change: string, undo: string][] {
  const schema = pick(draw, SCHEMAS)
  const [users, posts, orders] = [`${schema}.users`, `${schema}.posts`, `${schema}.orders`]
  const swapColumns = `alter table ${users} rename id to was_id; alter table ${users} rename n to id;
    alter table ${users} rename was_id to n`
  const recreate = `drop table common.plans cascade; create table common.plans (${COLUMNS}); ${fill(draw, 'common.plans')};
    grant select on common.plans to clerk, guest; ${postgresSetup(TABLES)}`
  return [
    [authorsView(schema, 'orders'), authorsView(schema, 'posts')],
    [`alter table ${users} add extra integer default 7`, `alter table ${users} drop extra`],
    [swapColumns, swapColumns],
    [`revoke select on ${users} from guest`, `grant select on ${users} to guest`],
    [`grant select (id, n, label) on ${posts} to guest`, `revoke select (id, n, label) on ${posts} from guest`],
    [`revoke usage on schema ${schema} from guest`, `grant usage on schema ${schema} to guest`],
    [`alter table ${users} enable row level security`, `alter table ${users} disable row level security`],
    [
      `alter table ${orders} detach partition ${orders}_low`,
      `alter table ${orders} attach partition ${orders}_low for values from (0) to (${ROWS / 2}); ${postgresSetup(TABLES)}`,
    ],
    // The new view hides `common.plans`.
    [
      `create view ${schema}.plans as select id, n, label from ${posts}; grant select on ${schema}.plans to clerk`,
      `drop view ${schema}.plans`,
    ],
    [recreate, recreate],
  ]
}
