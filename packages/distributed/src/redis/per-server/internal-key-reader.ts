/**
 * Reads the cache's small internal keys, such as its record format and server list. Reads in the same tick are batched
 * as far as hash slots allow, because some services bill per command.
 */
import { unexpectedReplyError } from '../transport/errors.js'
import type { Command } from '../transport/protocol/reply.js'
import type { CommandResult, SendOptions } from '../transport/transport.js'
import type { KeyLayout } from './key-layout.js'

/** The part of a `RemoteServer` that is used here. */
interface ReadableServer {
  readonly id: string
  readonly slotStrategy: KeyLayout
  readonly probeDeadline: number
  request(command: Command, options: SendOptions): Promise<CommandResult>
}

export class InternalKeyReader {
  #batch: { readonly keys: Set<string>; readonly answers: Promise<Map<string, Promise<CommandResult>>> } | undefined

  constructor(private readonly server: ReadableServer) {}

  /**
   * Reads a key like GET, without keeping the process alive. Never rejects. Call it only after the server's first
   * response, because batching depends on knowing whether the server uses hash slots.
   */
  async get(key: string): Promise<CommandResult> {
    this.#batch ??= { keys: new Set(), answers: Promise.resolve().then(() => this.#send()) }
    this.#batch.keys.add(key)
    return (await this.#batch.answers).get(key)!
  }

  #send(): Map<string, Promise<CommandResult>> {
    const { server } = this
    const keys = [...this.#batch!.keys]
    this.#batch = undefined
    const options = { deadline: server.probeDeadline, background: true }
    const results = new Map<string, Promise<CommandResult>>()
    for (const group of server.slotStrategy.groupsOf(keys)) {
      const result = server.request([group.length === 1 ? 'GET' : 'MGET', ...group], options)
      for (const [i, key] of group.entries()) {
        results.set(key, group.length === 1 ? result : result.then((all) => this.#itemOf(all, i)))
      }
    }
    return results
  }

  #itemOf(result: CommandResult, index: number): CommandResult {
    if (result.error !== undefined) return result
    const reply = Array.isArray(result.reply) ? result.reply[index] : undefined
    return reply === undefined ? { error: unexpectedReplyError(this.server.id), mayHaveRun: true } : { reply }
  }
}
