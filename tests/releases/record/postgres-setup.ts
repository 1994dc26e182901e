/** Generates a release's PostgreSQL setup SQL, as it appears in users' migrations. */
import type { OldBuild } from '../old-build.js'

/** The tables of the blog in `tests/integrations/postgres/database.ts`, so that its tests can run the recording. */
const TABLES = { users: ['id'], posts: ['id', 'author_id'] }

export async function recordPostgresSetup({ load }: OldBuild): Promise<string> {
  const { postgresSetup } = await load('@mtaio/core/postgres')
  return postgresSetup(TABLES)
}
