/**
 * Random writes beside two followers, with the database as the oracle.
 *
 * In each round, writers commit and roll back while both followers poll and load, and one event happens, such as a cascade or a
 * restart. Then each cached query must equal the database after `sync()`, and the bystanders must still be cached.
 *
 * `MTAIO_SEED` decides the statements, but not their timing, so a failure prints those of its round. `MTAIO_CASES` scales the rounds.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Cache, TTLCache } from '@mtaio/core'
import { followMysql, type MysqlFollower } from '@mtaio/core/mysql'
import mysql, { type Pool, type PoolConnection } from 'mysql2/promise'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { cases } from '#kit/random-cases.js'
import { MYSQL_KINDS, type MysqlServer, requireMysql, startMysql } from '#kit/servers/mysql-server.js'
import { seededRandom } from '../../../packages/policies/src/testing/seeded-random.js'
import { KINDS, sharedCaches } from '../adapters/shared-cache.js'
import {
  BYSTANDERS,
  cascade,
  type Draw,
  LONG_COUNTER,
  pick,
  QUERIES,
  type Query,
  refill,
  rowChange,
  SCHEMA,
  schemaChange,
  TABLES,
  WRITERS,
} from './oracle-workload.js'

const SEED = Number(process.env.MTAIO_SEED ?? 1)
/** Each cycle has every event twice in a random order, and then a restart. */
const CYCLES = cases(2)
const TIMEOUT_PER_CYCLE = 300_000
/** Random statements may collide with each other or with a constraint. */
const COLLISION = /^ER_(LOCK_DEADLOCK|DUP_ENTRY|NO_REFERENCED_ROW|FOREIGN_DUPLICATE_KEY)/
/**
 * Settings that keep a commit invisible for a while after it's logged. MariaDB is made to wait for a replica that
 * doesn't exist.
 */
const SLOW_COMMITS = {
  mysql: {
    on: 'set global binlog_group_commit_sync_delay = 250000',
    off: 'set global binlog_group_commit_sync_delay = 0',
  },
  mariadb: {
    on: `set global rpl_semi_sync_master_wait_point = AFTER_SYNC, global rpl_semi_sync_master_timeout = 250,
      global rpl_semi_sync_master_enabled = on`,
    off: 'set global rpl_semi_sync_master_enabled = off',
  },
}

interface Reader {
  readonly cache: Cache
  readonly db: MysqlFollower
}

class Trial {
  /** The statements of this round. */
  #statements: string[] = []
  /** A transaction that stays open across rounds. */
  #long: PoolConnection | undefined

  constructor(
    private readonly server: MysqlServer,
    private readonly pool: Pool,
    private readonly readers: readonly Reader[],
    private readonly draw: Draw,
  ) {}

