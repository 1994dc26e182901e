/**
 * Client tracking: clients that keep copies are notified when a key changes, is evicted or expires.
 *
 * Redis remembers which client has read which key. Here every tracking client is notified of all changes under its prefixes, whether it
 * has read the key or not: a client ignores what it does not hold, and no memory is taken per read.
 */
import { RespWriter } from '../redis/transport/resp-writer.js'
import type { RequestReader } from './protocol.js'
import type { ByteStore } from './store.js'

/** What a client has sent since MULTI. */
export interface Queue {
  readonly requests: RequestReader[]
  bytes: number
  /** One of them was refused, so none will run. */
  isSpoiled: boolean
}

/** What a node knows of a client. */
export class Client {
  protocol: 2 | 3 = 2
  /** Set by QUIT: the connection ends after the reply. */
  isClosing = false
  queue: Queue | undefined

  /** @param send - sends a message that answers no command */
  constructor(
    readonly id: number,
    public isLoggedIn: boolean,
    readonly send: (message: Buffer) => void,
  ) {}
}

export class Tracking {
  private readonly clients = new Map<Client, { prefixes: readonly string[]; changed: Set<string> }>()
  private readonly writer = new RespWriter()
  /** Whether everything was deleted since the last `flush`. */
  private isCleared = false

  constructor(private readonly store: ByteStore) {
    this.writer.protocol = 3
  }

  /** Notifies a client of changes to keys with one of the prefixes, a character for each byte. */
  add(client: Client, prefixes: readonly string[]): void {
    const { prefixes: before = [], changed = new Set<string>() } = this.clients.get(client) ?? {}
    this.clients.set(client, { prefixes: [...new Set([...before, ...prefixes])], changed })
    this.store.onChange = this.changed
  }

  delete(client: Client): void {
    this.clients.delete(client)
    // Without it, writes skip the notification.
    if (this.clients.size === 0) this.store.onChange = undefined
  }

  private readonly changed = (key: Uint8Array): void => {
    const name = Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1')
    for (const { prefixes, changed } of this.clients.values()) {
      if (prefixes.some((prefix) => name.startsWith(prefix))) changed.add(name)
    }
  }

  cleared(): void {
    this.isCleared = true
  }

  /** Sends what has changed since the last call. Must follow the reply to the command that made the change. */
  flush(): void {
    const { writer, isCleared } = this
    this.isCleared = false
    for (const [client, { changed }] of this.clients) {
      if (changed.size === 0 && !isCleared) continue
      writer.push(2)
      writer.text('invalidate')
      if (isCleared) writer.null()
      else writer.array(changed.size)
      if (!isCleared) for (const name of changed) writer.bulk(Buffer.from(name, 'latin1'))
      changed.clear()
      const message = writer.take()
      // RESP2 has no form for a message that answers no command.
      if (client.protocol === 3) client.send(message)
    }
  }
}
