import type { Cache } from '@mtaio/core'
import type { Sql } from './database.js'
import { cachedPerTenant } from './per-tenant.js'

export interface Summary {
  open: number
  nextDueOn: Temporal.PlainDate | null
}

/** One tenant's statistics. */
export class Reports {
  constructor(
    readonly cache: Cache,
    private readonly sql: Sql,
    readonly tenant: string,
  ) {}

  @cachedPerTenant({ namespace: 'Reports.summary' })
  async summary(): Promise<Summary> {
    const [summary] = await this.sql.read<Summary>(
      `select count(*)::integer as open, min(due_on) as "nextDueOn"
       from mtaio_tracker.issues where tenant = $1 and closed_at is null`,
      [this.tenant],
    )
    return summary
  }
}
