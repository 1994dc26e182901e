/**
 * The dedicated connection that `cachedDriver` uses for polls and query analysis. It opens on first use and doesn't
 * keep the process alive.
 */
import { CacheClosedError, CacheConnectionError, CacheTimeoutError } from '@mtaio/exceptions'
import { type CancelTimer, setBackgroundTimer, systemClock, withTimeout } from '../../../async/clock.js'
import type { PostgresQuery } from '../../postgres/queries.js'
import { isConnectionFailure, type PlainClient } from '../driver.js'

/** The query timeout in milliseconds, including the time to connect. */
export const QUERY_TIMEOUT = 5000
/**
 * Milliseconds before an idle connection is closed. Firewalls silently drop idle connections after a few minutes, which
 * would make the next poll time out.
 */
const MAX_IDLE = 60_000
/** How long to wait for the server to close its side of the connection, in milliseconds. */
const END_TIMEOUT = 1000

export class OwnConnection {
  #client: PlainClient | undefined
  #isClosed = false
  /** Serializes queries. It resolves when the last queued query finishes, and never rejects. */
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

  /** Makes the next query open a new connection, which resolves the hostname again. */
  renew(): void {
    this.#queue = this.#queue.then(() => void this.#end())
  }

  /**
   * Closes the connection. The socket is unreferenced, so the timeout keeps the process alive while the caller waits.
   */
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

  async #open(client: PlainClient): Promise<void> {
    // The server may close an idle connection. That isn't reported, because the next query reconnects.
    client.on('error', () => client === this.#client && this.#end())
    const opened = client.connect()
    client.unref()
    await opened
    // Node.js forgets `unref` when it tries the host's next IP address.
    client.unref()
  }

  /** Closes the current client, destroying its socket if the server doesn't respond. Never rejects. */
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

/**
 * Builds the error for a failed connection attempt. It mentions `cachedDriver` because the application's pool may be
 * connecting without problems.
 */
function notOpened(cause: unknown): CacheConnectionError {
  // If a host has several addresses and all refuse the connection, Node's error has a code but no message.
  const { message, code } = Object(cause)
  const cure = 'Check that the server is running, and that the address and the password for cachedDriver are correct'
  return new CacheConnectionError(`${message || code}. ${cure}`, { code: 'POSTGRES_QUERY', cause })
}
