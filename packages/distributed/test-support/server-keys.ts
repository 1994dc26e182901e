/** Looks at a real server from outside the cache. */
import { textOf } from '../src/redis/transport/reply.js'
import { command } from './redis-topologies.js'

interface Server {
  readonly port: number
}

export async function keysOn(server: Server, pattern = '*'): Promise<string[]> {
  return ((await command(server, 'KEYS', pattern)) as Uint8Array[]).map(textOf).sort()
}

/** A number of `INFO`, such as `used_memory`. */
export async function infoOf(server: Server, field: string): Promise<number> {
  const info = textOf(await command(server, 'INFO', 'all'))
  return Number(new RegExp(`^${field}:(?:calls=)?(\\d+)`, 'm').exec(info)?.[1] ?? 0)
}
