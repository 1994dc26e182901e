/** Runs tests on the oldest and newest supported PostgreSQL, and through PgBouncer in transaction mode. */
import { afterAll, beforeAll, describe } from 'vitest'
import {
  findPostgresMajor,
  type PostgresServer,
  requirePgBouncer,
  requirePostgresMajor,
  startPgBouncer,
  startPostgres,
} from '#kit/servers/postgres-server.js'
import { BLOG, BLOG_TABLES, type Database, openDatabase } from './database.js'

const DEPLOYMENTS = [
  { name: 'PostgreSQL 14', major: 14, isPooled: false },
  { name: 'PostgreSQL 18', major: 18, isPooled: false },
  { name: 'PostgreSQL 18 through PgBouncer', major: 18, isPooled: true },
] as const

export interface Deployment {
  readonly major: number
  /** The address that applications use. It lets in the roles `app` and `reader`. */
  entrance(): PostgresServer
  /** The database server itself, which can be a publisher. */
  server(): PostgresServer
  open(schema?: string, tables?: typeof BLOG_TABLES): Promise<Database>
}

export function onEachDeployment(defineTests: (deployment: Deployment) => void): void {
  for (const { name, major, isPooled } of DEPLOYMENTS) {
    describe.runIf(requirePostgresMajor(major) && (!isPooled || requirePgBouncer()))(`on ${name}`, () => {
      let server: PostgresServer
      let entrance: PostgresServer
      beforeAll(async () => {
        const settings = { wal_level: 'logical', wal_retrieve_retry_interval: '100ms', max_connections: '500' }
        server = await startPostgres({ programs: findPostgresMajor(major), settings })
        await server.psql('create role reader login')
        entrance = isPooled ? await startPgBouncer(server, ['app', 'reader']) : server
      })
      afterAll(async () => {
        if (isPooled) await entrance?.stop()
        await server?.stop()
      })
      defineTests({
        major,
        entrance: () => entrance,
        server: () => server,
        open: (schema = BLOG, tables = BLOG_TABLES) => openDatabase(entrance, schema, tables),
      })
    })
  }
}
