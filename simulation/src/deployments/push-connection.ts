/**
 * A simulated connection for push messages. As with TCP, messages arrive in order, but may be late or never arrive. The
 * connection can drop with or without the client noticing.
 */
import { CacheConnectionError, CacheTimeoutError } from '@mtaio/exceptions'
import { errorOfReply } from '../../../packages/distributed/src/redis/transport/errors.js'
import { type Command, ReplyError } from '../../../packages/distributed/src/redis/transport/protocol/reply.js'
import type {
  PushConnection,
  PushListener,
  ReplyHandler,
  SendOptions,
} from '../../../packages/distributed/src/redis/transport/transport.js'
import type { VirtualTime } from '../virtual-time.js'
import type { SimulatedNode } from './node.js'
import type { Process } from './process.js'

/** The network path that the connection uses. */
export interface Wire {
  readonly time: VirtualTime
  delay(node: SimulatedNode): number
  passes(node: SimulatedNode, way: 'to' | 'back'): boolean
}

/** The delay before a lost message is retransmitted, in ms. */
const RETRANSMISSION = 30

export class SimulatedPushConnection implements PushConnection {
  readonly #waiting: ReplyHandler[] = []
  readonly #queues = { to: [] as { at: number; arrive(): void }[], back: [] as { at: number; arrive(): void }[] }
  readonly #client
  #isOver = false

  constructor(
    readonly owner: string,
    private readonly process: Process,
    private readonly node: SimulatedNode,
    private readonly listener: PushListener,
    private readonly wire: Wire,
  ) {
    this.#client = node.engine.connect((push) =>
      this.#travel('back', () => process.run(() => this.#isOver || listener.onPush(push))),
    )
    node.pushConnections.add(this)
    if (node.isDown) this.lose(true)
  }

  send(command: Command, { deadline }: SendOptions, handler: ReplyHandler): void {
    const { time } = this.wire
    let isWaiting = true
    const late = () => {
      if (!isWaiting) return
      isWaiting = false
      handler.onError(new CacheTimeoutError(`${this.node.id} does not answer`, { node: this.node.id }), true)
    }
    const cancel = time.schedule(() => this.process.run(late), deadline - time.now)
    const waiting: ReplyHandler = {
      onReply: (reply) => {
        cancel()
        if (!isWaiting) return
        isWaiting = false
        if (reply instanceof ReplyError) handler.onError(errorOfReply(reply, this.node.id), false)
        else handler.onReply(reply)
      },
      onError: handler.onError,
    }
    this.#travel('to', () => {
      this.node.process.run(() => {
        if (this.#isOver) return
        this.#waiting.push(waiting)
        const reply = this.node.engine.execute(command, this.#client)
        this.#travel('back', () => this.process.run(() => this.#waiting.shift()?.onReply(reply)))
      })
    })
  }

  close(): void {
    if (this.#isOver) return
    this.#isOver = true
    this.node.pushConnections.delete(this)
    this.node.engine.disconnect(this.#client)
  }

  /**
   * Drops the connection.
   *
   * @param isNoticed - Whether the client is notified.
   */
  lose(isNoticed: boolean): void {
    if (this.#isOver) return
    this.close()
    const { time } = this.wire
    const error = new CacheConnectionError(`${this.node.id} is gone`, { node: this.node.id })
    if (isNoticed)
      time.schedule(() => this.process.run(() => this.listener.onClosed(error)), this.wire.delay(this.node))
  }

  /** Sends a message in one direction, after all earlier messages in that direction. */
  #travel(way: 'to' | 'back', arrive: () => void): void {
    const queue = this.#queues[way]
    queue.push({ at: this.wire.time.now + this.wire.delay(this.node), arrive })
    if (queue.length === 1) this.#carry(way)
  }

  #carry(way: 'to' | 'back'): void {
    const { time } = this.wire
    const [first] = this.#queues[way]
    if (first === undefined) return
    const attempt = () => {
      if (this.#isOver) return
      if (!this.wire.passes(this.node, way)) return void time.schedule(attempt, RETRANSMISSION)
      first.arrive()
      this.#queues[way].shift()
      this.#carry(way)
    }
    time.schedule(attempt, first.at - time.now)
  }
}
