/**
 * Wraps a connection that either runs queries or streams the binary log. The application's `mysql2` handles login, TLS,
 * and packet framing, and only this file calls that driver. The binary log request is implemented here because the
 * driver's `createBinlogStream` discards row data.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { within } from '../cdc/waiting.js'
import { Bytes } from './binlog/bytes.js'
import { isHeartbeat } from './binlog/events.js'
import type { Position } from './binlog/position.js'

/**
 * A callback-style `mysql2` connection. `stream`, `write`, `handlePacket`, and `readBuffer` are undocumented, so their
 * presence is checked before use.
 *
 * @see `lib/base/connection.js`, whose parser calls `this.handlePacket` for each packet, and `lib/packets/packet.js`
 */
interface Driver {
  readonly config?: { compress?: boolean }
  readonly stream?: { unref?(): void; destroy?(): void }
  query(options: object, done: (error: unknown, rows: string[][]) => void): void
  on(event: 'error' | 'end' | 'connect', listener: (error?: unknown) => void): void
  pause(): void
  resume(): void
  end(done: () => void): void
  destroy?(): void
  /** Only pooled connections have this method. */
  release?(): void
  write(bytes: Uint8Array): void
  handlePacket(packet?: { readBuffer?(): Uint8Array }): void
}

export interface Queryable {
  /** Returns the rows as text, with an empty string for NULL. */
  query(sql: string): Promise<string[][]>
}

const NEEDED_METHODS = ['handlePacket', 'write', 'query', 'on', 'pause', 'resume', 'end'] as const
/** Query options that return rows as arrays of strings, regardless of how the application configured the driver. */
const AS_TEXT = {
  rowsAsArray: true,
  nestTables: false,
  namedPlaceholders: false,
  typeCast: (field: { string(encoding: string): string | null }): string => field.string('utf8') ?? '',
}

/** When more than this many bytes are buffered, the socket is paused until a poll consumes them. */
const PAUSE_BYTES = 2 * 1024 * 1024
/** If more than this many bytes arrive after the socket is paused, the connection is closed to bound memory use. */
const MAX_BYTES_WHILE_PAUSED = 64 * 1024 * 1024
/**
 * The heartbeat interval. Without heartbeats, the server wouldn't notice a disconnected client until the next write.
 */
const HEARTBEAT_NANOSECONDS = 2_000_000_000
/** MariaDB rewrites its vendor-specific events unless the client declares at least `MARIA_SLAVE_CAPABILITY_GTID`. */
const MARIADB_CAPABILITY_GTID = 4
/**
 * Prepares a connection for streaming the binary log. The client must declare that it supports checksums. `NONE` only
 * affects the first event, which precedes any format description event.
 */
const ANNOUNCE_READER = `set @master_binlog_checksum = 'NONE', @source_binlog_checksum = 'NONE',
  @master_heartbeat_period = ${HEARTBEAT_NANOSECONDS}, @source_heartbeat_period = ${HEARTBEAT_NANOSECONDS},
  @mariadb_slave_capability = ${MARIADB_CAPABILITY_GTID}`

const COM_BINLOG_DUMP = 0x12
/**
 * Field offsets in a `COM_BINLOG_DUMP` packet. The packet length comes first, and the flags after `offset` are left at
 * 0.
 */
const DUMP_FIELD = { command: 4, offset: 5, readerId: 11, file: 15 } as const
/** Packet types, identified by the first byte. */
const PACKET = { event: 0x00, error: 0xff } as const
const ERROR_FIELD = { number: 1, message: 9 } as const

/** Connections already used by a follower, to detect a `connect` function that returns the same one twice. */
const taken = new WeakSet<Driver>()

export class Connection implements Queryable {
  #failure: unknown
  #events: Uint8Array[] = []
  #unreadBytes = 0
  /** How many bytes were unread when the socket was paused. */
  #pausedAt: number | undefined
  #wake: (() => void) | undefined

