/**
 * The follower's PostgreSQL adapter. It polls the change log that triggers write to, and rereads the catalog only if it
 * may have changed.
 */
import type { LogPosition, Source } from '../cdc/source.js'
import type { Table } from '../cdc/tables.js'
import { type Catalog, catalogOf, type TableState } from './catalog.js'
import type { Poll, Queries } from './queries.js'

export class TriggerSource implements Source<TableState> {
  /**
   * The cached table definitions, and the poll at which they were last checked. `digest`, if set, combines the server's
   * ID with a hash of the definitions.
   */
  #known: { catalog: Catalog; digest: string | undefined; poll: Poll } | undefined

  constructor(
    readonly queries: Queries,
    private readonly tables: readonly Table[],
  ) {}

  poll(since: LogPosition | undefined, relations: readonly string[]): Promise<Poll> {
    return this.queries.poll(since, relations)
  }

  async catalogAt(poll: Poll, isDue: boolean): Promise<Catalog> {
    const { queries, tables } = this
    const known = this.#known
    // An unchanged snapshot means that nothing was committed, so the catalog is unchanged too. That does not hold on a
    // standby, whose snapshot does not show each commit.
    const isIdle = poll.source === known?.poll.source && poll.snapshot === known.poll.snapshot && !poll.isStandby
    if (known !== undefined && (isIdle || !isDue)) return known.catalog
    // Query the hash before the definitions, so that a schema change between the two queries is detected by the next
    // check.
    const digest = known && `${poll.source} ${await queries.catalogDigest()}`
    const isSame = digest !== undefined && digest === known?.digest
    this.#known = { catalog: isSame ? known.catalog : catalogOf(tables, await queries.describe()), digest, poll }
    return this.#known.catalog
  }

  prune(maxRows: number): Promise<number> {
    return this.queries.prune(maxRows)
  }
}
