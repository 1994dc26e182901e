/** Turns a simulated server into one that rejects client tracking but has pub/sub, like many hosted services. */
import { createHash } from 'node:crypto'
import type { Client } from '../../../packages/distributed/src/embedded/tracking.js'
import {
  type Command,
  type Reply,
  ReplyError,
  textOf,
} from '../../../packages/distributed/src/redis/transport/protocol/reply.js'
import type { SimulatedNode } from './virtual-time.js'

const FORBIDDEN = new ReplyError('NOPERM no permission')
/** Matches a script that publishes a message first, and captures the rest of it. */
const PUBLISHING_SCRIPT = /^do\n.*?'PUBLISH'.*?\nend\n(.*)$/s

export class PubSubServer {
  allowsSubscribe = true
  allowsPublishInScripts = true
  /** The entry keys and tag signals that clients have published, with or without a subscriber. */
  readonly published: string[] = []
  /** The names of the commands that arrived on push connections. */
  readonly pushCommands: string[] = []
  readonly #channels = new Map<Client, string>()
  readonly #scripts = new Map<string, string>()
  readonly #run: (command: Command, client?: Client) => Reply

  constructor({ engine }: SimulatedNode) {
    this.#run = engine.execute.bind(engine)
    engine.execute = (command, client) =>
      client === undefined ? this.#execute(command) : this.#executeOnPushConnection(command, client)
  }

  publish(channel: string, message: string): number {
    this.published.push(...(message.match(/mtaio[^"]*:[^"]*/g) ?? []))
    const parts = ['message', channel, message].map((part) => `$${Buffer.byteLength(part)}\r\n${part}\r\n`)
    const subscribers = [...this.#channels].filter(([, own]) => own === channel)
    for (const [client] of subscribers) client.send(Buffer.from(`>3\r\n${parts.join('')}`))
    return subscribers.length
  }

  #executeOnPushConnection(command: Command, client: Client): Reply {
    const [name, channel] = command.map(textOf)
    this.pushCommands.push(name)
    if (name === 'CLIENT') return FORBIDDEN
    if (name !== 'SUBSCRIBE') return this.#run(command, client)
    if (!this.allowsSubscribe) return FORBIDDEN
    this.#channels.set(client, channel)
    return 'OK'
  }

  /** Simulated servers have no Lua, so this imitates the two scripts that only pub/sub needs. */
  #execute(command: Command): Reply {
    const [name, first, ...rest] = command
    if (name === 'PUBLISH') return this.publish(textOf(first), textOf(rest[0]))
    if (name === 'EVAL') this.#scripts.set(digestOf(textOf(first)), textOf(first))
    const script = name === 'EVAL' ? textOf(first) : this.#scripts.get(textOf(first))
    if (script === undefined) return this.#run(command)
    if (textOf(rest[1]).endsWith('//listeners')) return this.#keepListenersKey(rest)
    const write = PUBLISHING_SCRIPT.exec(script)?.[1]
    if (write === undefined) return this.#run(command)
    if (!this.allowsPublishInScripts) return new ReplyError(`NOPUBLISH ${FORBIDDEN.message}`)
    this.publish(textOf(rest.at(-2)), textOf(rest.at(-1)))
    return this.#run(['EVALSHA', digestOf(write), ...rest.slice(0, -2)])
  }

  #keepListenersKey([, key, fresh, ttl]: Command): Reply {
    const value = (this.#run(['GET', key]) as Uint8Array | null) ?? Buffer.from(fresh)
    this.#run(['SET', key, value, 'PX', ttl])
    return value
  }
}

function digestOf(script: string): string {
  return createHash('sha1').update(script).digest('hex')
}
