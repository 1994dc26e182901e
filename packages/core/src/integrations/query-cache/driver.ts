/**
 * Isolates the query cache's dependencies on pg internals. The tests run against pg 8.16.0 and 8.23.1.
 *
 * @see pg's `lib/client.js`, `lib/query.js`, `lib/result.js`, and `lib/utils.js`, and pg-protocol's `messages.ts`
 */
import { Buffer } from 'node:buffer'
import process from 'node:process'
import { CacheConfigError } from '@mtaio/exceptions'
import { firstWordOf } from './sql/tokens.js'

/** The `pg` module, from a default import, a namespace import, or `require`. */
export interface PgModule {
  /** pg's JavaScript `Client` class. */
  readonly Client: new (
    ...args: never[]
  ) => object
}

/** The exports of pg's `lib/index.js` that the query cache uses. */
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
  /** The pool's copy of its options, which it passes to each client's constructor. */
  readonly options: object
  connect(callback?: (...args: unknown[]) => unknown): unknown
}

/** The subset of pg's `Client` that the polling connection needs. */
export interface PlainClient {
  /** Exposes the socket, because destroying it is the only way to stop waiting for an unresponsive server. */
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
  /**
   * Whether the client is idle. If a query is queued, pg's `_pulseQueryQueue` starts it in the same tick in which this
   * becomes true.
   */
  readonly readyForQuery?: boolean
  /** pg rejects queries after a connection failure (`_queryable` is false) or a call to `end` (`_ending` is true). */
  readonly _queryable: boolean
  readonly _ending: boolean
  /** The default type parsers, for queries that don't specify their own. */
  readonly _types: unknown
  /** Holds the default `query_timeout`, for queries that don't specify their own. */
  readonly connectionParameters: { readonly query_timeout?: unknown }
  /** A boolean or TLS options, resolved from the config, the connection string, or the environment. */
  readonly ssl: unknown
  readonly user: string
  readonly binary?: boolean
  readonly pipeline?: boolean
  listenerCount(event: string): number
}

/** pg's `Result` class. pg's `Query` populates it by calling these methods in order. */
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

/**
 * The options that pg's `Query` constructor reads, plus `query_timeout`. Cursors and streams have a `submit` method.
 */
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

/** A pg query config for a SELECT. Its values are already serialized, so the caller can no longer mutate them. */
export interface Select extends Pick<QueryConfig, 'name' | 'rowMode' | 'types' | 'queryMode'> {
  readonly text: string
  /** How long pg waits for the response, in milliseconds. */
  readonly query_timeout: number | undefined
  readonly values: readonly Parameter[]
}

/** An unparsed query result. Each field description is an array of values in the order of `FIELD_MEMBERS`. */
export interface TextResult {
  readonly fields: readonly (readonly (string | number)[])[]
  readonly rows: readonly (readonly (string | null)[])[]
}

/** The outcome of a completed query, with a raw copy of its result for the cache. */
export interface Recorded {
  /** An already settled promise that holds pg's `Result` or a type parser's error. */
  readonly answer: Promise<unknown>
  /** The unparsed result, or `undefined` if it's too large to cache. */
  readonly text: TextResult | undefined
  /**
   * Whether `text` also contains another statement's rows. That happens if instrumentation patches pg's `query` method
   * to send its own SQL.
   */
  readonly isMixed: boolean
}

/** Handles the `query` calls of one pg client. */
export interface Handler {
  query(args: readonly unknown[]): unknown
  /** Immediately passes pg any queries that are still waiting for the cache. */
  sendWaiting(): void
}

const LEAST_VERSION = '8.16'
/** The constructor parameters of pg-protocol's `Field` class, in order. */
const FIELD_MEMBERS = [
  'name',
  'tableID',
  'columnID',
  'dataTypeID',
  'dataTypeSize',
  'dataTypeModifier',
  'format',
] as const
/** The first tokens of statements that may be SELECTs. The analysis determines whether they're actually read-only. */
const SELECTS = new Set<string | undefined>(['SELECT', 'WITH', '('])
const AS_TEXT = { rowMode: 'array', types: { getTypeParser: () => (text: string) => text } }

