/**
 * Copies the values that a recovered server missed, one slice at a time. If they were all read at once, the replies
 * could exceed what a slow link carries before the reads time out, and the entries would stay without a replica.
 */
import { CacheError } from '@mtaio/exceptions'
import { type MeasuredServers, splitForCopying } from '../operations/scans/slices.js'
import { MAX_KEYS } from '../per-server/commands/batcher.js'
import { MAX_MISSED_WRITES } from '../per-server/health/retry-queue.js'
import type { Server } from '../per-server/server.js'
import { isOutOfSpace, isTransient } from '../transport/errors.js'

/** A repair that needs to read the key's value. It's deferred so that transfers can be batched by size. */
export interface Transfer {
  readonly key: string
  /** Resolves or rejects with the error if the transfer fails. */
  run(): Promise<unknown>
}

/** The limit for each source. It leaves room for the full retry queues of several servers. */
const MAX_WAITING = 4 * MAX_MISSED_WRITES
/** A transfer is retried after a temporary error, because its own large replies can cause a reconnect. */
const MAX_ATTEMPTS = 3

export class TransferQueue {
  /** The waiting transfers by source and key. The source is a fallback server, or `undefined` for the key's replicas. */
  readonly #waiting = new Map<Server | undefined, Map<string, Transfer>>()
  /** The servers that transfers have been queued for since the queue was last empty. */
  readonly #targets = new Set<Server>()
  #dropped = 0
  #onFinished: (() => void) | undefined

  constructor(private readonly servers: MeasuredServers & { readonly isClosed: boolean }) {}

  get isEmpty(): boolean {
    return this.#waiting.size === 0
  }

  /** The total number of transfers that failed for good or didn't fit in the queue. */
  get dropped(): number {
    return this.#dropped
  }

  /**
   * Queues a transfer, replacing any that's waiting for the same key and source. It's dropped if the queue is
   * full or it keeps failing, which leaves the entry to read repair.
   */
  add(transfer: Transfer, target: Server, source?: Server): void {
    this.#targets.add(target)
    const waiting = this.#waiting.get(source)
    if (waiting === undefined) void this.#drain(new Map([[transfer.key, transfer]]), source)
    else if (waiting.size < MAX_WAITING) waiting.set(transfer.key, transfer)
    else this.#dropped++
  }

  /**
   * Lets the closing cache wait until the queue is empty, or until a full or unreachable server makes waiting pointless.
   * Returns `undefined` if there's nothing to wait for.
   */
  finish(): Promise<void> | undefined {
    if (this.isEmpty || !this.#canCopy) return undefined
    return new Promise((resolve) => {
      this.#onFinished = resolve
    })
  }

  get #canCopy(): boolean {
    const reachable = this.servers.all.filter(({ isUp }) => isUp)
    return reachable.length > 1 && reachable.some((server) => this.#targets.has(server))
  }

  async #drain(waiting: Map<string, Transfer>, source: Server | undefined): Promise<void> {
    const { servers } = this
    this.#waiting.set(source, waiting)
    while (waiting.size > 0 && !servers.isClosed) {
      const page: Transfer[] = []
      for (const transfer of waiting.values()) {
        waiting.delete(transfer.key)
        if (page.push(transfer) === MAX_KEYS) break
      }
      for (const slice of await splitForCopying(servers, page, source)) {
        let left = slice
        for (let attempt = 0; attempt < MAX_ATTEMPTS && left.length > 0 && !servers.isClosed; attempt++) {
          const outcomes = await Promise.all(left.map((transfer) => transfer.run().catch((error: unknown) => error)))
          left = left.filter((_, i) => isTransient(outcomes[i]))
          this.#dropped += outcomes.filter((outcome) => outcome instanceof Error && !isTransient(outcome)).length
          const isFull = outcomes.some((outcome) => outcome instanceof CacheError && isOutOfSpace(outcome))
          if (isFull || !this.#canCopy) this.#onFinished?.()
        }
        this.#dropped += left.length
      }
    }
    this.#waiting.delete(source)
    if (!this.isEmpty) return
    this.#targets.clear()
    this.#onFinished?.()
  }
}
