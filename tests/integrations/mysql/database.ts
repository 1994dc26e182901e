/** Creates a database and a least-privilege account for each test, with helpers that show what a follower invalidates. */
import { type Cache, TTLCache } from '@mtaio/core'
import { followMysql, type MysqlOptions } from '@mtaio/core/mysql'
import mysql from 'mysql2/promise'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished } from 'vitest'
import { MYSQL_KINDS, type MysqlKind, type MysqlServer, requireMysql, startMysql } from '#kit/servers/mysql-server.js'

export { ALL_FOLLOWED, ALL_POSTS, BY_SYNC, eventually, probe, probeBlog, readName } from '../postgres/database.js'

import { BLOG_TABLES, BY_SYNC, eventually } from '../postgres/database.js'

type Tables = MysqlOptions['tables']

export const BLOG = `
  create table users (id int primary key, name text);
  create table posts (id int primary key, author_id int, title text);
  create table visits (id int auto_increment primary key, note longtext);
  insert into users values (1, 'Ada'), (2, 'Grace');
  insert into posts values (10, 1, 'Notes'), (20, 2, 'Compilers');`

/** Changes what the probe `user 1` and `readName` depend on. */
export const RENAME_ADA = "update users set name = 'Augusta' where id = 1"

/** For tests that wait for `maxLag`. */
export const QUICK = { interval: '50ms', maxLag: '500ms' }

export interface SharedServer {
  readonly kind: MysqlKind
  server(): MysqlServer
  open(schema?: string, tables?: Tables): Promise<Database>
}

/** Defines the same tests for MySQL and for MariaDB. They share one server of each kind. */
export function onBothServers(define: (shared: SharedServer) => void): void {
  for (const kind of MYSQL_KINDS) {
    describe.runIf(requireMysql(kind))(`followMysql on ${kind}`, () => {
      let server: MysqlServer
      beforeAll(async () => {
        server = await startMysql(kind)
      })
      afterAll(() => server?.stop())
      if (kind === 'mariadb') beforeEach(() => startNewLogFile(server))
      define({ kind, server: () => server, open: (schema, tables) => openDatabase(server, schema, tables) })
    })
  }
}

/**
 * Rotates MariaDB's log, and waits for the checkpoint that it then writes in the background. An earlier test may have
 * left a rotation unfinished. A follower that starts then can't tell which commits are visible, so it invalidates whole
 * tables.
 */
async function startNewLogFile(server: MysqlServer): Promise<void> {
  // The current file may have an event that's too large for SHOW BINLOG EVENTS.
  await server.query('flush local binary logs')
  await eventually(async () => {
    await server.query('flush local engine logs')
    const [{ File }] = await server.query('show master status')
    const events = await server.query(`show binlog events in '${File}'`)
    return events.some(({ Event_type, Info }) => Event_type === 'Binlog_checkpoint' && Info === File)
  }).toBe(true)
}

let databases = 0

/** Creates a database, and an account of the same name that may only read it and the log. Followers use that account. */
export async function openDatabase(server: MysqlServer, schema = BLOG, tables: Tables = BLOG_TABLES) {
  const name = `test${++databases}`
  await server.query(`create database ${name}; create user ${name};
    grant select on ${name}.* to ${name}; grant replication slave, replication client on *.* to ${name}`)
  const url = server.url(name, name)
  /** Runs statements as `root`, in a session of their own. */
  const query = (sql: string) => server.query(sql, name)
  await query(schema)
  return {
    name,
    url,
    query,
    /** Returns the first column of the first row. */
    value: async (sql: string): Promise<any> => Object.values((await query(sql))[0] ?? {})[0],
    /** Opens a transaction and runs `sql` in it. Returns a function that runs more statements in it. */
    async begin(sql: string, on = server): Promise<(more: string) => Promise<any>> {
      const own = await mysql.createConnection({ uri: on.url(name), multipleStatements: true })
      own.on('error', () => {})
      onTestFinished(() => own.destroy())
      await own.query(`begin; ${sql}`)
      return async (more) => (await own.query(more))[0]
    },
    /** Returns the ids of the connections that the follower's account has open. */
    async connections(): Promise<unknown[]> {
      const rows = await query(`select id from information_schema.processlist where user = '${name}'`)
      return rows.map(({ id }) => id)
    },
    async follow(options: Partial<MysqlOptions> = {}, cache: Cache = new TTLCache()) {
      const errors: any[] = []
      cache.on('error', (error) => errors.push(error))
      const db = await followMysql(cache, {
        tables,
        connect: () => mysql.createConnection(url),
        ...BY_SYNC,
        ...options,
      })
      onTestFinished(() => db.close())
      return { cache, db, errors }
    },
  }
}

export type Database = Awaited<ReturnType<typeof openDatabase>>
export type Following = Awaited<ReturnType<Database['follow']>>

/** Returns a `connect` option for the same database and account on another port. */
export function through({ port }: { port: number }, { name }: Database): Pick<MysqlOptions, 'connect'> {
  return { connect: () => mysql.createConnection({ host: '127.0.0.1', port, user: name, database: name }) }
}

/** Changes a setting of the server until the test ends. */
export async function setGlobal(server: MysqlServer, name: string, value: string | number): Promise<void> {
  const [before] = await server.query<{ value: string | number }>(`select @@global.${name} as value`)
  onTestFinished(async () => void (await server.query(`set global ${name} = ${mysql.escape(before!.value)}`)))
  await server.query(`set global ${name} = ${mysql.escape(value)}`)
}

/** Returns the error that a promise rejects with. */
export function failureOf(promise: Promise<unknown>): Promise<any> {
  return promise.then(
    () => expect.unreachable('it has not failed'),
    (error: unknown) => error,
  )
}

export function codesOf({ errors }: Following): string[] {
  return errors.map(({ code }) => code)
}
