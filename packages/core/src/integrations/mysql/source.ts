/**
 * The follower's MySQL adapter. It maintains a session with the server at the configured address, and reconnects after
 * failures.
 */
import { CacheClosedError, CacheConfigError, CacheConnectionError } from '@mtaio/exceptions'
import { type CancelTimer, setBackgroundTimer, systemClock } from '../../async/clock.js'
import type { SourceSettings } from '../cdc/follow.js'
import type { Catalog, LogPosition, Source } from '../cdc/source.js'
import { Connection } from './connection.js'
import { isAbandonedLogin, isRefusal, isServerError } from './errors.js'
import { identify } from './server.js'
import { type MysqlPoll, Session } from './session.js'
import { normalizerOf, unknownKey } from './tables/row-keys.js'
import type { MysqlTable } from './tables/watched-tables.js'

/**
 * After this many milliseconds without a poll, the process stops streaming the log, because another process has taken
 * over polling.
 */
const IDLE_TIMEOUT = 10_000
/**
 * The maximum backoff after the server rejects a poll, in milliseconds. Each rejected login may add a line to the
 * server's error log.
 */
const MAX_REFUSAL_PAUSE = 5000
/**
 * The backoff range after the driver aborts a login, in milliseconds. After 100 consecutive aborted logins
 * (`max_connect_errors`), the server blocks the application's entire host.
 */
const ABANDONED_LOGIN_BACKOFF = { least: 1000, most: 300_000 } as const

export class BinlogSource implements Source<MysqlTable> {
  #session: Session | undefined
  /** A session whose server may no longer be the one that new connections reach. */
  #outdated: Session | undefined
  #probedAt = 0
  #isProbing = false
  /** The latest in a series of rejections. Until `retryAt`, polls rethrow this error without contacting the server. */
  #refusal: { error: Error; firstAt: number; retryAt: number } | undefined
  /** The number of logins that the driver has aborted since the last successful poll. */
  #abandonedLogins = 0
  #cancelIdleTimer: CancelTimer | undefined
  #isClosed = false

  constructor(
    private readonly connect: () => unknown,
    private readonly settings: SourceSettings,
  ) {}

