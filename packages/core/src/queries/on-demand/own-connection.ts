/**
 * The connection for the polls and analyses of `cachedDriver`. It opens with its first query, and keeps no process
 * alive.
 */
import { CacheClosedError, CacheConnectionError, CacheTimeoutError } from '@mtaio/exceptions'
import { type CancelTimer, setBackgroundTimer, systemClock, withTimeout } from '../../async/clock.js'
import type { PostgresQuery } from '../../postgres/queries.js'
import { isConnectionFailure, type PlainClient } from '../driver.js'

/** How long a query may take, with the opening of its connection, ms. */
export const QUERY_TIMEOUT = 5000
/**
 * Firewalls forget an idle connection after some minutes, and the next poll would wait in vain. So it ends before, ms.
 */
const MAX_IDLE = 60_000
/** How long the server has to close its side, ms. */
const END_TIMEOUT = 1000

export class OwnConnection {
  #client: PlainClient | undefined
  #isClosed = false
  /** Queries run one after another. This is the end of the last one, and never rejects. */
  #queue: Promise<unknown> = Promise.resolve()
  #cancelIdleTimer: CancelTimer | undefined

  constructor(private readonly newClient: () => PlainClient) {}

  get isOpen(): boolean {
    return this.#client !== undefined
  }

  readonly query: PostgresQuery = (text, values) => {
    const answer = this.#queue.then(() => this.#send(text, values))
    this.#queue = answer.catch(() => undefined)
    return answer
  }

  /** Makes the next query open a new connection, and so look the address up again. */
  renew(): void {
    this.#queue = this.#queue.then(() => void this.#end())
  }

  /** Resolves when the connection has ended. The caller's wait keeps the process alive, which the socket does not. */
  async close(): Promise<void> {
    this.#isClosed = true
    await withTimeout(systemClock, this.#end(), END_TIMEOUT, () => undefined).catch(() => undefined)
  }

  async #send(text: string, values: string[]): Promise<unknown> {
    if (this.#isClosed) throw new CacheClosedError('cachedDriver is closed')
    this.#cancelIdleTimer?.()
    const isNew = this.#client === undefined
    const client = this.#client ?? this.newClient()
    this.#client = client
    const giveUp = (): void =>
      client.connection.stream.destroy(new CacheTimeoutError(`no answer within ${QUERY_TIMEOUT} ms`))
    const cancelTimeout = setBackgroundTimer(giveUp, QUERY_TIMEOUT)
    let isOpening = isNew
    try {
      if (isNew) await this.#open(client)
      isOpening = false
      return await client.query(text, values)
    } catch (error) {
      if (isOpening || isConnectionFailure(error)) void this.#end()
      throw isOpening ? notOpened(error) : error
    } finally {
      cancelTimeout()
      if (this.isOpen) this.#cancelIdleTimer = setBackgroundTimer(() => void this.#end(), MAX_IDLE)
    }
  }

  #open(client: PlainClient): unknown {
    // The server may end an idle connection. That is no failure, because the next query opens another one.
    client.on('error', () => client === this.#client && this.#end())
    const opened = client.connect()
    client.unref()
    return opened
  }

  /** Never rejects. */
  async #end(): Promise<void> {
    const client = this.#client
    if (client === undefined) return
    this.#client = undefined
    this.#cancelIdleTimer?.()
    const cancelTimeout = setBackgroundTimer(() => client.connection.stream.destroy(), END_TIMEOUT)
    await Promise.resolve(client.end()).catch(() => undefined)
    cancelTimeout()
  }
}

/** The application's pool may work meanwhile, so the error says whose address is meant. */
function notOpened(cause: unknown): CacheConnectionError {
  // If a host has several addresses and all refuse the connection, Node's error has a code but no message.
  const { message, code } = Object(cause)
  const cure = 'Check that the server runs, and the address and the password in the options of cachedDriver'
  return new CacheConnectionError(`${message || code}. ${cure}`, { code: 'POSTGRES_QUERY', cause })
}
