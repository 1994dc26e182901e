/** The oracle test's tables, cached queries, and randomly generated statements. */

/** Returns an integer from 0 up to, but not including, `limit`. */
export type Draw = (limit: number) => number

export interface Query {
  readonly table: string
  /** Without a filter, the query reads the whole table. */
  readonly filter?: Record<string, string | number | null>
}

const range = (length: number): number[] => Array.from({ length }, (_, index) => index)
const [TEAMS, USERS, POSTS, CARTS] = [3, 6, 10, 4]
const IDLE_CART = CARTS
/** The collation treats the first four as equal. */
const NAMES = ['rene', 'RENE', 'rene ', 'rené', 'ada', 'bo']
const STATES = ['draft', 'live', 'gone']

/** Each writer owns the counter with its number. */
export const WRITERS = range(3)
export const LONG_COUNTER = WRITERS.length
const IDLE_COUNTER = LONG_COUNTER + 1

/**
 * `teams` isn't followed, but its changes cascade into `users`, and from there into `posts`. `carts` isn't followed
 * either, and its deletions cascade into `items`.
 */
export const TABLES: Record<string, string[]> = {
  users: ['id', 'team_id', 'name'],
  posts: ['id', 'author_id', 'editor_id', 'state'],
  items: ['id', 'cart_id'],
  counters: ['id'],
  plans: ['id'],
}

export const SCHEMA = `
  create table teams (id int primary key);
  create table users (
    id int primary key, team_id int, name varchar(20) collate utf8mb4_general_ci, score int default 0,
    foreign key (team_id) references teams (id) on delete cascade on update cascade);
  create table posts (
    id bigint primary key, body json, price decimal(12, 3) default 1.5, author_id int, editor_id int,
    state enum('draft', 'live', 'gone') default 'draft',
    foreign key (author_id) references users (id) on delete cascade on update cascade,
    foreign key (editor_id) references users (id) on delete set null on update set null);
  create table carts (note text, id int primary key);
  create table items (id int primary key, cart_id int, foreign key (cart_id) references carts (id) on delete cascade);
  ${range(IDLE_CART + 1)
    .map(fillCart)
    .join('; ')};
  create table counters (id int primary key, count int default 0);
  create table plans (id int primary key);
  create table padding (filler text);
  insert into counters (id) values ${range(IDLE_COUNTER + 1).map((id) => `(${id})`)};
  insert into plans values (0), (1)`

function fillCart(cart: number): string {
  return `insert ignore into carts (id) values (${cart});
    insert ignore into items values (${2 * cart}, ${cart}), (${2 * cart + 1}, ${cart})`
}

function queriesBy(table: string, column: string, values: (string | number | null)[]): Query[] {
  return values.map((value) => ({ table, filter: { [column]: value } }))
}

export const QUERIES: Query[] = [
  { table: 'users' },
  ...queriesBy('users', 'id', range(USERS + 1)),
  ...queriesBy('users', 'team_id', range(TEAMS + 1)),
  ...queriesBy('users', 'name', NAMES),
  { table: 'posts' },
  ...queriesBy('posts', 'id', range(POSTS)),
  ...queriesBy('posts', 'author_id', range(USERS + 1)),
  ...queriesBy('posts', 'editor_id', [0, 1, null]),
  ...queriesBy('posts', 'state', STATES),
  { table: 'items' },
  ...queriesBy('items', 'id', range(CARTS)),
  ...queriesBy('items', 'cart_id', range(CARTS)),
  ...queriesBy('counters', 'id', [...WRITERS, LONG_COUNTER]),
]

/**
 * Queries whose rows never change. One reads a table that all writers change, and another reads a table that deletions
 * cascade into.
 */
export const BYSTANDERS: Query[] = [
  { table: 'plans' },
  ...queriesBy('plans', 'id', [0, 1]),
  ...queriesBy('counters', 'id', [IDLE_COUNTER]),
  ...queriesBy('items', 'cart_id', [IDLE_CART]),
]

export function pick<T>(draw: Draw, items: readonly T[]): T {
  return items[draw(items.length)]!
}

/** Puts back the rows that are gone, so that the other statements find something to change. */
export function refill(draw: Draw): string {
  const users = range(USERS).map((id) => `(${id}, ${draw(TEAMS)}, '${pick(draw, NAMES)}')`)
  const posts = range(POSTS).map((id) => `(${id}, '{"views": 0}', ${draw(USERS)}, ${draw(USERS)})`)
  return `insert ignore into teams values ${range(TEAMS).map((id) => `(${id})`)};
    insert ignore into users (id, team_id, name) values ${users};
    insert ignore into posts (id, body, author_id, editor_id) values ${posts}`
}

/**
 * Unlike the statements of `cascade`, these never invalidate a whole table, which would hide a wrong row key in the
 * same round.
 */
export function rowChange(draw: Draw): string {
  const [user, post, cart] = [draw(USERS), draw(POSTS), draw(CARTS)]
  return pick(draw, [
    `update users set score = score + 1 where id = ${user}`,
    `update users set name = '${pick(draw, NAMES)}' where id = ${user}`,
    `update users set team_id = ${draw(TEAMS)} where id = ${user}`,
    `update posts set author_id = ${user} where id = ${post}`,
    `update posts set editor_id = ${pick(draw, [0, 1, null])} where id = ${post}`,
    `update posts set state = '${pick(draw, STATES)}' where author_id = ${user}`,
    `update posts set body = json_set(body, '$.views', ${draw(1000)}) where id = ${post}`,
    `update posts set id = ${draw(POSTS)} where id = ${post}`,
    `update users join posts on author_id = users.id set score = score + 1, price = price + 1 where posts.id = ${post}`,
    `insert into posts (id, author_id) values (${post}, ${user}) on duplicate key update price = price + 1`,
    `replace into posts (id, author_id) values (${post}, ${user})`,
    `delete from posts where id = ${post}`,
    `delete from carts where id = ${cart}`,
    `replace into carts (id) values (${cart})`,
    fillCart(cart),
  ])
}

/** `refill` leaves the last id of each table free, so that a row can move there. */
export function cascade(draw: Draw): string {
  return pick(draw, [
    `delete from teams where id = ${draw(TEAMS + 1)}`,
    `update teams set id = ${TEAMS} where id = ${draw(TEAMS)}`,
    `delete from users where id = ${draw(USERS + 1)}`,
    `update users set id = ${USERS} where id = ${draw(USERS)}`,
    `replace into users (id, name) values (${draw(USERS)}, 'bo')`,
  ])
}

export function schemaChange(draw: Draw): string {
  return pick(draw, [
    `alter table users modify score int default 0 ${pick(draw, ['first', 'after id', 'after name'])}`,
    `alter table posts modify price decimal(${pick(draw, ['12, 3', '20, 0'])}) default 2`,
    `alter table posts modify state enum(${pick(draw, ["'gone', 'live', 'draft'", "'live', 'draft', 'gone'"])})`,
    `alter table posts add extra int default 7 first; update posts set price = price + 1; alter table posts drop extra`,
    'truncate posts',
  ])
}
