/**
 * The follower's PostgreSQL adapter. It polls the change log that triggers write to, and rereads the catalog only if it
 * may have changed.
 */
import type { LogPosition, Source } from '../follow/source.js'
import type { Table } from '../follow/tables.js'
import { type Catalog, catalogOf, type TableState } from './catalog.js'
import type { Poll, Queries } from './queries.js'

export class TriggerSource implements Source<TableState> {
  /**
   * The latest catalog, with the poll that preceded its last check. `digest` joins the server's id and the catalog's
   * hash, if that hash was taken.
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
    // The digest is taken first, so a change between the two queries shows in the next digest.
    const digest = known && poll.revision !== undefined ? `${poll.source} ${await queries.catalogDigest()}` : undefined
    const isSame = digest !== undefined && digest === known?.digest
    this.#known = { catalog: isSame ? known.catalog : catalogOf(tables, await queries.describe()), digest, poll }
    return this.#known.catalog
  }

  prune(maxRows: number): Promise<number> {
    return this.queries.prune(maxRows)
  }
}
