/**
 * All that cached queries know of the inside of pg. It was checked against 8.16.0 and 8.23.1, and the tests run on
 * both.
 *
 * @see `lib/client.js`, `lib/query.js`, `lib/result.js` and `lib/utils.js` of pg, and `messages.ts` of pg-protocol
 */
import { Buffer } from 'node:buffer'
import process from 'node:process'
import { CacheConfigError } from '@mtaio/exceptions'
import { firstWordOf } from './tokens.js'

/** The module `pg`, however it was imported. */
export interface PgModule {
  readonly Client: new (...args: never[]) => object
}

/** The members of the module that are used. `lib/index.js` exports them. */
export interface Driver {
  readonly Client: ClientClass
  readonly Pool: new (options?: { readonly Client?: unknown }) => PgPool
  readonly Result: new (rowMode: unknown, types: unknown) => PgResult
  readonly utils: { prepareValue(value: unknown): Parameter }
}

export type ClientClass = new (config?: unknown) => PgClient

interface PgPool {
  /** The class of the connections that the pool opens. */
  Client: unknown
  connect(callback?: (...args: unknown[]) => unknown): unknown
}

/** What a connection for polls needs of a client. */
export interface PlainClient {
  /** Only `destroy` ends a wait for a server that does not answer. */
  readonly connection: { readonly stream: { destroy(error?: Error): void } }
  connect(...args: readonly unknown[]): unknown
  query(...args: readonly unknown[]): unknown
  end(...args: readonly unknown[]): unknown
  unref(): void
  on(event: 'error' | 'newListener', listener: (argument: unknown) => void): unknown
}

interface PgClient extends PlainClient {
  /** Emits the server's messages. It remembers the text of each named statement that the server has parsed. */
  readonly connection: PlainClient['connection'] & {
    on<Message>(event: string, listener: (message: Message) => void): unknown
    off<Message>(event: string, listener: (message: Message) => void): unknown
    readonly parsedStatements: Readonly<Record<string, string>>
  }
  /** Whether no query runs. `_pulseQueryQueue` starts a waiting query in the same turn in which this becomes true. */
  readonly readyForQuery?: boolean
  /** `query` rejects if the connection has failed, or `end` was called. */
  readonly _queryable: boolean
  readonly _ending: boolean
  /** The type parsers of queries that bring none. */
  readonly _types: unknown
  /** Has the `query_timeout` of queries that bring none. */
  readonly connectionParameters: { readonly query_timeout?: unknown }
  /** `false`, `true` or the options of TLS, from the config, its `connectionString` or the environment. */
  readonly ssl: unknown
  readonly user: string
  readonly binary?: boolean
  readonly pipeline?: boolean
  listenerCount(event: string): number
}

/** `Query` fills its result by these calls, in this order. */
interface PgResult {
  readonly fields: readonly Record<(typeof FIELD_MEMBERS)[number], string | number>[]
  readonly rows: TextResult['rows']
  addFields(fields: readonly object[]): void
  parseRow(cells: readonly (string | null)[]): unknown
  addRow(row: unknown): void
  addCommandComplete(message: { text: string }): void
}

type Parameter = string | Buffer | null
type Callback = (error: unknown, result?: unknown) => void

/** What the constructor of `Query` reads, and `query_timeout`. A cursor or a stream is an object with `submit`. */
interface QueryConfig {
  readonly text?: unknown
  readonly values?: unknown
  readonly name?: string | undefined
  readonly rowMode?: unknown
  readonly types?: { readonly length?: number } | undefined
  readonly queryMode?: unknown
  readonly query_timeout?: unknown
  readonly binary?: unknown
  readonly rows?: unknown
  readonly portal?: unknown
  callback?: unknown
  readonly submit?: unknown
  handleError?(error: Error, connection: unknown): void
}

/** A SELECT as pg takes it. Its values are what the server gets, so the caller can no longer change them. */
export interface Select extends Pick<QueryConfig, 'name' | 'rowMode' | 'types' | 'queryMode'> {
  readonly text: string
  /** How long pg waits for the answer, ms. */
  readonly query_timeout: number | undefined
  readonly values: readonly Parameter[]
}

/** A result before it is parsed. Each field is a list of its `FIELD_MEMBERS`. */
export interface TextResult {
  readonly fields: readonly (readonly (string | number)[])[]
  readonly rows: readonly (readonly (string | null)[])[]
}

/** The answer of a query that the server has completed. */
export interface Recorded {
  /** It has settled: with pg's `Result`, or with the error of a type parser. */
  readonly answer: Promise<unknown>
  /** `undefined` if the result is too large. */
  readonly text: TextResult | undefined
  /** Whether `text` includes the rows of another statement, which a patch on pg's `query` method sent. */
  readonly isMixed: boolean
}

/** Gets the calls of one client. */
export interface Handler {
  query(args: readonly unknown[]): unknown
  /** Hands pg the queries that it has not got yet. */
  sendWaiting(): void
}

