/**
 * Estimates the sizes of records on one server without reading them.
 *
 * STRLEN isn't among the ACL permissions that users are told to grant, and embedded servers don't support it, so this
 * tests a few offsets with GETRANGE instead. One script tests a whole batch of keys, which costs the client far less
 * than one command per key.
 */
import { FIND_LONGER } from '../../format/size-script.js'
import { isTransient } from '../../transport/errors.js'
import type { Command } from '../../transport/protocol/reply.js'
import type { CommandResult, RemoteServer } from '../remote-server.js'

/**
 * Record sizes are rounded up to one of these limits, in bytes. Each further limit costs a round trip, and is tested
 * only for records that exceed the previous one.
 */
const LIMITS = [4, 16, 64, 256, 1024].map((kibibytes) => kibibytes * 1024)

export class RecordSizes {
  /** False once the server has rejected the `FIND_LONGER` script. Reset on each new connection. */
  canUseScript = true

  constructor(private readonly server: RemoteServer) {}

  /**
   * Returns an upper bound on each record's size in bytes, or `Infinity` if it exceeds 1 MiB or can't be determined.
   * Never rejects.
   */
  async of(keys: readonly string[], deadline: number): Promise<number[]> {
    const sizes = keys.map(() => Number.POSITIVE_INFINITY)
    let open = keys.map((_, index) => index)
    for (const limit of LIMITS) {
      if (open.length === 0) break
      const asked = open.map((index) => keys[index]!)
      const areLonger = await this.#areLonger(asked, String(limit), deadline)
      if (areLonger === undefined) break
      for (let i = 0; i < open.length; i++) if (!areLonger[i]) sizes[open[i]!] = limit
      open = open.filter((_, i) => areLonger[i])
    }
    return sizes
  }

  /** Returns `undefined` if the server fails. */
  async #areLonger(keys: readonly string[], limit: string, deadline: number): Promise<boolean[] | undefined> {
    if (this.canUseScript && this.server.slotStrategy.groupsOf(keys).length === 1) {
      const command = ['EVAL', FIND_LONGER.text, String(keys.length), ...keys, limit]
      const [result] = (await this.#send([command], deadline)) ?? []
      if (result === undefined) return undefined
      if (Array.isArray(result.reply)) {
        const longer = new Set(result.reply.map(Number))
        return keys.map((_, i) => longer.has(i))
      }
      this.canUseScript = isTransient(result.error)
    }
    const commands = keys.map((key) => ['GETRANGE', key, limit, limit])
    const results = await this.#send(commands, deadline)
    // WRONGTYPE isn't a failure: reads treat a non-string key as missing, so it counts as small.
    if (results?.some(({ error }) => error !== undefined && error.code !== 'WRONGTYPE')) return undefined
    return results?.map(({ reply }) => reply instanceof Uint8Array && reply.length > 0)
  }

  /**
   * Sends the commands and resolves to their results, or to `undefined` as soon as the server is marked down for not
   * responding.
   */
  async #send(commands: readonly Command[], deadline: number): Promise<CommandResult[] | undefined> {
    const { server } = this
    const results = await server.untilDown((onSlow) =>
      Promise.all(commands.map((command) => server.request(command, { deadline }, onSlow))),
    )
    return Array.isArray(results) ? results : undefined
  }
}
