import type { Command } from '../../../packages/distributed/src/redis/transport/protocol/reply.js'
import { RespWriter } from '../../../packages/distributed/src/redis/transport/protocol/resp-writer.js'

/** Shared between calls, because each writer allocates 64 kB and a proxy encodes every command that it forwards. */
const writer = new RespWriter()

/** One command as bytes. */
export function encodeCommand(command: Command): Buffer {
  writer.command(command)
  return Buffer.concat(writer.takeCommands())
}