  readonly events: Record<string, () => Promise<unknown>> = {
    'writes alone': () => this.#besideWriters(),
    'new rows': () => this.#besideWriters(refill(this.draw)),
    'a cascade': () => this.#besideWriters(cascade(this.draw)),
    'a change of the schema': () => this.#besideWriters(schemaChange(this.draw)),
    'a rotation': () => this.#besideWriters('flush binary logs'),
    'a long transaction': () => Promise.all([this.#besideWriters(), this.#beginOrEndLong()]),
    'slow commits': () => this.#commitSlowly(WRITERS.map(increment)),
    // Only one commit runs here. A second would hold the log's lock while waiting for the first, and block the
    // rotation.
    'a rotation during a slow commit': () => this.#commitSlowly([increment(0), 'do sleep(0.02); flush binary logs']),
    'a slow commit that fills its file': async () => {
      await this.#run('set global max_binlog_size = 4096')
      await this.#commitSlowly([`begin; ${increment(1)}; insert into padding values (repeat('x', 5000)); commit`])
      await this.#run('set global max_binlog_size = default')
    },
  }

  /** Keeps polling and loading, so that loads fall between the steps of a commit. */
  async readDuring(event: Promise<unknown>): Promise<void> {
    let isOver = false
    const reading = this.readers.map(async (reader) => {
      while (!isOver) {
        await reader.db.sync()
        await Promise.all(QUERIES.map((query) => this.#read(reader, query)))
        await sleep(5)
      }
    })
    await Promise.all([...reading, event.finally(() => (isOver = true))])
  }

  /** Kills the server right after some commits, which the followers may not have read. */
  async restart(): Promise<void> {
    await this.#run(`${refill(this.draw)}; ${rowChange(this.draw)}`)
    await this.server.restart()
    this.#long = undefined
    await this.#run(rowChange(this.draw))
    for (const { db } of this.readers) await vi.waitFor(db.sync, 60_000)
  }

  async compare(round: string): Promise<void> {
    const context = [`seed ${SEED}, ${round}`, ...this.#statements.splice(0)].join('\n')
    const queries = [...QUERIES, ...BYSTANDERS]
    const answers = async (ask: (query: Query) => Promise<unknown>) =>
      Object.fromEntries(await Promise.all(queries.map(async (query) => [sqlOf(query), await ask(query)])))
    const expected = await answers((query) => this.#load(query))
    for (const reader of this.readers) {
      await reader.db.sync()
      expect(await answers((query) => this.#read(reader, query)), context).toEqual(expected)
    }
  }

  async lostBystanders(): Promise<Query[]> {
    const lost: Query[] = []
    for (const { cache, db } of this.readers) {
      await db.sync()
      for (const query of BYSTANDERS) if (!(await cache.has(sqlOf(query)))) lost.push(query)
    }
    return lost
  }

  #besideWriters(sql?: string): Promise<unknown> {
    // Each writer has its own random number generator, so that its statements don't depend on timing.
    const writing = WRITERS.map((id) => this.#write(id, seededRandom(this.draw(2 ** 31))))
    return Promise.all([...writing, sql && sleep(this.draw(20)).then(() => this.#run(sql))])
  }

  async #write(id: number, draw: Draw): Promise<void> {
    for (let transaction = 0; transaction < 2; transaction++) {
      await this.#run(
        [
          `set binlog_row_image = ${draw(12) === 0 ? "'minimal'" : "'full'"}`,
          'begin',
          increment(id),
          rowChange(draw),
          ...(draw(4) === 0 ? ['savepoint undone', cascade(draw), 'rollback to undone'] : []),
          `do sleep(${draw(10) / 1000})`,
          draw(4) === 0 ? 'rollback' : 'commit',
        ].join('; '),
      )
      await this.#expectOwnWrite(id, pick(draw, this.readers))
    }
  }

  /** Nobody else changes this counter, so it can be compared while the others still write. */
  async #expectOwnWrite(id: number, reader: Reader): Promise<void> {
    const query = { table: 'counters', filter: { id } }
    await reader.db.sync()
    const context = [`seed ${SEED}, writer ${id}`, ...this.#statements].join('\n')
    expect(await this.#read(reader, query), context).toBe(await this.#load(query))
  }

  async #beginOrEndLong(): Promise<void> {
    if (this.#long === undefined) {
      this.#long = await this.pool.getConnection()
      await this.#long.query(`begin; ${increment(LONG_COUNTER)}`)
    } else {
      await this.#long.query(this.draw(4) === 0 ? 'rollback' : 'commit')
      this.#long.release()
      this.#long = undefined
    }
  }

  /**
   * Each row changes only once here. If the first change left an entry stale, a second would invalidate it and hide the
   * bug.
   */
  async #commitSlowly(statements: string[]): Promise<void> {
    const { on, off } = SLOW_COMMITS[this.server.kind]
    await this.#run(on)
    await Promise.all(statements.map((sql) => this.#run(sql)))
    await this.#run(off)
  }

  async #run(sql: string): Promise<void> {
    this.#statements.push(sql)
    const connection = await this.pool.getConnection()
    try {
      await connection.query(sql)
    } catch (error) {
      if (!COLLISION.test(Object(error).code)) throw error
    } finally {
      await connection.query('rollback; set binlog_row_image = default').finally(() => connection.release())
    }
  }

  #read({ cache, db }: Reader, query: Query): Promise<unknown> {
    const tags = query.filter ? db.rows(query.table, query.filter) : db.table(query.table)
    return cache.getOrSet(sqlOf(query), () => this.#load(query), { tags, ttl: '1d' })
  }

  async #load(query: Query): Promise<string> {
    return JSON.stringify((await this.pool.query(sqlOf(query)))[0])
  }
}

function sqlOf({ table, filter = {} }: Query): string {
  const [condition] = Object.entries(filter)
  return `select * from ${table} ${condition ? mysql.format('where ?? <=> ?', condition) : ''} order by id`
}

function increment(id: number): string {
  return `update counters set count = count + 1 where id = ${id}`
}

const caches = sharedCaches()

describe.each(MYSQL_KINDS)('%s', (kind) => {
  describe.runIf(requireMysql(kind))('after random writes and sync(), unaffected entries stay cached', () => {
    let server: MysqlServer
    beforeAll(async () => {
      // With `sync_binlog = 1`, MySQL would send a slow commit only at the end of its delay.
      server = await startMysql(kind, { settings: { sync_binlog: 0, log_slave_updates: 'ON' } })
    })
    afterAll(() => server?.stop())

    it.each(KINDS)('queries cached in %s are fresh', { timeout: CYCLES * TIMEOUT_PER_CYCLE }, async (cacheKind) => {
      const draw = seededRandom(SEED * KINDS.length + KINDS.indexOf(cacheKind))
      const database = cacheKind.toLowerCase()
      await server.query(`create database ${database}; use ${database}; ${SCHEMA}; ${refill(draw)}`)
      const pool = mysql.createPool({ uri: server.url(database), multipleStatements: true, connectionLimit: 12 })
      onTestFinished(() => pool.end())

      const readers: Reader[] = []
      for (const cache of cacheKind === 'TTLCache' ? [new TTLCache(), new TTLCache()] : await caches.open(cacheKind)) {
        // Polls fail during a restart. At any other time, `sync()` rejects and fails the test.
        cache.on('error', () => {})
        const connect = () => mysql.createConnection(server.url(database))
        const db = await followMysql(cache, { tables: TABLES, connect, maxLag: '1m' })
        onTestFinished(db.close)
        await cache.set('session', 'kept', { ttl: '1d' })
        readers.push({ cache, db })
      }

      const trial = new Trial(server, pool, readers, draw)
      await trial.compare('the start')
      for (let cycle = 1; cycle <= CYCLES; cycle++) {
        const names = Object.keys(trial.events).flatMap((name) => [name, name])
        while (names.length > 0) {
          const name = names.splice(draw(names.length), 1)[0]!
          await trial.readDuring(trial.events[name]!())
          expect(await trial.lostBystanders(), `seed ${SEED}, cycle ${cycle}, ${name}`).toEqual([])
          await trial.compare(`cycle ${cycle}, ${name}`)
        }
        // A restart invalidates all followed entries, so only the session is a bystander here.
        await trial.restart()
        await trial.compare(`cycle ${cycle}, a restart`)
        for (const { cache } of readers) expect(await cache.get('session')).toBe('kept')
      }
    })
  })
})
