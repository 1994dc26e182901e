/** The embedded node: its options, its server and its connections. */

import { type AddressInfo, createServer, isIP, isIPv6, type Server, type Socket } from 'node:net'
import type { TlsOptions } from 'node:tls'
import type { Bytes } from '@mtaio/core'
import { checkInteger, checkKnownOptions, invalid, parseBytes } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { createPolicy, type EvictionPolicy, lru, type PolicyName, policyNamed } from '@mtaio/policies'
import { builtin } from '../builtins.js'
import {
  realClearInterval,
  realClearTimeout,
  realSetImmediate,
  realSetInterval,
  realSetTimeout,
} from '../event-loop.js'
import { checkTls } from '../redis/transport/node-address.js'
import { normalizePort } from '../redis/transport/port.js'
import { ProtocolError } from '../redis/transport/resp-writer.js'
import { runRequest } from './commands.js'
import {
  currentTlsOptions,
  type DeprecatedNodeOptions,
  type NodeTlsOptions,
  withoutEarlierNodeOptions,
} from './deprecated-options.js'
import { NodeEngine } from './engine.js'
import { RequestReader } from './protocol.js'
import type { Client } from './tracking.js'

export interface CacheNodeOptions extends DeprecatedNodeOptions {
  /**
   * Where to listen. Every address but loopback needs a `password`, or `tls` that refuses clients without a certificate.
   *
   * @defaultValue '127.0.0.1'
   */
  readonly host?: string | undefined
  /** The port to listen on, up to 65535. With 0 the server takes a free port. @defaultValue 5000 */
  readonly port?: number | undefined
  /** Maximum number of entries. @defaultValue as many as fit into `maxMemory` */
  readonly maxSize?: number | undefined
  /** Maximum memory of all entries: bytes, or `'256mb'` (b, kb, mb, gb). At least 1 MB. @defaultValue '256mb' */
  readonly maxMemory?: Bytes | undefined
  /** Which entries are evicted when the node is full: a policy that `@mtaio/core` exports, or its name. @defaultValue EvictionPolicy.LRU */
  readonly evictionPolicy?: EvictionPolicy | PolicyName | undefined
  /** The password that clients must send with `AUTH`. @defaultValue none */
  readonly password?: string | undefined
  /**
   * Makes the server accept only TLS connections. It takes the settings of `tls.createServer`: `{ key, cert }`, and `{
   * ca, requestCert: true }` for mutual TLS.
   */
  readonly tls?: TlsOptions | NodeTlsOptions | undefined
}

/** Counted since the start. Frozen. */
export interface CacheNodeStats {
  readonly hits: number
  readonly misses: number
  /** hits ÷ (hits + misses); 0 before the first read. */
  readonly hitRate: number
  readonly evictions: number
  readonly expirations: number
  /** Entries, among them expired ones that are not removed yet. */
  readonly items: number
  /** Bytes allocated for entries. */
  readonly memory: number
  /** Connected clients. */
  readonly clients: number
  readonly commands: number
}

const OPTIONS = ['host', 'port', 'maxSize', 'maxMemory', 'evictionPolicy', 'password', 'tls'] as const
const MIN_MEMORY = 2 ** 20
const MAX_CLIENTS = 10_000
const SWEEP_INTERVAL = 250
/** How long clients have to receive their last replies when the node stops, ms. */
const CLOSE_TIMEOUT = 1000
/** Replies that wait for a client before no more of its requests are run. */
const MAX_WAITING_BYTES = 2 ** 20
/** Invalidation messages that wait for a client before it is disconnected. */
const MAX_WAITING_MESSAGES = 64 * 2 ** 20

/**
 * A cache server inside this process, for tests, development and small set-ups. `DistributedCache` and the clients of Redis
 * and Valkey connect to it (RESP2 and RESP3); it has the commands that caches need. Its entries live in memory, outside the
 * JavaScript heap, and are gone after `stop()`.
 *
 * @example
 * const node = new CacheNode({ port: 5000, maxMemory: '256mb' })
 * await node.start()
 * console.log(node.address) // 127.0.0.1:5000
 * await node.stop()
 */
export class CacheNode {
  readonly #options: ReturnType<typeof checkOptions>
  #engine: NodeEngine
  #server: Server | undefined
  #port: number
  #sockets = new Set<Socket>()
  #sweeper: NodeJS.Timeout | undefined
  /** The last start or stop: the next one waits for it. */
  #turn: Promise<void> = Promise.resolve()

  /** @throws CacheConfigError naming the wrong option */
  constructor(options: CacheNodeOptions = {}) {
    this.#options = checkOptions(options)
    this.#port = this.#options.port
    this.#engine = new NodeEngine(this.#options)
  }

