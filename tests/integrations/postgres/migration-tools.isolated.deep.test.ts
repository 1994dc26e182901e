/** The SQL of `postgresSetup` as a migration, through the runner of each tool. */
import { execFile } from 'node:child_process'
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { postgresSetup } from '@mtaio/core/postgres'
import { describe, expect, it, onTestFinished } from 'vitest'
import {
  BLOG,
  BLOG_TABLES,
  BY_SYNC,
  type Database,
  HAS_POSTGRES,
  openPool,
  probe,
  requireFramework,
  SCHEMA_1,
  usePostgres,
} from './database.js'

const postgres = usePostgres()
const frameworks = fileURLToPath(new URL('../frameworks', import.meta.url))

/** Text that the tools treat as placeholders and separators. */
const ODD = 'paid? :id $1 $$ {id} --> statement-breakpoint'
const SCHEMA = `${BLOG} create table "${ODD}" ("${ODD}" integer, day date, hash bytea); ${SCHEMA_1}`
const TABLES = { ...BLOG_TABLES, [ODD]: [ODD, 'day', 'hash'] }
const SQL = postgresSetup(TABLES)

/** Returns an empty folder from which the tools can be imported, with these files in it. */
function project(name: string, files: Record<string, string>): string {
  const folder = join(frameworks, 'dist/migrations', name)
  rmSync(folder, { recursive: true, force: true })
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return folder
}

function run(cwd: string, command: string, args: string[], env = {}) {
  return promisify(execFile)(join(frameworks, 'node_modules/.bin', command), args, {
    cwd,
    env: { ...process.env, ...env },
  })
}

const TOOLS: Record<string, (database: Database) => Promise<unknown>> = {
  Knex({ url }) {
    const folder = project('knex', {
      'knexfile.cjs': `module.exports = { client: 'pg', connection: '${url}' }`,
      'migrations/1_mtaio.cjs': `exports.up = (knex) => knex.raw(${JSON.stringify(SQL)}); exports.down = async () => {}`,
    })
    return run(folder, 'knex', ['migrate:latest', '--knexfile', 'knexfile.cjs'])
  },
  Sequelize({ url }) {
    const migration = `exports.up = (queryInterface) => queryInterface.sequelize.query(${JSON.stringify(SQL)})`
    return run(project('sequelize', { 'migrations/1-mtaio.cjs': migration }), 'sequelize', ['db:migrate', '--url', url])
  },
  async TypeORM({ url }) {
    class Mtaio1700000000000 {
      up = (runner: any) => runner.query(SQL)
    }
    const { DataSource } = requireFramework('typeorm')
    const dataSource = await new DataSource({ type: 'postgres', url, migrations: [Mtaio1700000000000] }).initialize()
    onTestFinished(() => dataSource.destroy())
    await dataSource.runMigrations()
  },
  async Kysely({ url }) {
    const { Kysely, PostgresDialect, sql } = await import(requireFramework.resolve('kysely'))
    const { Migrator } = await import(requireFramework.resolve('kysely/migration'))
    const db = new Kysely({ dialect: new PostgresDialect({ pool: openPool(url) }) })
    const getMigrations = async () => ({ '1_mtaio': { up: (kysely: unknown) => sql.raw(SQL).execute(kysely) } })
    const { error } = await new Migrator({ db, provider: { getMigrations } }).migrateToLatest()
    if (error) throw error
  },
  async 'drizzle-kit'({ url }) {
    const config = { dialect: 'postgresql', schema: './schema.js', out: './drizzle', dbCredentials: { url } }
    const folder = project('drizzle', { 'drizzle.config.json': JSON.stringify(config), 'schema.js': '' })
    await run(folder, 'drizzle-kit', ['generate', '--custom'])
    const file = readdirSync(join(folder, 'drizzle')).find((name) => name.endsWith('.sql'))!
    writeFileSync(join(folder, 'drizzle', file), SQL)
    await run(folder, 'drizzle-kit', ['migrate'])
  },
  'node-pg-migrate'({ url }) {
    const folder = project('node-pg-migrate', {
      'migrations/1700000000000_file.sql': SQL,
      'migrations/1700000000001_call.cjs': `exports.up = (pgm) => pgm.sql(${JSON.stringify(SQL)}, { id: 'replaced' })`,
    })
    return run(folder, 'node-pg-migrate', ['up'], { DATABASE_URL: url })
  },
  psql: ({ name }) => postgres.server().psql(`\\set id replaced\n${SQL}`, name, 'app'),
}

/** Returns the text of mtaio's functions, without the transaction ids in it. */
function functionsOf({ value }: Database): Promise<string[]> {
  return value(`select array(select regexp_replace(prosrc, '"since": "\\d+"', '') from pg_proc
    where pronamespace = 'mtaio'::regnamespace order by proname)`)
}

it('the setup SQL contains nothing that migration tools or template literals would substitute', () => {
  expect(SQL.match(/\?|`|\$\{|\\(?!u00)|--> /g)).toBeNull()
})

describe.runIf(HAS_POSTGRES)('the setup SQL', () => {
  it.each(Object.keys(TOOLS))('runs unchanged through %s', async (tool) => {
    const [database, direct] = [await postgres.open(SCHEMA, {}), await postgres.open(SCHEMA, TABLES)]
    await TOOLS[tool]!(database)
    expect(await functionsOf(database)).toEqual(await functionsOf(direct))

    const following = await database.follow({ ...BY_SYNC, tables: TABLES })
    const gone = await probe(following, {
      one: following.db.rows(ODD, { [ODD]: 1 }),
      two: following.db.rows(ODD, { [ODD]: 2 }),
      day: following.db.rows(ODD, { day: '2030-12-31' }),
      hash: following.db.rows(ODD, { hash: Buffer.from('a') }),
    })
    await database.query(`set local datestyle = german; set local bytea_output = escape;
      insert into "${ODD}" values (1, '2030-12-31', 'a')`)
    expect([await gone(), following.errors]).toEqual([['one', 'day', 'hash'], []])
  })
})
