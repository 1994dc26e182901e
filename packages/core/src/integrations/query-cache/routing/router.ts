/**
 * Routes each `query` call on a connection either directly to pg or through the cache as a `Read`.
 *
 * Statement order is preserved. SELECTs are queued, because TypeORM starts several concurrently on one connection. Any
 * waiting SELECTs are sent to pg before another kind of statement is.
 */

import { type Refusal, unknown } from '../analysis/cacheability.js'
import type { Connection, QueryCall } from '../driver.js'
import { type Caller, type ConnectionState, type QueryCacheState, Read } from '../read.js'
import { CONNECTION_IS_BUSY, Session } from '../session.js'
import { MAX_TEXT_LENGTH, type Statement } from '../sql/shape.js'
import { roleAfter } from './role-change.js'

const SETTING_OR_NOTHING = /^\s*((set|reset|show)\s|$)/i

export class Router {
  readonly #connectionState: ConnectionState
  /** Resolves when the last queued read finishes. It never rejects. */
  #turn: Promise<unknown> | undefined

  constructor(
    connection: Connection,
    private readonly queryCache: QueryCacheState,
  ) {
    const session = new Session(connection, queryCache)
    connection.onSettingChanged(() => session.forget())
    this.#connectionState = { connection, session, unsent: new Set(), waitedForCache: 0 }
  }

  /** Whether the connection has no running or queued statements and no open transaction. */
  get isIdle(): boolean {
    return this.#connectionState.unsent.size === 0 && this.#connectionState.connection.isIdle
  }

  /** Answers a call, from the cache if that is safe. Returns what pg's `query` returns. */
  route(call: QueryCall, caller: Caller): unknown {
    if (!call.isSelect) return this.#leaveToPg(call, caller)
    this.queryCache.follower.noteSelect()
    const read = this.#readOf(call, caller)
    if (!(read instanceof Read)) {
      this.queryCache.stats.countBypass(read.reason)
      return read.kind === 'read-only'
        ? this.#connectionState.connection.send(call.args)
        : this.#leaveToPg(call, caller)
    }
    void read.run(this.#turn)
    this.#turn = read.answer.then(ignore, ignore)
    return call.answerWith(read.answer)
  }

  /**
   * Passes a call directly to pg. If it's known to be a read-only SELECT, the connection's remembered role and settings
   * stay valid, so the next cache hit doesn't have to fetch them again.
   */
  pass(call: QueryCall, caller: Caller): unknown {
    this.sendWaiting()
    const answer = this.#connectionState.connection.send(call.args)
    // Inspect the SQL after sending it, so that this work overlaps with the database's.
    if (!this.#isKnownToOnlyRead(call)) this.#noteUnknown(call, caller)
    return answer
  }

  sendWaiting(): void {
    for (const read of this.#connectionState.unsent) read.bypass(CONNECTION_IS_BUSY)
  }

  /** Creates a `Read` for a SELECT, or returns the reason that it must bypass the cache. */
  #readOf(call: QueryCall, caller: Caller): Read | Refusal {
    const { connection } = this.#connectionState
    const text = call.text!
    if (connection.isInTransaction) return unknown('it is in a transaction')
    if (text.length > MAX_TEXT_LENGTH) return unknown('its text is too long')
    const statement = this.queryCache.shapes.of(text)
    if (statement === undefined)
      return unknown('its text has several statements, a backslash in a string, or an unusual token')
    const refusal = this.#refusalAtOnce(statement)
    if (refusal !== undefined) return refusal
    const select = connection.selectOf(call)
    if (select === undefined) return unknown('it is a cursor, or has an option such as binary')
    return new Read(this.queryCache, this.#connectionState, select, statement, caller)
  }

  /**
   * The fast path for statements that are known to be uncacheable. On an idle connection, they don't need a `Read`, so
   * they add almost no overhead to pg.
   */
  #refusalAtOnce(statement: Statement): Refusal | undefined {
    const { latest } = this.queryCache.follower
    return latest !== undefined && this.isIdle
      ? this.#connectionState.session.knownRefusal(latest, statement)
      : undefined
  }

  #isKnownToOnlyRead(call: QueryCall): boolean {
    const { connection, session } = this.#connectionState
    const { latest } = this.queryCache.follower
    // Skip the analysis on connections that have never used the cache, to avoid slowing them down.
    if (latest === undefined || !session.wasAsked || connection.isInTransaction) return false
    if (!call.isSelect || call.text!.length > MAX_TEXT_LENGTH) return false
    const statement = this.queryCache.shapes.of(call.text!)
    return statement !== undefined && session.isKnownToOnlyRead(latest, statement)
  }

  #leaveToPg(call: QueryCall, caller: Caller): unknown {
    this.sendWaiting()
    this.#noteUnknown(call, caller)
    return this.#connectionState.connection.send(call.args)
  }

  /**
   * Records that a statement may have side effects: the connection's role and settings must be fetched again, and the
   * caller may have written data.
   */
  #noteUnknown(call: QueryCall, caller: Caller): void {
    const { connection, session } = this.#connectionState
    session.forget()
    const role = roleAfter(call, connection.loginRole)
    if (role !== undefined) session.expectRole(role)
    if (call.text === undefined || !onlySets(call.text)) caller.noteWrite()
  }
}

/**
 * Whether the SQL contains only SET, RESET, or SHOW statements, which don't change rows. Sequelize sends such SQL on
 * each new connection.
 */
function onlySets(text: string): boolean {
  return SETTING_OR_NOTHING.test(text) && text.split(';').every((statement) => SETTING_OR_NOTHING.test(statement))
}

function ignore(): void {}