/**
 * Checks that the `pg` module has the internals that the query cache needs.
 *
 * @throws `CacheConfigError` unless `pg` is a supported version of the JavaScript client.
 */
export function checkDriver(pg: PgModule): Driver {
  // With `import * as pg`, `utils` is only in the default export.
  const driver = Object(Object(pg).default ?? pg)
  const isJavaScript = typeof driver.Client?.prototype?._handleReadyForQuery === 'function'
  if (isJavaScript && typeof driver.Result === 'function' && typeof driver.utils?.prepareValue === 'function')
    return driver
  const text = `the first argument of cachedDriver must be the pg module, version ${LEAST_VERSION} or later`
  throw new CacheConfigError(`${text}, and not pg.native`)
}

/** Whether a client's config comes from a pool, which adds defaults for these options. @see pg-pool's `index.js` */
export function isPoolOptions(config: unknown): config is object {
  return ['max', 'maxUses', 'allowExitOnIdle', 'maxLifetimeSeconds'].every((option) => option in Object(config))
}

/** Returns a subclass of pg's `Client` that gives its queries to a handler. */
export function clientClassOf(driver: Driver, handlerOf: (connection: Connection) => Handler): ClientClass {
  return class Client extends driver.Client {
    readonly #handler = handlerOf(new Connection(driver, this, (args) => super.query(...args)))

    constructor(config?: unknown) {
      super(config)
      // pg emits `'drain'` when its queue is empty, but doesn't know about queries that are waiting for the cache. Send
      // those to pg as soon as a listener is added, so that the event doesn't fire before they finish.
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

/** The arguments of a `query` call, parsed the same way as in pg's `normalizeQueryConfig`. */
export class QueryCall {
  readonly config: QueryConfig
  readonly text: string | undefined
  readonly values: unknown
  readonly callback: unknown
  /** The statement's first keyword, in uppercase. */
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

  /** Delivers a result the way pg's `query` does: through the callback if there is one, and otherwise as a promise. */
  answerWith(answer: Promise<unknown>): Promise<unknown> | undefined {
    if (typeof this.callback !== 'function') {
      return answer.catch((error: unknown) => {
        // Like pg, recapture the stack so that it points to the application code that awaits the query.
        Error.captureStackTrace(Object(error))
        throw error
      })
    }
    const callback = this.callback as Callback
    answer
      .then((result) => callback(null, result), callback)
      // Like pg, surface an error thrown by the callback as an uncaught exception.
      .catch((error: unknown) =>
        process.nextTick(() => {
          throw error
        }),
      )
    return undefined
  }
}

/** Provides direct, uncached access to one pg client. */
export class Connection {
  /** The transaction status of the server's latest ReadyForQuery: `I` outside of a transaction. */
  #status: string | undefined
  /**
   * pg's `Field` class, which isn't exported and has to be taken from a result. It's set before the first hit, because
   * each connection queries its session state first.
   */
  #Field: (new (...members: readonly (string | number)[]) => object) | undefined

  /** @param send - calls pg's own `query` */
  constructor(
    private readonly driver: Driver,
    private readonly client: PgClient,
    readonly send: (args: readonly unknown[]) => unknown,
  ) {
    // This listener runs before pg's own, which are only added on connect. The transaction status is therefore current
    // by the time a caller gets its result and sends another query.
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

  /** Whether a new query would be sent immediately and run outside a transaction. */
  get isIdle(): boolean {
    const { readyForQuery, _queryable, _ending } = this.client
    return this.#status === 'I' && readyForQuery === true && _queryable && !_ending
  }

  /** This client's `ssl` option, or `undefined` if it doesn't use TLS. */
  get ssl(): unknown {
    return this.client.ssl || undefined
  }

  /**
   * Calls the listener whenever a statement finishes with no transaction open, before the caller receives the result.
   */
  onTransactionEnd(listener: () => void): void {
    this.client.connection.on('readyForQuery', () => this.#status === 'I' && listener())
  }

  onSettingChanged(listener: () => void): void {
    this.client.connection.on('parameterStatus', ({ parameterName }: { parameterName: string }) => {
      // Ignore `application_name`, which OpenTelemetry may set before every query. It can't affect a cacheable result.
      if (parameterName !== 'application_name') listener()
    })
  }

  /** Returns a call's SQL, looking it up if the call only names a prepared statement. */
  textOf({ text, config }: QueryCall): string | undefined {
    const known = text ?? this.client.connection.parsedStatements[config.name ?? '']
    return typeof known === 'string' ? known : undefined
  }

  /**
   * Whether the statement is unnamed or already prepared. A named statement must bypass the cache until it's prepared,
   * because later calls may pass only its name.
   */
  isPrepared({ name, text }: Select): boolean {
    return !name || this.client.connection.parsedStatements[name] === text
  }

  /**
   * Converts a call to a `Select`. Returns `undefined` if pg would reject the call, or if it needs more than a single
   * text-format result, as a cursor does.
   */
  selectOf({ config, text, values, callback }: QueryCall): Select | undefined {
    const { client } = this
    // Clients with a `'drain'` listener bypass the cache, because a hit wouldn't emit that event.
    if (client.binary || client.pipeline || client.listenerCount('drain') > 0) return undefined
    // If `types` is an array, it specifies parameter types instead of type parsers.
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

  /** Runs a query and returns its rows as unparsed text. */
  async sendAsText(select: Select): Promise<TextResult['rows']> {
    const { fields, rows } = (await this.send([{ ...select, ...AS_TEXT }])) as PgResult
    this.#Field ??= fields[0]?.constructor as never
    return rows
  }

  /**
   * Runs a query through pg and records the raw rows for the cache. Recording stops at `maxSize` characters, so a large
   * result is never held in memory twice. The connection must be idle.
   *
   * The query is sent unnamed, because a prepared statement keeps interpreting its literals under the settings of its
   * first call.
   *
   * @throws Any server or connection error.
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
      // Check the command tag, because a tracing library may send its own SET before this query.
      commandComplete({ text }: { text: string }) {
        isComplete = text.startsWith('SELECT')
      },
      // The statement's implicit commit happens after `commandComplete` and can still fail, so discard the rows if the
      // server reports an error.
      errorMessage() {
        isComplete = false
      },
    })
    for (const [event, listener] of listeners) this.client.connection.on(event, listener)
    try {
      const answer = this.send([{ ...select, name: undefined }]) as Promise<unknown>
      await answer.catch((error: unknown) => {
        // If the SELECT completed, the error came from a type parser, and the raw rows can still be cached. However, a
        // tracing library may send `SELECT set_config(…)` first. If the connection is still busy, ours may not be the
        // SELECT that completed.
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

  /** Builds the `Result` that pg would have returned to this caller. @throws Any error from a type parser. */
  parse({ fields, rows }: TextResult, { rowMode, types }: Select): unknown {
    const result = new this.driver.Result(rowMode, types || this.client._types)
    result.addFields(fields.map((members) => new this.#Field!(...members)))
    for (const row of rows) result.addRow(result.parseRow(row))
    result.addCommandComplete({ text: `SELECT ${rows.length}` })
    return result
  }

  /** Rejects a call the way pg does on a closed client. Nothing is sent, so an open transaction isn't aborted. */
  refuse(call: QueryCall, error: Error): unknown {
    const { config, callback } = call
    if (typeof config.submit !== 'function') return call.answerWith(Promise.reject(error))
    config.callback ||= callback
    process.nextTick(() => config.handleError?.(error, this.client.connection))
    return config
  }
}

/**
 * Whether an error comes from the connection rather than the query: a pg timeout, a lost socket, or a session that the
 * server terminated.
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
