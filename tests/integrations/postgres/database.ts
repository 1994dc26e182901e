/** Creates a database for each test, owned by a non-superuser role, with helpers that show what a follower invalidates. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { type Cache, TTLCache } from '@mtaio/core'
import { followPostgres, type PostgresOptions, type PostgresTables, postgresSetup } from '@mtaio/core/postgres'
import { afterAll, beforeAll, expect, onTestFinished, vi } from 'vitest'
import { type PostgresServer, requirePostgres, startPostgres } from '#kit/servers/postgres-server.js'

/** Loads a driver or an ORM. They are installed with the frameworks. */
export const requireFramework = createRequire(new URL('../frameworks/package.json', import.meta.url))

export const HAS_POSTGRES = requirePostgres()

export const BLOG = `
  create table users (id integer primary key, name text);
  create table posts (id integer primary key, author_id integer references users on delete cascade, title text);
  insert into users values (1, 'Ada'), (2, 'Grace');
  insert into posts values (10, 1, 'Notes'), (20, 2, 'Compilers');`

export const BLOG_TABLES: PostgresTables = { users: ['id'], posts: ['id', 'author_id'] }

/** The SQL of release 1.1.0 for `BLOG_TABLES`. */
export const SCHEMA_1 = readFileSync(new URL('../../releases/1.1.0/postgres.sql', import.meta.url), 'utf8')

/** The SQL of release 1.2.0 for `BLOG_TABLES`. */
export const SQL_1_2 = readFileSync(new URL('../../releases/1.2.0/postgres.sql', import.meta.url), 'utf8')

/** The SQL of release 1.6.0 for `BLOG_TABLES`, which is the first with the functions for cached queries. */
export const SQL_1_6 = readFileSync(new URL('../../releases/1.6.0/postgres.sql', import.meta.url), 'utf8')

/** For tests in which only `sync()` polls. */
export const BY_SYNC = { interval: '1h' }

let databases = 0

/** Starts a server for the tests of this file. */
export function usePostgres() {
  let server: PostgresServer
  beforeAll(async () => {
    if (HAS_POSTGRES) server = await startPostgres()
  })
  afterAll(() => server?.stop())
  return { server: () => server, open: (schema = BLOG, tables = BLOG_TABLES) => openDatabase(server, schema, tables) }
}

/** Creates a database that the role `app` owns. With `tables` empty, mtaio is not set up in it. */
export async function openDatabase(server: PostgresServer, schema = BLOG, tables = BLOG_TABLES) {
  const name = `test_${++databases}`
  await server.psql(`
    do $$ begin create role app login; exception when duplicate_object then null; end $$;
    create database ${name} owner app;`)
  const url = server.url(name, 'app')
  const pool = openPool(url)
  await pool.query(schema)
  if (Object.keys(tables).length > 0) await pool.query(postgresSetup(tables))
  const query = (text: string, values?: unknown[]): Promise<{ rows: any[] }> => pool.query(text, values)
  return {
    name,
    url,
    query,
    /** Returns the first column of the first row. */
    value: async (text: string, values?: unknown[]): Promise<any> =>
      Object.values((await query(text, values)).rows[0] ?? {})[0],
    asSuperuser: (sql: string) => server.psql(sql, name),
    /**
     * Opens a transaction on a separate connection and runs `sql` in it. Returns a function that runs more statements in
     * it.
     */
    async begin(sql: string): Promise<(more: string) => Promise<unknown>> {
      const own = openPool(url, 1)
      await own.query(`begin; ${sql}`)
      return (more) => own.query(more)
    },
    async follow(options: Partial<PostgresOptions> = BY_SYNC, cache: Cache = new TTLCache()) {
      const errors: any[] = []
      cache.on('error', (error) => errors.push(error))
      const db = await followPostgres(cache, { tables, query, ...options })
      onTestFinished(() => db.close())
      return { cache, db, errors }
    },
  }
}

export type Database = Awaited<ReturnType<typeof openDatabase>>
export type Following = Awaited<ReturnType<Database['follow']>>

/** Returns a pool of `pg` that ends with the test. */
export function openPool(url: string, max = 10) {
  const pool = new (requireFramework('pg').Pool)({ connectionString: url, max, idleTimeoutMillis: 0 })
  // Tests cut connections and stop servers.
  pool.on('error', () => {})
  onTestFinished(() => void pool.end())
  return pool
}

/** Makes pools that have no address connect to this database until the test ends. */
export function setDefaultDatabase(url: string): void {
  const { hostname, port, username, pathname } = new URL(url)
  const env = { PGHOST: hostname, PGPORT: port, PGUSER: username, PGDATABASE: pathname.slice(1) }
  for (const [variable, value] of Object.entries(env)) vi.stubEnv(variable, value)
  onTestFinished(() => void vi.unstubAllEnvs())
}

/** Stores an entry for each name. Returns a function that syncs, tells which of them are gone, and stores those again. */
export async function probe({ cache, db }: Following, tagsByName: Record<string, string[]>) {
  const names = Object.keys(tagsByName)
  const store = () => cache.setMany(names.map((name) => [name, name, { tags: tagsByName[name] }]))
  await db.sync()
  await store()
  return async (): Promise<string[]> => {
    await db.sync()
    const found = await cache.getMany(names)
    await store()
    return names.filter((name) => found.get(name) === undefined)
  }
}

/** Probes the entries that depend on `BLOG`, and an unrelated session. */
export function probeBlog(following: Following) {
  const { rows, table } = following.db
  return probe(following, {
    'user 1': rows('users', { id: 1 }),
    'user 2': rows('users', { id: 2 }),
    'post 10': rows('posts', { id: 10 }),
    'posts of 1': rows('posts', { author_id: 1 }),
    'posts of 2': rows('posts', { author_id: 2 }),
    'all posts': table('posts'),
    session: [],
  })
}

export const ALL_POSTS = ['post 10', 'posts of 1', 'posts of 2', 'all posts']
export const ALL_FOLLOWED = ['user 1', 'user 2', ...ALL_POSTS]

/** Reads the name of user 1 through the cache. */
export function readName({ cache, db }: Following, database: Pick<Database, 'value'>, options = {}): Promise<string> {
  const load = () => database.value('select name from users where id = 1')
  return cache.getOrSet('name', load, { tags: db.rows('users', { id: 1 }), ...options })
}

/** Like `expect.poll`, with a timeout that's long enough for a busy machine. */
export function eventually<T>(read: () => T): ReturnType<typeof expect.poll<T>> {
  return expect.poll(read, { timeout: 60_000, interval: 20 })
}
