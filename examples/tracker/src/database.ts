/** Opens PostgreSQL, or the embedded PGlite, behind one interface. Both return dates as Temporal values. */
import { PGlite } from '@electric-sql/pglite'
import pg from 'pg'

type Query = <Row>(text: string, values?: unknown[]) => Promise<Row[]>

/** What the services need. In a transaction, both functions use its connection. */
export interface Sql {
  read: Query
  write: Query
}

export interface Database extends Sql {
  transaction<T>(work: (tx: Sql) => Promise<T>): Promise<T>
  close(): Promise<void>
}

const MIGRATION = [
  'create schema if not exists mtaio_tracker',
  `create table if not exists mtaio_tracker.issues (
    tenant text not null,
    id integer generated always as identity,
    title text not null,
    due_on date not null,
    closed_at timestamptz,
    primary key (tenant, id)
  )`,
]

const PARSERS: Record<number, (text: string) => unknown> = {
  [pg.types.builtins.DATE]: (text: string) => Temporal.PlainDate.from(text),
  [pg.types.builtins.TIMESTAMPTZ]: (text: string) => Temporal.Instant.from(text),
}

/** Cancels hung queries, which the cache's `timeout` doesn't. On the main pool, these limits could lose writes. */
const READ_ONLY: pg.PoolConfig = {
  options: `${process.env.PGOPTIONS ?? ''} -c default_transaction_read_only=on`,
  statement_timeout: 5000,
  query_timeout: 6000,
  maxLifetimeSeconds: 30,
  connectionTimeoutMillis: 9000,
}

/** Connects to PostgreSQL if there's a URL. Otherwise, creates an empty database in this process. */
export async function openDatabase(url?: string): Promise<Database> {
  const database = url ? openPostgres(url) : openEmbedded()
  for (const statement of MIGRATION) await database.write(statement)
  return database
}

function openEmbedded(): Database {
  const db = new PGlite({ parsers: PARSERS })
  return {
    ...sqlOn(db),
    transaction: (work) => db.transaction((tx) => work(sqlOn(tx))),
    close: () => db.close(),
  }
}

function openPostgres(url: string): Database {
  const main = openPool(url)
  const reads = openPool(url, READ_ONLY)
  return {
    read: sqlOn(reads).read,
    write: sqlOn(main).write,
    async transaction(work) {
      const client = await main.connect()
      try {
        await client.query('begin')
        const result = await work(sqlOn(client))
        await client.query('commit')
        client.release()
        return result
      } catch (error) {
        // Closing the connection rolls the transaction back, even if the connection is what failed.
        client.release(true)
        throw error
      }
    },
    async close() {
      await main.end()
      await reads.end()
    },
  }
}

function openPool(url: string, options?: pg.PoolConfig): pg.Pool {
  const types = new pg.TypeOverrides()
  for (const [type, parse] of Object.entries(PARSERS)) types.setTypeParser(Number(type), parse)
  const pool = new pg.Pool({ connectionString: url, types, ...options })
  // Without these listeners, a broken connection crashes the process, whether it's idle or in a transaction.
  return pool.on('error', console.error).on('connect', (client) => client.on('error', console.error))
}

function sqlOn(connection: { query(text: string, values?: unknown[]): Promise<{ rows: unknown[] }> }): Sql {
  async function query<Row>(text: string, values?: unknown[]): Promise<Row[]> {
    const { rows } = await connection.query(text, values)
    return rows as Row[]
  }
  return { read: query, write: query }
}
