/** What commands work on: the entries, the client, the reply under way, the time. Opens no socket. */
import { randomBytes } from 'node:crypto'
import { RespWriter } from '../redis/transport/resp-writer.js'
import type { RequestReader } from './protocol.js'
import { ByteStore, type ByteStoreOptions } from './store.js'
import { Client, Tracking } from './tracking.js'

/** The longest reply to one request, however large the node is. */
const MAX_REPLY_BYTES = 512 * 2 ** 20
/** What a reply may have beyond `maxMemory`: the headers of a million values. Only a request that repeats keys needs more. */
const REPLY_HEADERS_BYTES = 16 * 2 ** 20
/** As long as the run id of Redis. */
const RUN_ID_BYTES = 20

export interface NodeEngineOptions extends ByteStoreOptions {
  /** Epoch ms. */
  readonly now: () => number
  readonly password?: string | undefined
  /** `run_id` of INFO. Clients check by it whether a server has restarted. @defaultValue a random one */
  readonly runId?: (() => string) | undefined
}

export class NodeEngine {
  readonly store: ByteStore
  readonly out: RespWriter
  readonly tracking: Tracking
  readonly runId: () => string
  readonly startedAt: number
  readonly clients = new Set<Client>()
  /** Whose request is run. */
  client!: Client
  /** The time of the requests under way, epoch ms. */
  now: number
  hits = 0
  misses = 0
  commands = 0
  private lastId = 0

  constructor(readonly options: NodeEngineOptions) {
    this.now = this.startedAt = options.now()
    const runId = randomBytes(RUN_ID_BYTES).toString('hex')
    this.runId = options.runId ?? (() => runId)
    this.store = new ByteStore(options)
    this.out = new RespWriter(Math.min(MAX_REPLY_BYTES, options.maxMemory + REPLY_HEADERS_BYTES))
    this.tracking = new Tracking(this.store)
  }

  /** @param send - sends a client what answers no command */
  connect(send: (message: Buffer) => void): Client {
    const client = new Client(++this.lastId, this.options.password === undefined, send)
    this.clients.add(client)
    return client
  }

  disconnect(client: Client): void {
    this.clients.delete(client)
    this.tracking.delete(client)
  }

  /** The slot of the key that is part `i` of a request; −1 where there is no entry. */
  find(request: RequestReader, i: number): number {
    return this.store.find(request.bytes, request.starts[i]!, request.lengths[i]!, this.now)
  }

  /** Replies with the value of a slot, which counts as a read, or with null. */
  replyValue(slot: number): void {
    const { store, out } = this
    if (slot < 0) {
      this.misses++
      out.null()
      return
    }
    this.hits++
    store.touch(slot)
    out.bulk(store.bytesOf(slot), store.valueStart(slot), store.valueLength(slot))
  }

  clear(): void {
    this.store.clear()
    this.tracking.cleared()
  }

  /** Stores a value under the key that is part `i` of a request. False, with an error as the reply, where it cannot fit. */
  write(request: RequestReader, i: number, value: Uint8Array, expiresAt: number): boolean {
    const { bytes, starts, lengths } = request
    // Without a timestamp, what it invalidated would be valid again: they go together with all entries.
    if (this.store.isCrowded) this.clear()
    if (expiresAt <= this.now) {
      const slot = this.find(request, i)
      if (slot >= 0) this.store.delete(slot)
    } else if (!this.store.set(bytes, starts[i]!, lengths[i]!, value, expiresAt)) {
      this.out.error("OOM command not allowed when used memory > 'maxmemory': the entry cannot fit into this node")
      return false
    }
    return true
  }

  /** Tells the clients that track the key which is part `i` of a request that it has changed, and stores nothing. */
  signal(request: RequestReader, i: number): void {
    this.store.onChange?.(request.part(i))
  }

  /** Removes some of the expired entries. Called four times a second, it sees all of them within about ten seconds. */
  sweep(): void {
    this.now = this.options.now()
    this.store.sweep(this.now)
    this.tracking.flush()
  }
}
