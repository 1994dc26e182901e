/**
 * Separates command replies from push messages on a pub/sub connection. RESP3 confirms SUBSCRIBE with one push per
 * channel instead of a reply. RESP2 delivers messages as if they were replies, and responds to PING with an array.
 */
import { type Command, type Reply, textOf } from './reply.js'

export interface SubscriptionEvents {
  /** Returns the command whose reply is next. */
  waiting(): Command | undefined
  onReply(reply: Reply): void
  onPush(push: readonly Reply[]): void
}

const CONFIRMATIONS = new Set(['subscribe', 'unsubscribe', 'psubscribe', 'punsubscribe'])

/** Whether a command begins or ends subscriptions. */
export function changesSubscriptions([name]: Command): boolean {
  return CONFIRMATIONS.has(textOf(name).toLowerCase())
}

export class Subscriptions {
  /** How many channels and patterns the connection is subscribed to. */
  private count = 0
  /** How many channels the server has confirmed for the pending subscribe or unsubscribe command. */
  private confirmed = 0

  constructor(private readonly events: SubscriptionEvents) {}

  readPush(push: readonly Reply[]): void {
    if (!this.confirms(push)) this.events.onPush(push)
  }

  readReply(reply: Reply): void {
    if (!Array.isArray(reply)) return this.events.onReply(reply)
    if (this.confirms(reply)) return
    const kind = this.count > 0 ? textOf(reply[0]) : undefined
    if (kind === 'message' || kind === 'pmessage') this.events.onPush(reply)
    else if (kind === 'pong') this.events.onReply(textOf(reply[1]) === '' ? 'PONG' : reply[1]!)
    else this.events.onReply(reply)
  }

  private confirms(frame: readonly Reply[]): boolean {
    const command = this.events.waiting()
    if (command === undefined || !changesSubscriptions(command) || !CONFIRMATIONS.has(textOf(frame[0]))) return false
    this.count = Number(frame[2])
    const channels = command.length - 1
    // Without channels, UNSUBSCRIBE ends all subscriptions.
    if (channels === 0 ? this.count === 0 : ++this.confirmed === channels) {
      this.confirmed = 0
      this.events.onReply([...frame])
    }
    return true
  }
}
