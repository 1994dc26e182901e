/**
 * Records commits and reads of counters, and finds results that are staler than `cachedDriver` allows.
 *
 * A commit is timestamped after its response, and a read or `sync()` before its call. A busy machine can therefore make a
 * result seem fresher than it is, but never staler.
 */

/** A row whose `n` only rises. */
export interface Counter {
  readonly name: string
  readonly n: number
}

interface Commit extends Counter {
  readonly at: number
  /** False if no trigger logged the commit. Then only a catalog check detects that the table is no longer cacheable. */
  readonly isLogged: boolean
  /** The process that wrote this commit with a statement that names the table, and so must see it immediately. */
  readonly knownTo?: number
}

interface Reader {
  readonly process: number
  readonly way: string
  readonly mayBeOld: boolean
}

interface Span {
  readonly began: number
  readonly ended: number
}

/** A read whose result is missing a commit that finished before the read began. */
interface OldAnswer extends Reader, Span {
  readonly round: string
  readonly lacks: readonly Commit[]
  /** The start time of the last `sync()` that this process completed before the read. */
  readonly syncedAt: number
}

/** The interval between catalog checks, in milliseconds. */
const CHECK_INTERVAL = 1000

export class History {
  /** The name of the current round, for failure messages. */
  round = ''
  readonly #commits: Commit[] = []
  readonly #oldAnswers: OldAnswer[] = []
  readonly #cursorWrites: Span[] = []
  readonly #syncedAt = new Map<number, number>()

  /** @param bound - the maximum staleness of a hit, in milliseconds */
  constructor(private readonly bound: number) {}

  get boundOfDdl(): number {
    return CHECK_INTERVAL + this.bound
  }

  commit(counter: Counter, facts: Partial<Pick<Commit, 'isLogged' | 'knownTo'>> = {}): void {
    this.#commits.push({ ...counter, isLogged: true, ...facts, at: performance.now() })
  }

  async sync(process: number, sync: () => Promise<void>): Promise<void> {
    const began = performance.now()
    await sync()
    this.#syncedAt.set(process, Math.max(began, this.#syncedAt.get(process) ?? 0))
  }

  async read(reader: Reader, query: () => Promise<{ rows: Counter[] }>): Promise<void> {
    const [began, syncedAt] = [performance.now(), this.#syncedAt.get(reader.process) ?? 0]
    const { rows } = await query()
    if (rows.length === 0) throw new Error(`a read ${reader.way} has got no rows`)
    const lacks = this.#commits.filter(
      ({ name, n, at }) => at < began && rows.some((row) => row.name === name && row.n < n),
    )
    if (lacks.length === 0) return
    this.#oldAnswers.push({ ...reader, began, ended: performance.now(), round: this.round, lacks, syncedAt })
  }

  async writeCursor<T>(write: () => Promise<T>): Promise<T> {
    const span = { began: performance.now(), ended: Number.POSITIVE_INFINITY }
    this.#cursorWrites.push(span)
    return write().finally(() => (span.ended = performance.now()))
  }

  countOldAnswers(): { oldAnswers: number; olderThanHalfTheBound: number } {
    const ages = this.#oldAnswers.flatMap(({ began, lacks: [first] }) => (first!.isLogged ? began - first!.at : []))
    return { oldAnswers: ages.length, olderThanHalfTheBound: ages.filter((age) => age > this.bound / 2).length }
  }

  faults(): string[] {
    return this.#oldAnswers.flatMap((answer) =>
      answer.lacks.flatMap((commit) => {
        const rule = this.#ruleBroken(answer, commit)
        const { round, process, way, began } = answer
        const lack = `${commit.name} = ${commit.n} of ${(began - commit.at).toFixed(1)} ms before`
        return rule === undefined ? [] : `${round}: a read of process ${process} ${way} lacks ${lack}, ${rule}`
      }),
    )
  }

  #ruleBroken(answer: OldAnswer, { at, isLogged, knownTo }: Commit): string | undefined {
    if (!answer.mayBeOld) return 'but must not be old'
    if (knownTo === answer.process) return 'which is its own write'
    if (at < answer.syncedAt) return 'which came before sync()'
    const bound = isLogged ? this.bound + this.#cursorDelay(answer) : this.boundOfDdl
    return answer.began - at > bound ? `which is more than ${bound.toFixed(1)} ms` : undefined
  }

  /**
   * A process that relies on another process's poll gets that poll's age from a cursor in the shared cache. The age
   * excludes the time that writing the cursor took. Returns the longest such time among the cursors that a read may
   * have relied on.
   */
  #cursorDelay(read: Span): number {
    const writes = this.#cursorWrites.filter(
      ({ began, ended }) => began < read.ended && ended > read.began - this.bound,
    )
    return Math.max(0, ...writes.map(({ began, ended }) => Math.min(ended, read.ended) - began))
  }
}
