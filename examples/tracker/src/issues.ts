import type { Cache } from '@mtaio/core'
import { cacheEvict, entryOf, withCache } from '@mtaio/decorators'
import type { Sql } from './database.js'
import type { Reports } from './reports.js'

export interface Issue {
  id: number
  title: string
  dueOn: Temporal.PlainDate
  closedAt: Temporal.Instant | null
}

export class IssueNotFound extends Error {}

const COLUMNS = 'id, title, due_on as "dueOn", closed_at as "closedAt"'

/** Returns the tag of a tenant's lists. Tags are shared by the whole cache, so they need the tenant too. */
function listTags(this: Issues): string[] {
  return [`issue-lists:${this.tenant}`]
}

/** Reads and writes one tenant's issues. */
export class Issues {
  constructor(
    readonly cache: Cache,
    private readonly sql: Sql,
    readonly tenant: string,
    readonly reports: Reports,
  ) {}

  @withCache((self) => self.cache, { namespace: 'Issues.find', keyThis: (self) => self.tenant })
  async find(id: number): Promise<Issue | null> {
    const [issue] = await this.sql.read<Issue>(
      `select ${COLUMNS} from mtaio_tracker.issues where tenant = $1 and id = $2`,
      [this.tenant, id],
    )
    return issue ?? null
  }

  /** Returns the first 100 open issues that are due on or before a date. */
  @withCache((self) => self.cache, { namespace: 'Issues.dueBy', keyThis: (self) => self.tenant, tags: listTags })
  async dueBy(date: Temporal.PlainDate): Promise<Issue[]> {
    return this.sql.read<Issue>(
      `select ${COLUMNS} from mtaio_tracker.issues
       where tenant = $1 and closed_at is null and due_on <= $2 order by due_on, id limit 100`,
      [this.tenant, date.toString()],
    )
  }

  // A client may have requested the new ID before it existed, and that `null` is cached.
  @cacheEvict({ result: (self, issue) => entryOf(self, 'find', issue.id) })
  @cacheEvict((self) => entryOf(self.reports, 'summary'))
  @cacheEvict((self) => self.cache, { tags: listTags })
  async create(title: string, dueOn: Temporal.PlainDate): Promise<Issue> {
    const [issue] = await this.sql.write<Issue>(
      `insert into mtaio_tracker.issues (tenant, title, due_on) values ($1, $2, $3) returning ${COLUMNS}`,
      [this.tenant, title, dueOn.toString()],
    )
    return issue
  }

  @cacheEvict((self, id) => [entryOf(self, 'find', id), entryOf(self.reports, 'summary')])
  @cacheEvict((self) => self.cache, { tags: listTags })
  async close(id: number): Promise<void> {
    const closed = await this.sql.write(
      `update mtaio_tracker.issues set closed_at = coalesce(closed_at, now())
       where tenant = $1 and id = $2 returning id`,
      [this.tenant, id],
    )
    if (closed.length === 0) throw new IssueNotFound(`issue ${id} doesn't exist`)
  }
}
