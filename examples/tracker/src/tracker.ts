import { aroundTransaction, type Cache } from '@mtaio/core'
import type { Database, Sql } from './database.js'
import { Issues } from './issues.js'
import { Reports } from './reports.js'

/** Builds one tenant's services, as a dependency injection container would for each request. */
export class Tracker {
  readonly issues: Issues
  readonly reports: Reports

  constructor(
    private readonly cache: Cache,
    private readonly database: Database,
    private readonly tenant: string,
  ) {
    this.issues = this.issuesOn(database)
    this.reports = this.issues.reports
  }

  /** Closes all of the issues, or none if one doesn't exist. */
  async closeAll(ids: number[]): Promise<void> {
    await aroundTransaction(this.cache, () =>
      this.database.transaction(async (tx) => {
        const issues = this.issuesOn(tx)
        // Locking rows in a fixed order keeps concurrent transactions from deadlocking.
        for (const id of ids.toSorted((a, b) => a - b)) await issues.close(id)
      }),
    )
  }

  private issuesOn(sql: Sql): Issues {
    return new Issues(this.cache, sql, this.tenant, new Reports(this.cache, sql, this.tenant))
  }
}
