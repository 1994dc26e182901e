import { CacheConfigError } from '@mtaio/exceptions'

/**
 * Thrown when the database is missing something that `followPostgres` needs: the `mtaio` schema, a table, a trigger, or
 * a privilege. Its `code` is `'POSTGRES_SETUP'`.
 */
export class PostgresSetupError extends CacheConfigError {
  /** The SQL that completes the setup. Run it as the owner of the tables. */
  readonly sql: string

  /** Creates a setup error with the SQL that fixes it. */
  constructor(message: string, sql: string) {
    super(message, { code: 'POSTGRES_SETUP' })
    this.name = 'PostgresSetupError'
    this.sql = sql
  }
}
