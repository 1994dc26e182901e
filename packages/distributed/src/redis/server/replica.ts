/** A node that holds records: the reads and writes of one tick go to it in few commands. */
import { CacheConnectionError, type CacheError } from '@mtaio/exceptions'
import { NO_TAGS, VERSION_AT } from '../format/envelope.js'
import { Action } from '../format/plan.js'
import { copyVersion } from '../format/version.js'
import { isTransient } from '../transport/errors.js'
import { LARGE_RECORD } from './apply.js'
import { type Deliver, type Fetch, sendFetches } from './fetch.js'
import type { Failure, Outcome, RecordFormat, Write } from './format.js'
import type { Quorums } from './quorums.js'
import { type NodeParts, RemoteNode } from './remote-node.js'
import { RestartCheck } from './restart-check.js'

/** A write, and what receives its outcome on each node. */
export interface WriteHandler {
  readonly write: Write
  readonly deadline: number
  readonly isBackground?: boolean
  onOutcome(replica: Replica, outcome: Outcome): void
  onWriteError(replica: Replica, error: CacheError): void
  /** The node takes unusually long, or has just been found to be down; an answer may still come. */
  onSlow(replica: Replica): void
}

export interface ReplicaParts extends NodeParts {
  /** The format of the key space as it is known now. */
  readonly formats: { readonly current: RecordFormat }
  readonly quorums: Quorums
}

/** Keys in one MGET, and records, markers and bytes in one script: more would delay the other clients of a server. */
const MAX_KEYS = 256
const MAX_MARKERS = 1024
const MAX_BYTES = 256 * 1024
/** So many reads are sent before the tick ends to a node that has nothing to do: it works while this client makes others. */
const EARLY = 32
/** Calls share a command if their deadlines are no further apart, ms. */
const SAME_DEADLINE = 10
const BACKGROUND_TIMEOUT = 5000

export class Replica extends RemoteNode {
  readonly restartCheck: RestartCheck
  #reads: Fetch[] = []
  #writes: WriteHandler[] = []
  #isScheduled = false

  constructor(
    id: string,
    override readonly parts: ReplicaParts,
  ) {
    super(id, parts)
    this.restartCheck = new RestartCheck(this)
  }

  /** Whether other nodes have copies of its entries. Addresses that lead to one Redis Cluster or master are no such nodes. */
  get hasCopies(): boolean {
    const { quorums, transport } = this.parts
    return quorums.copies > 1 && transport.distinctNodes?.length !== 1
  }

  /** Whether reads are about to be sent to it: one more costs little. */
  get isGathering(): boolean {
    return this.#reads.length > 0
  }

  /** Whether its data for a key is up to date. */
  canRead(key: string): boolean {
    const { hints } = this
    if (!this.isUp || !this.restartCheck.isDone) return false
    return hints.size === 0 || !(hints.hasInvalidations || hints.concern(key, NO_TAGS))
  }

  /** Why it must not be asked for the key and these markers yet; `undefined` if it may. Starts what it is waiting for. */
  refusalOf(key: string | undefined, markers: readonly string[], more = NO_TAGS): CacheError | undefined {
    const { hints, parts } = this
    if (hints.size === 0) return undefined
    // The only server gets all that it has missed before it is read again, unless it is up and refuses some of it.
    const waitsForAll = !this.hasCopies && !parts.layout.isSlotted && hints.failure === undefined
    if (!waitsForAll && !hints.concern(key, markers) && !hints.concern(undefined, more)) return undefined
    if (this.isUp || !this.hasCopies) hints.deliver()
    return (this.isUp ? hints.failure : this.failure) ?? this.#notReady('has yet to receive deletions that it missed')
  }