  /**
   * @throws `CacheClosedError` if the follower is closed.
   * @throws `CacheConfigError` if the configuration needs fixing.
   * @throws `CacheConnectionError` with the code `MYSQL_QUERY` for any other failure.
   */
  async poll(since: LogPosition | undefined, relations: readonly string[], isSync = false): Promise<MysqlPoll> {
    if (this.#isClosed) throw new CacheClosedError('the follower is closed: call followMysql again')
    if (this.#refusal && systemClock.now() < this.#refusal.retryAt) throw this.#refusal.error
    this.#cancelIdleTimer?.()
    await this.#checkAddress()
    const wasConnected = this.#session !== undefined
    try {
      if (!wasConnected) this.#probedAt = systemClock.now()
      this.#session ??= await Session.open(this.#open, this.settings.tables)
      const poll = await this.#session.poll(since, isSync)
      this.#cancelIdleTimer = setBackgroundTimer(() => this.#session?.closeLog(), IDLE_TIMEOUT)
      this.#refusal = undefined
      this.#abandonedLogins = 0
      return this.settings.isShared ? withOtherColumns(poll) : poll
    } catch (cause) {
      this.#disconnect()
      // A connection may have dropped while idle, so retry once with new connections.
      if (wasConnected) return this.poll(since, relations, isSync)
      const error = explain(cause)
      if (isRefusal(cause)) this.#backOff(error)
      throw error
    }
  }

  /** No query is needed here, because every MySQL poll already includes current table definitions. */
  async catalogAt({ catalog }: MysqlPoll): Promise<Catalog<MysqlTable>> {
    return catalog
  }

  close(): void {
    this.#isClosed = true
    this.#cancelIdleTimer?.()
    this.#disconnect()
  }

  readonly #open = (): Promise<Connection> => Connection.open(this.connect, this.settings.timeout)

  #disconnect(): void {
    this.#session?.close()
    this.#session = undefined
    this.#outdated = undefined
  }

  /**
   * Schedules the next attempt after a rejection, using capped exponential backoff. If the server rejected the poll,
   * the delay equals the time since the first rejection. If the driver aborted the login, the delay depends on the
   * number of aborted logins (which is what the server limits), so an earlier outage doesn't lengthen it.
   */
  #backOff(error: Error): void {
    const now = systemClock.now()
    const firstAt = this.#refusal?.firstAt ?? now
    const { least, most } = ABANDONED_LOGIN_BACKOFF
    const pause = isAbandonedLogin(error.cause)
      ? Math.min(least * 2 ** this.#abandonedLogins++, most)
      : Math.min(now - firstAt, MAX_REFUSAL_PAUSE)
    this.#refusal = { error, firstAt, retryAt: now + pause }
  }

  /**
   * Checks once per `maxLag` which server the address leads to, and drops the session if that has changed. After a
   * switchover, open connections stay with the former server.
   */
  async #checkAddress(): Promise<void> {
    const session = this.#session
    if (session === undefined) return
    const { maxLag } = this.settings
    const age = systemClock.now() - this.#probedAt
    if (age >= maxLag && !this.#isProbing) {
      const probe = this.#probe(session)
      // The probe normally runs in the background. Wait for it after a long gap in polling, because a switchover may
      // have happened long ago.
      if (age >= 2 * maxLag) await probe
    }
    if (this.#outdated === session) this.#disconnect()
  }

  /** Finds out which server a new connection reaches. Never rejects. */
  async #probe(session: Session): Promise<void> {
    this.#isProbing = true
    let connection: Connection | undefined
    try {
      connection = await this.#open()
      if ((await identify(connection)).source !== session.server.source) this.#outdated = session
    } catch (error) {
      // A rejected login may mean that the address now points to a different server, so drop the session and let polls
      // reconnect with backoff. If the server is only down or out of connections, keep the session: reconnecting would
      // fail, and the resulting lag would send even more queries to the database.
      const isFull = isServerError(error, 'ER_CON_COUNT_ERROR', 'ER_TOO_MANY_USER_CONNECTIONS', 'ER_USER_LIMIT_REACHED')
      if (isRefusal(error) && !isFull) this.#outdated = session
    }
    connection?.close()
    this.#probedAt = systemClock.now()
    this.#isProbing = false
  }
}

/**
 * For each changed table, adds the "unknown value" key of every supported column that this follower doesn't track.
 *
 * A shared cache may contain entries that another version of the application tagged by those columns, and they outlive
 * that version's follower. This follower doesn't collect those columns' values, so any change to the table must
 * invalidate all such entries.
 */
function withOtherColumns(poll: MysqlPoll): MysqlPoll {
  if (poll.changes === null) return poll
  const changes = { ...poll.changes }
  for (const { relation, watched } of poll.catalog.values()) {
    const keys = poll.changes[relation]
    if (!keys) continue
    const others = watched.columns.filter(
      ({ name, type, collation }) => !watched.followed.has(name) && normalizerOf(type, collation) !== undefined,
    )
    changes[relation] = [...keys, ...others.map(({ name }) => unknownKey(name))]
  }
  return { ...poll, changes }
}

function explain(cause: unknown): Error {
  if (cause instanceof CacheConfigError) return cause
  // If a host has several addresses and all refuse the connection, Node's error has a code but no message.
  const { message, code } = Object(cause)
  const reason = message || code || String(cause)
  const text = isAbandonedLogin(cause) ? `mysql2 aborted the login (${reason}): ${cureOfLogin(code)}` : reason
  return new CacheConnectionError(`MySQL cannot be polled: ${text}`, { code: 'MYSQL_QUERY', cause })
}

function cureOfLogin(code: string): string {
  if (code === 'HANDSHAKE_NO_SSL_SUPPORT') return 'enable TLS on the server, or remove the ssl option in connect'
  const tls = "in connect, pass ssl: { ca } with the CA that issued the server's certificate"
  return code.includes('SSL')
    ? `${tls}, and use the host name on that certificate`
    : `${tls}, and use an account whose authentication plugin mysql2 supports`
}
