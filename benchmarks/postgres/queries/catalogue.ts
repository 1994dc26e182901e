/** The shop's tables. Each cache gets its own database, so that its server load can be measured separately. */
import { readFileSync } from 'node:fs'
import { postgresSetup } from '@mtaio/core/postgres'
import type { PostgresServer } from '../../test-support.js'

export const CATEGORIES = 20
export const PRODUCTS = 1000
/** Every price begins at this amount, and each write adds 1. */
export const FIRST_AMOUNT = 1000
export const TABLES = { categories: [], products: [], prices: [] }

/** `drafts` has the rows of `products`, but is never followed. */
const SCHEMA = `
  create table categories (id integer primary key, name text not null);
  create table products (id integer primary key, category_id integer not null references categories,
    name text not null, description text not null, created_at timestamptz not null);
  create index on products (category_id, id);
  create table prices (product_id integer primary key references products, amount integer not null);
  insert into categories select id, 'Category ' || id from generate_series(0, ${CATEGORIES - 1}) id;
  insert into products select id, id % ${CATEGORIES}, 'Product ' || id, repeat(md5(id::text), 6), now()
    from generate_series(0, ${PRODUCTS - 1}) id;
  insert into prices select id, ${FIRST_AMOUNT} from products;
  create table drafts (like products including all);
  insert into drafts select * from products;
  analyze;`

/** Returns the address of the new database. Only a followed one has triggers. */
export async function createCatalogue(server: PostgresServer, database: string, isFollowed: boolean): Promise<string> {
  await server.psql(`create database ${database}`)
  await server.psql(SCHEMA, database)
  if (isFollowed) await server.psql(postgresSetup(TABLES), database)
  return server.url(database)
}

/** Returns a query for one row as an ORM writes it. `id` is a parameter or a number. */
export function selectById(table: 'products' | 'drafts', id: string | number): string {
  const columns = ['id', 'category_id', 'name', 'description', 'created_at']
  const list = columns.map((column) => `"Product"."${column}" AS "Product_${column}"`).join(', ')
  return `SELECT ${list} FROM "${table}" "Product" WHERE "Product"."id" = ${id}`
}

/** Returns the CPU time of the open connections to a database, ms. It needs Linux's `/proc`. */
export async function cpuOf(server: PostgresServer, database: string): Promise<number> {
  const pids = await server.psql(`select pid from pg_stat_activity
    where datname = '${database}' and backend_type = 'client backend' and application_name <> 'psql'`)
  const msOf = (pid: string): number => Number(readFileSync(`/proc/${pid}/schedstat`, 'utf8').split(' ')[0]) / 1e6
  return (pids.match(/\d+/g) ?? []).reduce((sum, pid) => sum + msOf(pid), 0)
}