const LEAST_VERSION = '8.16'
/** The parameters of the constructor of pg-protocol's `Field`. */
const FIELD_MEMBERS = [
  'name',
  'tableID',
  'columnID',
  'dataTypeID',
  'dataTypeSize',
  'dataTypeModifier',
  'format',
] as const
/** Whether such a statement only reads is left to its analysis. */
const SELECTS = new Set<string | undefined>(['SELECT', 'WITH', '('])
const AS_TEXT = { rowMode: 'array', types: { getTypeParser: () => (text: string) => text } }

/**
 * @param argument - what the error calls `pg`
 * @throws CacheConfigError unless it is pg's JavaScript client, in a version that has all these members
 */
export function checkDriver(pg: PgModule, argument: string): Driver {
  // With `import * as pg`, `utils` is only in the default export.
  const driver = Object(Object(pg).default ?? pg)
  const isJavaScript = typeof driver.Client?.prototype?._handleReadyForQuery === 'function'
  if (isJavaScript && typeof driver.Result === 'function' && typeof driver.utils?.prepareValue === 'function')
    return driver
  const text = `${argument} must be the module pg, in version ${LEAST_VERSION} or later`
  throw new CacheConfigError(`${text}, and not pg.native`)
}

/** Returns a subclass of pg's `Client` that gives its queries to a handler. */
export function clientClassOf(driver: Driver, handlerOf: (connection: Connection) => Handler): ClientClass {
  return class Client extends driver.Client {
    readonly #handler = handlerOf(new Connection(driver, this, (args) => super.query(...args)))

    constructor(config?: unknown) {
      super(config)
      // 'drain' says that pg has no query left, so pg must get those that were called before the listener came.
      this.on('newListener', (event) => event === 'drain' && this.#handler.sendWaiting())
    }

    override query(...args: readonly unknown[]): unknown {
      return this.#handler.query(args)
    }

    override end(...args: readonly unknown[]): unknown {
      this.#handler.sendWaiting()
      return super.end(...args)
    }
  }
}

/** The arguments of `query`, read as `normalizeQueryConfig` reads them. */
export class QueryCall {
  readonly config: QueryConfig
  readonly text: string | undefined
  readonly values: unknown
  readonly callback: unknown
  /** In upper case. */
  readonly firstWord: string | undefined

  constructor(readonly args: readonly unknown[]) {
    const [first, second, third] = args
    this.config = typeof first === 'string' ? { text: first } : Object(first)
    const { text, values, callback } = this.config
    this.text = typeof text === 'string' ? text : undefined
    this.values = (typeof second !== 'function' && second) || values || []
    this.callback = third || (typeof second === 'function' && second) || callback
    this.firstWord = this.text === undefined ? undefined : firstWordOf(this.text)
  }

  get isSelect(): boolean {
    return SELECTS.has(this.firstWord)
  }

  /** Returns what `query` returns, and calls the callback if there is one. */
  answerWith(answer: Promise<unknown>): Promise<unknown> | undefined {
    if (typeof this.callback !== 'function') {
      return answer.catch((error: unknown) => {
        // As in pg, the stack leads to the application that awaits the query.
        Error.captureStackTrace(Object(error))
        throw error
      })
    }
    const callback = this.callback as Callback
    answer
      .then((result) => callback(null, result), callback)
      // As in pg, an error of the callback is an uncaught exception.
      .catch((error: unknown) =>
        process.nextTick(() => {
          throw error
        }),
      )
    return undefined
  }
}

/** One client of pg, without the cache. */
export class Connection {
  /** The transaction status of the server's latest ReadyForQuery: `I` outside of a transaction. */
  #status: string | undefined
  /**
   * pg does not export the class of its fields, so it is taken from a result. A connection always asks for its session
   * first.
   */
  #Field: (new (...members: readonly (string | number)[]) => object) | undefined

  /** @param send - calls pg's own `query` */
  constructor(
    private readonly driver: Driver,
    private readonly client: PgClient,
    readonly send: (args: readonly unknown[]) => unknown,
  ) {
    // pg adds its listeners when it connects, so this one runs before any caller can send its next query.
    client.connection.on('readyForQuery', ({ status }: { status: string }) => {
      this.#status = status
    })
  }

  get loginRole(): string {
    return this.client.user
  }

  get isInTransaction(): boolean {
    return this.#status !== undefined && this.#status !== 'I'
  }

  /** Whether a query would be sent at once, and outside of a transaction. */
  get isIdle(): boolean {
    const { readyForQuery, _queryable, _ending } = this.client
    return this.#status === 'I' && readyForQuery === true && _queryable && !_ending
  }

  /** The value for the option `ssl` of a client like this one, or `undefined` if this one does not use TLS. */
  get ssl(): unknown {
    return this.client.ssl || undefined
  }

  /** Calls the listener when a statement has ended outside of a transaction, before its caller learns of that. */
  onTransactionEnd(listener: () => void): void {
    this.client.connection.on('readyForQuery', () => this.#status === 'I' && listener())
  }

  onSettingChanged(listener: () => void): void {
    this.client.connection.on('parameterStatus', ({ parameterName }: { parameterName: string }) => {
      // OpenTelemetry can set `application_name` before every query, and cacheable statements can't read it.
      if (parameterName !== 'application_name') listener()
    })
  }

  /** Returns the text of a call, which may give only the name of a prepared statement. */
  textOf({ text, config }: QueryCall): string | undefined {
    const known = text ?? this.client.connection.parsedStatements[config.name ?? '']
    return typeof known === 'string' ? known : undefined
  }

  /**
   * Whether the server knows a named statement. Until it does, the statement must reach it: later calls may give only
   * the name.
   */
  isPrepared({ name, text }: Select): boolean {
    return !name || this.client.connection.parsedStatements[name] === text
  }

  /**
   * Returns `undefined` for a call that needs more of pg than one result in text form, and for one that pg will refuse.
   */
  selectOf({ config, text, values, callback }: QueryCall): Select | undefined {
    const { client } = this
    // A hit emits no 'drain'.
    if (client.binary || client.pipeline || client.listenerCount('drain') > 0) return undefined
    // An array as `types` gives the types of the parameters.
    if (config.submit || config.binary || config.rows || config.portal || config.types?.length) return undefined
    if (!Array.isArray(values) || (callback && typeof callback !== 'function')) return undefined
    const { name, rowMode, types, queryMode } = config
    const timeout = Number(config.query_timeout || client.connectionParameters.query_timeout) || undefined
    try {
      const prepared = Array.from(values, (value) => copyOf(this.driver.utils.prepareValue(value)))
      return { text: text!, values: prepared, name, rowMode, types, queryMode, query_timeout: timeout }
    } catch {
      return undefined
    }
  }

  /** Runs a query, and returns its rows as the server has sent them. */
  async sendAsText(select: Select): Promise<TextResult['rows']> {
    const { fields, rows } = (await this.send([{ ...select, ...AS_TEXT }])) as PgResult
    this.#Field ??= fields[0]?.constructor as never
    return rows
  }

  /**
   * Lets pg answer a query, and keeps the text of the rows beside that, up to `maxSize` characters. So a large result
   * is never held twice. The connection must be idle.
   *
   * The query loses its name, because a prepared statement keeps the meaning that its values had under the settings of
   * its first call.
   *
   * @throws the error of the server or of the connection
   */
  async sendAndRecord(select: Select, maxSize: number): Promise<Recorded> {
    let fields: TextResult['fields'] = []
    const rows: TextResult['rows'][number][] = []
    let leastSize = 0
    let resultSets = 0
    let isComplete = false
    const listeners = Object.entries<(message: never) => void>({
      rowDescription(message: Pick<PgResult, 'fields'>) {
        resultSets++
        fields = membersOf(message.fields)
      },
      dataRow({ fields: cells }: { fields: readonly (string | null)[] }) {
        if (leastSize > maxSize) return
        for (const cell of cells) leastSize += (cell?.length ?? 0) + 1
        if (++leastSize <= maxSize) rows.push(cells)
      },
      // A tracer may queue its own SET ahead of the query.
      commandComplete({ text }: { text: string }) {
        isComplete = text.startsWith('SELECT')
      },
      // The commit comes after `commandComplete`, and can fail.
      errorMessage() {
        isComplete = false
      },
    })
    for (const [event, listener] of listeners) this.client.connection.on(event, listener)
    try {
      const answer = this.send([{ ...select, name: undefined }]) as Promise<unknown>
      await answer.catch((error: unknown) => {
        // If the connection is still busy, the SELECT that completed may have been a tracer's.
        if (!isComplete || !this.isIdle) throw error
      })
      return {
        answer,
        text: isComplete && leastSize <= maxSize ? { fields, rows } : undefined,
        isMixed: resultSets > 1,
      }
    } finally {
      for (const [event, listener] of listeners) this.client.connection.off(event, listener)
    }
  }

  /** Returns the `Result` that pg would have made for this caller. @throws what a type parser throws */
  parse({ fields, rows }: TextResult, { rowMode, types }: Select): unknown {
    const result = new this.driver.Result(rowMode, types || this.client._types)
    result.addFields(fields.map((members) => new this.#Field!(...members)))
    for (const row of rows) result.addRow(result.parseRow(row))
    result.addCommandComplete({ text: `SELECT ${rows.length}` })
    return result
  }

  /** Fails a call as pg fails one on a closed client. Nothing is sent, so an open transaction goes on. */
  refuse(call: QueryCall, error: Error): unknown {
    const { config, callback } = call
    if (typeof config.submit !== 'function') return call.answerWith(Promise.reject(error))
    config.callback ||= callback
    process.nextTick(() => config.handleError?.(error, this.client.connection))
    return config
  }
}

/**
 * Whether an error is about the connection, and not about its query: a timeout of pg, a lost socket, or a server that
 * ends the session.
 */
export function isConnectionFailure(error: unknown): boolean {
  const { severity, code } = Object(error)
  return severity === undefined || /^(08|57P)/.test(code)
}

function membersOf(fields: PgResult['fields']): TextResult['fields'] {
  return fields.map((field) => FIELD_MEMBERS.map((member) => field[member]))
}

function copyOf(parameter: Parameter): Parameter {
  return Buffer.isBuffer(parameter) ? Buffer.from(parameter) : parameter
}
