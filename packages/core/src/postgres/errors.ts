import { CacheConfigError } from '@mtaio/exceptions'

/** The database lacks something that following needs: the schema `mtaio`, a table, a trigger or a right. Its code is `'POSTGRES_SETUP'`. */
export class PostgresSetupError extends CacheConfigError {
  /** The SQL that adds what is missing, for the owner of the tables to run. */
  readonly sql: string

  constructor(message: string, sql: string) {
    super(message, { code: 'POSTGRES_SETUP' })
    this.name = 'PostgresSetupError'
    this.sql = sql
  }
}