  private constructor(
    private readonly driver: Driver,
    private readonly timeout: number,
  ) {
    driver.on('error', (error) => this.#fail(error))
    driver.on('end', () => this.#fail(new Error('the server has closed the connection')))
    // The socket shouldn't keep the process alive. `followMysql`, `sync`, and `close` do that while their callers wait.
    driver.stream?.unref?.()
    // The socket may still be connecting, and Node.js forgets `unref` when it tries the host's next IP address.
    driver.on('connect', () => driver.stream?.unref?.())
  }

  /**
   * @param timeout - The timeout for each response, in milliseconds.
   * @throws `CacheConfigError` if `connect` doesn't return a supported connection.
   */
  static async open(connect: () => unknown, timeout: number): Promise<Connection> {
    const opening = Promise.resolve(connect()).then((given) => new Connection(driverOf(given), timeout))
    try {
      return await within(timeout, opening)
    } catch (error) {
      opening.then((late) => late.close()).catch(() => undefined)
      throw error
    }
  }

  get isBroken(): boolean {
    return this.#failure !== undefined
  }

  query(sql: string): Promise<string[][]> {
    if (this.isBroken) return Promise.reject(this.#failure)
    const answer = new Promise<string[][]>((resolve, reject) => {
      this.driver.query({ sql, ...AS_TEXT }, (error, rows) => (error ? reject(error) : resolve(rows)))
    })
    return within(this.timeout, answer)
  }

  /** Starts streaming the binary log at `from`. The connection can't run queries afterward. */
  async requestLog(from: Position): Promise<void> {
    await this.query(ANNOUNCE_READER)
    this.driver.handlePacket = (packet) => {
      if (packet === undefined || this.isBroken) return
      if (typeof packet.readBuffer === 'function') this.#receive(packet.readBuffer())
      else this.#fail(unsupportedConnectionError('a connection whose packets lack readBuffer'))
    }
    this.driver.write(dumpCommand(from))
  }

  /** Returns the buffered binary log events, waiting for one to arrive if the buffer is empty. */
  async events(): Promise<Uint8Array[]> {
    if (this.#events.length === 0 && !this.isBroken) {
      const arrival = new Promise<void>((resolve) => {
        this.#wake = resolve
      })
      await within(this.timeout, arrival)
    }
    if (this.#events.length === 0) throw this.#failure
    if (this.#pausedAt !== undefined) this.driver.resume()
    this.#pausedAt = undefined
    this.#unreadBytes = 0
    return this.#events.splice(0)
  }

  close(): void {
    // Disconnect gracefully, or the server counts this as an aborted connection and may log it.
    if (!this.isBroken) this.driver.end(() => undefined)
    this.#fail(new Error('the connection is closed'))
    this.driver.destroy?.()
    // The driver only half-closes the socket, which would leave it open if the server is unresponsive.
    this.driver.stream?.destroy?.()
  }

  #receive(packet: Uint8Array): void {
    if (packet[0] !== PACKET.event) {
      this.#fail(errorOf(packet))
      return
    }
    // Subarrays are cheaper to create from a plain `Uint8Array` than from a `Buffer`.
    const event = new Uint8Array(packet.buffer, packet.byteOffset + 1, packet.length - 1)
    if (isHeartbeat(event)) return
    this.#events.push(event)
    this.#unreadBytes += packet.length
    this.#wake?.()
    this.#wake = undefined
    if (this.#unreadBytes <= PAUSE_BYTES) return
    this.#pausedAt ??= this.#unreadBytes
    this.driver.pause()
    if (this.#unreadBytes - this.#pausedAt > MAX_BYTES_WHILE_PAUSED) this.close()
  }

  #fail(error: unknown): void {
    this.#failure ??= error
    this.#wake?.()
  }
}

function driverOf(given: unknown): Driver {
  // A `mysql2/promise` connection wraps a callback-style connection.
  const driver: Driver = Object(Object(given).connection ?? given)
  if ('getConnection' in driver) throw unsupportedConnectionError('a pool')
  if (taken.has(driver)) throw unsupportedConnectionError('the same connection twice')
  if (typeof driver.release === 'function') {
    // Reject pooled connections: the follower would hold two permanently, and `pool.end()` would hang on the one that
    // streams the log.
    driver.release()
    throw unsupportedConnectionError('a pooled connection')
  }
  const missing =
    NEEDED_METHODS.find((name) => typeof driver[name] !== 'function') ?? (driver.stream ? undefined : 'stream')
  if (missing !== undefined || driver.config?.compress) {
    try {
      driver.destroy?.()
    } catch {
      // Ignore cleanup failures, because the configuration error below is more helpful.
    }
    throw unsupportedConnectionError(
      missing === undefined ? 'a connection with compress enabled' : `something that lacks ${missing}`,
    )
  }
  taken.add(driver)
  return driver
}

function unsupportedConnectionError(what: string): CacheConfigError {
  return new CacheConfigError(
    `connect returned ${what}: return a new connection from createConnection (mysql2 3.x), with compress disabled`,
  )
}

/** @see `COM_BINLOG_DUMP` in the documentation of the client/server protocol */
function dumpCommand({ file, offset }: Position): Uint8Array {
  const name = new TextEncoder().encode(file)
  const packet = new Uint8Array(DUMP_FIELD.file + name.length)
  const view = new DataView(packet.buffer)
  view.setUint32(0, packet.length - DUMP_FIELD.command, true)
  view.setUint8(DUMP_FIELD.command, COM_BINLOG_DUMP)
  view.setUint32(DUMP_FIELD.offset, offset, true)
  // The server disconnects any other replication client with the same ID, so pick one from the upper half of the range,
  // which replicas rarely use.
  view.setUint32(DUMP_FIELD.readerId, 2 ** 31 + Math.floor(Math.random() * 2 ** 31), true)
  packet.set(name, DUMP_FIELD.file)
  return packet
}

function errorOf(packet: Uint8Array): Error {
  if (packet[0] !== PACKET.error || packet.length < ERROR_FIELD.message)
    return new Error('the server has ended the log')
  const errno = new Bytes(packet, ERROR_FIELD.number).integer(2)
  return Object.assign(new Error(new Bytes(packet, ERROR_FIELD.message).text()), { errno })
}