  /**
   * Starts to listen. Does nothing if the node is listening already.
   *
   * @throws CacheConfigError when the port is in use (`code: 'PORT_IN_USE'`) or the host is not an address of this machine
   */
  start(): Promise<void> {
    return this.#after(async () => {
      if (this.#server !== undefined) return
      const { host, tls } = this.#options
      const serve = (socket: Socket): Connection => new Connection(socket, this.#engine)
      const server = tls === undefined ? createServer(serve) : builtin('node:tls').createServer(tls, serve)
      // With TLS there are sockets before the handshake, which may never end.
      server.on('connection', (socket: Socket) => this.#accept(socket))
      server.maxConnections = MAX_CLIENTS
      await new Promise<void>((resolve, reject) => {
        server.once('error', (error) => reject(listenError(error, host, this.#port)))
        server.listen({ host, port: this.#port, exclusive: true }, resolve)
      })
      this.#port = (server.address() as AddressInfo).port
      // Accepting a client can fail later, when there are no file descriptors left; the node continues.
      server.on('error', () => {})
      this.#server = server
      this.#sweeper = realSetInterval(() => this.#engine.sweep(), SWEEP_INTERVAL).unref()
    })
  }

  /** Disconnects all clients and deletes all entries, within a second. The node can be started again. */
  stop(): Promise<void> {
    return this.#after(async () => {
      const server = this.#server
      if (server === undefined) return
      realClearInterval(this.#sweeper)
      const closed = new Promise((resolve) => server.close(resolve))
      // Replies of this turn leave first.
      await new Promise<void>((resolve) => realSetImmediate(resolve))
      for (const socket of this.#sockets) socket.end()
      const timer = realSetTimeout(() => {
        for (const socket of this.#sockets) socket.destroy()
      }, CLOSE_TIMEOUT)
      await closed
      realClearTimeout(timer)
      this.#server = undefined
      this.#engine = new NodeEngine(this.#options)
    })
  }

  /** The port that the node listens on. If that is a free one, the first `start()` chooses it, and later ones keep it. */
  get port(): number {
    return this.#port
  }

  /** `host:port`, as `DistributedCache` takes it. */
  get address(): string {
    const { host } = this.#options
    return `${isIPv6(host) ? `[${host}]` : host}:${this.port}`
  }

  getStats(): CacheNodeStats {
    const { store, hits, misses, commands, clients } = this.#engine
    return Object.freeze({
      hits,
      misses,
      hitRate: hits === 0 ? 0 : hits / (hits + misses),
      evictions: store.evictions,
      expirations: store.expirations,
      items: store.size,
      memory: store.memory,
      clients: clients.size,
      commands,
    })
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop()
  }

  #after(next: () => Promise<void>): Promise<void> {
    const turn = this.#turn.then(next)
    this.#turn = turn.catch(() => {})
    return turn
  }

  #accept(socket: Socket): void {
    this.#sockets.add(socket)
    socket.on('error', () => socket.destroy())
    socket.on('close', () => this.#sockets.delete(socket))
  }
}

/** The most that one read of a socket returns. */
const READ_BYTES = 2 ** 16

/** One client: bytes in, requests to the engine, the replies of all of them out in one write. */
class Connection {
  private readonly requests = new RequestReader()
  private readonly client: Client
  /** The client does not read its replies: its requests wait. */
  private isBlocked = false

  constructor(
    private readonly socket: Socket,
    private readonly engine: NodeEngine,
  ) {
    this.client = engine.connect((message) => {
      if (socket.writableLength > MAX_WAITING_MESSAGES) socket.destroy()
      else if (socket.writable) socket.write(message)
    })
    socket.setNoDelay(true)
    socket.setKeepAlive(true, 60_000)
    socket.on('error', () => socket.destroy())
    socket.on('close', () => engine.disconnect(this.client))
    socket.on('drain', () => this.unblock())
    socket.on('data', (chunk: Buffer) => this.read(chunk))
  }

  private read(chunk: Buffer): void {
    // What a client still sends after its connection was ended would be kept, and never be read.
    if (this.client.isClosing) return
    // Views of a Buffer cost several times those of plain bytes.
    this.requests.push(new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length))
    if (!this.isBlocked) this.run()
    this.requests.keep()
    if (chunk.length < READ_BYTES) return
    // Node would read this socket again at once, up to 2 MB. Other clients have their turn first.
    this.socket.pause()
    realSetImmediate(() => this.isBlocked || this.socket.resume())
  }

  private run(): void {
    const { engine, requests, client } = this
    const { out } = engine
    engine.now = engine.options.now()
    try {
      while (!client.isClosing && !this.isBlocked && requests.next(client.isLoggedIn)) {
        runRequest(requests, engine, client)
        if (out.length > MAX_WAITING_BYTES) this.flush()
      }
    } catch (error) {
      // Ends this connection and no other.
      if (!(error instanceof ProtocolError)) process.emitWarning(error as Error)
      out.error(error instanceof ProtocolError ? error.message : 'ERR internal error')
      client.isClosing = true
    }
    this.flush()
    engine.tracking.flush()
    if (client.isClosing) this.socket.end()
  }

  /** Replies leave when the requests of all clients are read: each one wakes a client, which costs time. */
  private flush(): void {
    const { socket } = this
    const { out } = this.engine
    if (out.length === 0) return
    const replies = out.take()
    if (!socket.writable) return
    if (socket.writableCorked === 0) {
      socket.cork()
      realSetImmediate(() => socket.uncork())
    }
    socket.write(replies)
    if (socket.writableLength <= MAX_WAITING_BYTES) return
    this.isBlocked = true
    socket.pause()
  }

  private unblock(): void {
    if (!this.isBlocked) return
    this.isBlocked = false
    this.run()
    if (!this.isBlocked) this.socket.resume()
  }
}

/** The options with all defaults. @throws CacheConfigError naming what is wrong */
function checkOptions(options: CacheNodeOptions) {
  checkKnownOptions(withoutEarlierNodeOptions(options), OPTIONS, 'CacheNode')
  const { host = '127.0.0.1', maxMemory = '256mb', evictionPolicy: policy = lru, password } = options
  const evictionPolicy = typeof policy === 'string' ? policyNamed(policy) : policy
  const tls = currentTlsOptions(options.tls)
  const bytes = parseBytes(maxMemory, 'maxMemory')
  if (typeof host !== 'string' || host === '') throw invalid('host', "a name or an address such as '127.0.0.1'", host)
  // Later messages name the host, and a URL may have a password.
  if (/[@/]/.test(host)) throw new CacheConfigError("host must be a name or an address such as '127.0.0.1', not a URL")
  const port = checkInteger(options.port === undefined ? 5000 : normalizePort(options.port), 'port', 0, 65535)
  const maxSize = options.maxSize === undefined ? undefined : checkInteger(options.maxSize, 'maxSize', 1)
  if (bytes < MIN_MEMORY) throw invalid('maxMemory', 'at least 1mb', maxMemory)
  createPolicy(evictionPolicy, 1)
  if (password !== undefined && (typeof password !== 'string' || password === '')) {
    throw new CacheConfigError('password must be a non-empty string; without one, leave it out')
  }
  if (tls !== undefined) {
    checkTls(tls)
    if (!hasCertificate(tls))
      throw new CacheConfigError('tls needs a certificate: { key, cert }, both PEM and not empty')
  }
  const isLoopback = host === 'localhost' || host === '::1' || (isIP(host) === 4 && host.startsWith('127.'))
  // With any false value of `rejectUnauthorized`, a client needs no valid certificate.
  const needsCertificate = tls?.requestCert === true && (tls.rejectUnauthorized === undefined || tls.rejectUnauthorized)
  if (!isLoopback && password === undefined && !needsCertificate) {
    const text = `a node on ${host} can be reached from other machines and needs a password: set password, or listen on '127.0.0.1'`
    throw new CacheConfigError(text, { code: 'PROTECTED_MODE' })
  }
  return { host, port, maxSize, maxMemory: bytes, evictionPolicy, password, tls, now: () => Date.now() }
}

/** Node.js ignores an empty key or certificate, so every handshake would fail unless a callback supplies the credentials. */
function hasCertificate({ key, cert, pfx, SNICallback, pskCallback }: TlsOptions): boolean {
  const mayBeEmpty = SNICallback !== undefined || pskCallback !== undefined
  const isGiven = (part: { readonly length: number } | null | undefined): boolean =>
    part !== undefined && (mayBeEmpty || (part !== null && part.length !== 0))
  return (isGiven(key) && isGiven(cert)) || isGiven(pfx)
}

function listenError(cause: NodeJS.ErrnoException, host: string, port: number): CacheConfigError {
  if (cause.code !== 'EADDRINUSE')
    return new CacheConfigError(`cannot listen on ${host}:${port}: ${cause.message}`, { cause })
  const message = `port ${port} on ${host} is in use: choose another, or 0 for a free one`
  return new CacheConfigError(message, { code: 'PORT_IN_USE', cause })
}
