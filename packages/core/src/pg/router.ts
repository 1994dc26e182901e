/**
 * Takes each call of `query` on one connection, and refuses it, leaves it to pg, or makes it a `Read`.
 *
 * Statements keep their order. SELECTs take turns, because TypeORM starts several on one connection. Before any other statement is
 * left to pg, the SELECTs that still wait are sent, too.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { type Connection, type Handler, QueryCall } from './driver.js'
import { type Line, Read, type Shared } from './read.js'
import { CONNECTION_IS_BUSY, Session } from './session.js'
import { MAX_TEXT_LENGTH, type Statement } from './shape.js'
import { firstWordOf } from './tokens.js'
import { type Refusal, unknown } from './verdict.js'

const WRITES = new Set<string | undefined>(['INSERT', 'UPDATE', 'DELETE', 'MERGE'])
/** Whether such a statement only reads is left to its analysis. */
const SELECTS = new Set<string | undefined>(['SELECT', 'WITH', '('])
/** A statement that this misses changes the role all the same. The new role then only gets its hits later. */
const SETS_ROLE = /^\s*((re)?set\s+(session\s+)?(role|authorization)|discard)\b/i

export class Router implements Handler {
  readonly #line: Line
  /** The end of the latest read. It never rejects. */
  #turn: Promise<unknown> | undefined

  constructor(
    connection: Connection,
    private readonly shared: Shared,
  ) {
    const session = new Session(connection, shared)
    connection.onSettingChanged(() => session.forget())
    this.#line = { connection, session, unsent: new Set(), waitedForCache: 0 }
  }

  query(args: readonly unknown[]): unknown {
    const call = new QueryCall(args)
    const word = call.text === undefined ? undefined : firstWordOf(call.text)
    if (WRITES.has(word)) {
      const error = new CacheConfigError(`the client of cacheQueries is for reads: send ${word} through the plain pool`)
      return this.#line.connection.refuse(call, error)
    }
    if (!SELECTS.has(word)) {
      if (SETS_ROLE.test(call.text ?? '')) this.#line.session.forgetRole()
      return this.#leaveToPg(args)
    }
    const read = this.#readOf(call, call.text!)
    if (!(read instanceof Read)) {
      this.shared.stats.countBypass(read.reason)
      return read.kind === 'pure' ? this.#line.connection.send(args) : this.#leaveToPg(args)
    }
    void read.run(this.#turn)
    this.#turn = read.answer.then(ignore, ignore)
    return call.answerWith(read.answer)
  }

  sendWaiting(): void {
    for (const read of this.#line.unsent) read.bypass(CONNECTION_IS_BUSY)
  }

  /** Returns the read of a SELECT, or why pg gets the call as it is. */
  #readOf(call: QueryCall, text: string): Read | Refusal {
    const { connection } = this.#line
    if (connection.isInTransaction) return unknown('it is in a transaction')
    if (text.length > MAX_TEXT_LENGTH) return unknown('its text is too long')
    const statement = this.shared.shapes.of(text)
    if (statement === undefined)
      return unknown('its text has several statements, a backslash in a string, or an unusual token')
    const refusal = this.#refusalAtOnce(statement)
    if (refusal !== undefined) return refusal
    const select = connection.selectOf(call)
    if (select === undefined) return unknown('it is a cursor, or has an option such as binary')
    return new Read(this.shared, this.#line, select, statement)
  }

  /** A statement that is known to be refused needs no `Read`, unless it has to wait for its turn. So it costs hardly more than in pg. */
  #refusalAtOnce(statement: Statement): Refusal | undefined {
    const { connection, session, unsent } = this.#line
    const { latest } = this.shared.definitions
    return latest !== undefined && unsent.size === 0 && connection.isIdle
      ? session.knownRefusal(latest, statement)
      : undefined
  }

  #leaveToPg(args: readonly unknown[]): unknown {
    this.sendWaiting()
    this.#line.session.forget()
    return this.#line.connection.send(args)
  }
}

function ignore(): void {}
