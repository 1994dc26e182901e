import type { Cache } from '@mtaio/core'
import { cacheEvict, entriesTagged, entryOf } from '@mtaio/decorators'
import type { Sql } from './database.js'
import { cachedPerTenant } from './per-tenant.js'
import type { Reports } from './reports.js'

export interface Issue {
  id: number
  title: string
  dueOn: Temporal.PlainDate
  closedAt: Temporal.Instant | null
}

/** Increase this when `Issue` changes, so that a deploy doesn't read the previous one's results. */
const ISSUE_VERSION = 1

export class IssueNotFound extends Error {}

const COLUMNS = 'id, title, due_on as "dueOn", closed_at as "closedAt"'

/** Returns the tag of a tenant's lists. Tags are shared by the whole cache, so they need the tenant too. */
const listsOf = (tenant: string): string => `issue-lists:${tenant}`

/** Reads and writes one tenant's issues. */
export class Issues {
  constructor(
    readonly cache: Cache,
    private readonly sql: Sql,
    readonly tenant: string,
    readonly reports: Reports,
  ) {}

  @cachedPerTenant({
    namespace: 'Issues.find',
    version: ISSUE_VERSION,
    loadMany(this: Issues, ids: number[]) {
      return this.select(ids)
    },
    // A missing issue may be the next one that's created, so it's removed with the lists.
    resultTags(this: Issues, issue: Issue | null) {
      return issue ? [] : [listsOf(this.tenant)]
    },
  })
  async find(id: number): Promise<Issue | null> {
    const issues = await this.select([id])
    return issues.get(id) ?? null
  }

  private async select(ids: number[]): Promise<Map<number, Issue | null>> {
    const issues = await this.sql.read<Issue>(
      `select ${COLUMNS} from mtaio_tracker.issues where tenant = $1 and id = any($2)`,
      [this.tenant, ids],
    )
    return new Map(ids.map((id) => [id, issues.find((issue) => issue.id === id) ?? null]))
  }

  /** Returns the first 100 open issues that are due on or before a date. */
  @cachedPerTenant({
    namespace: 'Issues.dueBy',
    version: ISSUE_VERSION,
    tags(this: Issues) {
      return [listsOf(this.tenant)]
    },
  })
  async dueBy(date: Temporal.PlainDate): Promise<Issue[]> {
    const rows = await this.sql.read<{ id: number }>(
      `select id from mtaio_tracker.issues
       where tenant = $1 and closed_at is null and due_on <= $2 order by due_on, id limit 100`,
      [this.tenant, date.toString()],
    )
    const issues = await Promise.all(rows.map(({ id }) => this.find(id)))
    return issues.filter((issue) => issue !== null)
  }

  @cacheEvict((self) => [entryOf(self.reports, 'summary'), entriesTagged(self.cache, listsOf(self.tenant))])
  async create(title: string, dueOn: Temporal.PlainDate): Promise<Issue> {
    const [issue] = await this.sql.write<Issue>(
      `insert into mtaio_tracker.issues (tenant, title, due_on) values ($1, $2, $3) returning ${COLUMNS}`,
      [this.tenant, title, dueOn.toString()],
    )
    return issue
  }

  // A title doesn't decide which lists contain an issue, and `inheritTags` removes those that do.
  @cacheEvict((self, id) => entryOf(self, 'find', id))
  async rename(id: number, title: string): Promise<void> {
    await this.update(id, 'title = $3', title)
  }

  @cacheEvict((self, id) => [
    entryOf(self, 'find', id),
    entryOf(self.reports, 'summary'),
    entriesTagged(self.cache, listsOf(self.tenant)),
  ])
  async close(id: number): Promise<void> {
    await this.update(id, 'closed_at = coalesce(closed_at, now())')
  }

  /** `assignments` is SQL, so it must never contain input. It refers to `values` as `$3` and up. */
  private async update(id: number, assignments: string, ...values: unknown[]): Promise<void> {
    const updated = await this.sql.write(
      `update mtaio_tracker.issues set ${assignments} where tenant = $1 and id = $2 returning id`,
      [this.tenant, id, ...values],
    )
    if (updated.length === 0) throw new IssueNotFound(`issue ${id} doesn't exist`)
  }
}
