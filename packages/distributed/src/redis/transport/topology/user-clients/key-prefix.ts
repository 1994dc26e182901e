/**
 * Handles the `keyPrefix` option of a user-supplied client, so that higher layers never see the prefix. ioredis adds it
 * to keys, but not to SCAN patterns or CLIENT TRACKING prefixes. The node-redis `sendCommand` method doesn't add it at
 * all, and a Sentinel client never sees our commands.
 */

import { isIoredisSentinelClient, keyPrefixOf, type RedisClient } from '../../addresses/redis-client.js'
import { keyRangeOf } from '../../protocol/command-keys.js'
import { type Command, type Reply, textOf } from '../../protocol/reply.js'
import type { PushConnection, PushListener } from '../../transport.js'

type Word = Command[number]

export class KeyPrefix {
  private readonly bytes: Buffer

  private constructor(
    readonly text: string,
    private readonly isAddedByClient: boolean,
  ) {
    this.bytes = Buffer.from(text)
  }

  /** Returns `undefined` for a client without a prefix. */
  static of(client: RedisClient): KeyPrefix | undefined {
    const text = keyPrefixOf(client)
    return text === '' ? undefined : new KeyPrefix(text, 'callBuffer' in client && !isIoredisSentinelClient(client))
  }

  /** Adds the prefix to a command wherever the client won't add it itself. */
  addTo(command: Command): Command {
    if (command[0] === 'SCAN') return this.addToPattern(command)
    if (this.isAddedByClient) return command
    const [start, end] = keyRangeOf(command)
    return command.map((word, i) => (i >= start && i < end ? this.addToKey(word) : word))
  }

  /** Returns a key with the prefix, as the server stores it. */
  addToKey(key: Word): Word {
    return joined(this.text, key)
  }

  /** Returns a reply to SCAN with the prefix removed from its keys. Keys without the prefix are left out. */
  removeFromPage(reply: Reply): Reply {
    const [cursor = null, keys] = Array.isArray(reply) ? reply : []
    return Array.isArray(keys) ? [cursor, this.removeFrom(keys)] : reply
  }

  /** Opens a push connection that tracks the prefixed keys, and reports them without the prefix. */
  async track(
    { onPush, onClosed }: PushListener,
    open: (listener: PushListener) => Promise<PushConnection>,
  ): Promise<PushConnection> {
    const onPrefixedPush = (push: readonly Reply[]): void => {
      const [kind = null, keys] = push
      onPush(textOf(kind) === 'invalidate' && Array.isArray(keys) ? [kind, this.removeFrom(keys)] : push)
    }
    const connection = await open({ onPush: onPrefixedPush, onClosed })
    return {
      send: (command, options, handler) => connection.send(this.addToTracking(command), options, handler),
      close: () => connection.close(),
    }
  }

  private addToPattern(command: Command): Command {
    const escaped = this.text.replace(/[\\*?[\]]/g, '\\$&')
    const at = command.indexOf('MATCH') + 1
    return at === 0 ? [...command, 'MATCH', `${escaped}*`] : command.with(at, joined(escaped, command[at]!))
  }

  private addToTracking(command: Command): Command {
    if (command[0] !== 'CLIENT' || !command.includes('BCAST')) return command
    if (!command.includes('PREFIX')) return [...command, 'PREFIX', this.text]
    return command.map((word, i) => (command[i - 1] === 'PREFIX' ? this.addToKey(word) : word))
  }

  private removeFrom(keys: readonly Reply[]): Reply[] {
    const { length } = this.bytes
    const isOwn = (key: Reply): key is Uint8Array =>
      key instanceof Uint8Array && this.bytes.equals(key.subarray(0, length))
    return keys.filter(isOwn).map((key) => key.subarray(length))
  }
}

function joined(prefix: string, word: Word): Word {
  return typeof word === 'string' ? prefix + word : Buffer.concat([Buffer.from(prefix), word])
}
