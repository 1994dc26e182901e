import type { Command } from '../../../packages/distributed/src/redis/transport/reply.js'
import { RespWriter } from '../../../packages/distributed/src/redis/transport/resp-writer.js'

/** One command as bytes. */
export function encodeCommand(command: Command): Buffer {
  const writer = new RespWriter()
  writer.command(command)
  return Buffer.concat(writer.takeCommands())
}