  read(fetch: Fetch): void {
    const refusal = this.refusalOf(fetch.key, fetch.markerKeys, fetch.moreKeys)
    if (refusal !== undefined) return queueMicrotask(() => fetch.onReadError(this, refusal))
    const count = this.#reads.push(fetch)
    this.#schedule()
    if (count !== EARLY || this.inFlight > 0 || this.#writes.length > 0) return
    this.flush()
    this.parts.transport.flush(this.id)
  }

  write(handler: WriteHandler): void {
    this.#writes.push(handler)
    this.#schedule()
  }

  /** Sends the writes of this tick now, so that the next command finds them. */
  flushWrites(): void {
    if (this.#writes.length > 0) this.flush()
  }

  /** Sends one write, and resolves with its outcome. A node that hangs is not waited for, once it is found to be down. */
  apply(write: Write, deadline?: number): Promise<Outcome | Failure> {
    return new Promise((resolve) => {
      this.write({
        write,
        deadline: deadline ?? this.parts.clock.now() + BACKGROUND_TIMEOUT,
        isBackground: deadline === undefined,
        onOutcome: (_, outcome) => resolve(outcome),
        onWriteError: (_, error) => resolve({ error, mayHaveRun: true }),
        onSlow: () => {
          if (!this.isUp && this.hasCopies) resolve({ error: this.failure!, mayHaveRun: true })
        },
      })
    })
  }

  /**
   * Sends a write in the background. Resolves with the error that kept it from arriving; a newer record is none.
   *
   * @param make - returns it in the format of that moment
   */
  async store(make: () => Write): Promise<CacheError | undefined> {
    let outcome = await this.apply(make())
    if ('kind' in outcome && outcome.kind === 'format-changed') outcome = await this.apply(make())
    return 'error' in outcome ? outcome.error : undefined
  }

  /** The same for a write without a value. A node that is down receives it later. */
  async storeOrHint(make: () => Write): Promise<void> {
    if (!this.isUp || (await this.store(make)) !== undefined) this.hint(make)
  }

  /** Keeps a write without a value until the node can take it. */
  hint(make: () => Write, onArrived?: () => void): void {
    const { key, envelope } = make()
    this.hints.add({ id: key, version: copyVersion(envelope, VERSION_AT), send: () => this.store(make), onArrived })
  }

  /** A connection was opened: the node may have been away, and may have restarted. */
  connected(): void {
    this.scripts.forgetFallbacks()
    this.canMove = true
    this.restartCheck.begin()
    // One that is down may only accept connections: its first answer starts the delivery.
    if (this.isUp) this.hints.deliver()
  }

  readonly flush = (): void => {
    this.#isScheduled = false
    const reads = this.#reads
    const writes = this.#writes
    if (reads.length > 0) this.#reads = []
    if (writes.length > 0) this.#writes = []
    // Reads first: a read that has to follow a write has sent that already.
    for (const batch of inBatches(reads, READS)) this.#sendReads(batch)
    for (const batch of inBatches(writes, WRITES)) void this.#sendWrites(batch)
  }

  #schedule(): void {
    if (this.#isScheduled) return
    this.#isScheduled = true
    this.parts.transport.beforeFlush(this.flush)
  }

  #notReady(why: string): CacheError {
    return new CacheConnectionError(`${this.id} ${why}: try again in a moment`, { node: this.id, code: 'CATCHING_UP' })
  }

  #sendReads(fetches: readonly Fetch[]): void {
    const { restartCheck } = this
    const checked = restartCheck.isDone ? restartCheck.connection : -1
    const deliver: Deliver = (fetch, outcome) => {
      if (outcome instanceof Error) return fetch.onReadError(this, outcome)
      if (restartCheck.connection === checked) return fetch.onFetched(this, outcome)
      void restartCheck.run()
      fetch.onReadError(this, this.#notReady('has just been connected, and may have restarted with old data'))
    }
    sendFetches(this, this.parts.formats.current, fetches, deliver)
  }

  async #sendWrites(handlers: readonly WriteHandler[]): Promise<void> {
    const sendEach = (): void => {
      for (const handler of handlers) void this.#sendWrites([handler])
    }
    if (handlers.length > 1 && this.parts.layout.isSlotted) return sendEach()
    let deadline = Number.POSITIVE_INFINITY
    let background = true
    for (const handler of handlers) {
      if (handler.deadline < deadline) deadline = handler.deadline
      background &&= handler.isBackground === true
    }
    const onSlow = (): void => {
      for (const handler of handlers) handler.onSlow(this)
    }
    const writes = handlers.map(({ write }) => write)
    const applied = await this.parts.formats.current.apply(this, writes, { deadline, background, onSlow })
    const { error } = applied
    if (error === undefined) {
      for (let i = 0; i < handlers.length; i++) handlers[i]!.onOutcome(this, applied.outcomes[i]!)
      return
    }
    // One of the records may be the cause, such as a large one on a server that is full.
    if (handlers.length > 1 && error.code !== 'NOPERM' && !isTransient(error)) return sendEach()
    for (const handler of handlers) handler.onWriteError(this, error)
  }
}

/** What limits a batch. */
interface Batching<Item> {
  areAlike(a: Item, b: Item): boolean
  bytesOf(item: Item): number
  markersOf(item: Item): number
}

const READS: Batching<Fetch> = {
  areAlike: (a, b) => a.headBytes > 0 === b.headBytes > 0,
  bytesOf: () => 0,
  markersOf: ({ moreKeys }) => moreKeys.length,
}

const WRITES: Batching<WriteHandler> = {
  areAlike: ({ write: a }, { write: b }) =>
    a.envelope[0] === b.envelope[0] &&
    a.envelope.length >= LARGE_RECORD === b.envelope.length >= LARGE_RECORD &&
    a.action > Action.expire === b.action > Action.expire,
  bytesOf: ({ write }) => write.envelope.length,
  markersOf: ({ write }) => write.markers.tags.length + write.markers.watched.length,
}

/** Commands of bounded size, in the order of their items, for calls that end at about the same time. */
function inBatches<Item extends { readonly deadline: number }>(
  items: readonly Item[],
  { areAlike, bytesOf, markersOf }: Batching<Item>,
): (readonly Item[])[] {
  if (items.length <= 1) return items.length === 0 ? [] : [items]
  const batches: (readonly Item[])[] = []
  let from = 0
  let bytes = 0
  let markers = 0
  for (let i = 0; i < items.length; i++) {
    const [item, first] = [items[i]!, items[from]!]
    bytes += bytesOf(item)
    markers += markersOf(item)
    const isFull = i - from >= MAX_KEYS || bytes > MAX_BYTES || markers > MAX_MARKERS
    if (i === from || !(isFull || Math.abs(item.deadline - first.deadline) > SAME_DEADLINE || !areAlike(item, first))) {
      continue
    }
    batches.push(items.slice(from, i))
    from = i
    bytes = bytesOf(item)
    markers = markersOf(item)
  }
  batches.push(from === 0 ? items : items.slice(from))
  return batches
}

/** The same replicas, those that are down last. */
export function preferUp(replicas: readonly Replica[]): readonly Replica[] {
  if (replicas.every(({ isUp }) => isUp)) return replicas
  return [...replicas.filter(({ isUp }) => isUp), ...replicas.filter(({ isUp }) => !isUp)]
}
