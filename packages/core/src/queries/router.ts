/**
 * Takes the calls of `query` on one connection, and leaves each to pg, or makes it a `Read`.
 *
 * Statements keep their order. SELECTs take turns, because TypeORM starts several on one connection. Before any other
 * statement is left to pg, the SELECTs that still wait are sent, too.
 */
import type { Connection, QueryCall } from './driver.js'
import { type Caller, type ConnectionState, type QueryCacheState, Read } from './read.js'
import { roleAfter } from './role-change.js'
import { CONNECTION_IS_BUSY, Session } from './session.js'
import { MAX_TEXT_LENGTH, type Statement } from './shape.js'
import { type Refusal, unknown } from './verdict.js'

const SETTING_OR_NOTHING = /^\s*((set|reset|show)\s|$)/i

export class Router {
  readonly #connectionState: ConnectionState
  /** The end of the latest read. It never rejects. */
  #turn: Promise<unknown> | undefined

  constructor(
    connection: Connection,
    private readonly queryCache: QueryCacheState,
  ) {
    const session = new Session(connection, queryCache)
    connection.onSettingChanged(() => session.forget())
    this.#connectionState = { connection, session, unsent: new Set(), waitedForCache: 0 }
  }

  /** Whether no statement runs or waits, and no transaction is open. */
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
   * Gives pg a call as it is. A SELECT that is known to only read keeps the session's state, so that the next hit needs
   * no round trip.
   */
  pass(call: QueryCall, caller: Caller): unknown {
    this.sendWaiting()
    const answer = this.#connectionState.connection.send(call.args)
    // The text is read while the database works on it, so the caller does not wait for that.
    if (!this.#isKnownToOnlyRead(call)) this.#noteUnknown(call, caller)
    return answer
  }

  sendWaiting(): void {
    for (const read of this.#connectionState.unsent) read.bypass(CONNECTION_IS_BUSY)
  }

  /** Returns the read of a SELECT, or why pg gets the call as it is. */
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
   * A statement that is known to be refused needs no `Read`, unless it has to wait for its turn. So it costs hardly
   * more than in pg.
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
    // A connection that has never served the cache pays for none of this.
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

  /** Notes a statement that may change the session or rows. */
  #noteUnknown(call: QueryCall, caller: Caller): void {
    const { connection, session } = this.#connectionState
    session.forget()
    const role = roleAfter(call, connection.loginRole)
    if (role !== undefined) session.expectRole(role)
    if (call.text === undefined || !onlySets(call.text)) caller.noteWrite()
  }
}

/** Whether a text changes no row, but at most its session. Sequelize sends such a text on each new connection. */
function onlySets(text: string): boolean {
  return SETTING_OR_NOTHING.test(text) && text.split(';').every((statement) => SETTING_OR_NOTHING.test(statement))
}

function ignore(): void {}
