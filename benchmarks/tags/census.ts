/** Counts a cache's keys on a server, and measures their memory use. */
import { infoOf, type Server } from '../measure/server-info.js'
import { command } from '../test-support.js'

export interface Census {
  /** `used_memory` */
  readonly serverBytes: number
  readonly entries: number
  /** The number of keys that aren't entries: tag and namespace markers, and format metadata. */
  readonly bookkeepingKeys: number
  /** The size of those keys according to `MEMORY USAGE`, which excludes the server's hash tables. */
  readonly bookkeepingBytes: number
  readonly keysWithoutTtl: number
  /** The longest TTL among the measured tags' markers, or 0 if none has a TTL. */
  readonly longestTagTtlSeconds: number
}

/** Measures one `SCAN` page on the server. A million separate commands would take longer than the benchmark. */
const MEASURE_PAGE = `
local page = redis.call('SCAN', ARGV[1], 'MATCH', 'mtaio[^:]*', 'COUNT', 2000)
local bytes, longest = 0, 0
for _, key in ipairs(page[2]) do
  bytes = bytes + (redis.call('MEMORY', 'USAGE', key) or 0)
  if string.find(key, '//tag:user:', 1, true) then longest = math.max(longest, redis.call('TTL', key)) end
end
return { tonumber(page[1]), #page[2], bytes, longest }`

export async function takeCensus(server: Server): Promise<Census> {
  const { keys, keysWithoutTtl, serverBytes } = await totalsOn(server)
  const found = { bookkeepingKeys: 0, bookkeepingBytes: 0, longestTagTtlSeconds: 0 }
  let cursor = 0
  do {
    const [next, count, bytes, longest] = (await command(server, 'EVAL', MEASURE_PAGE, 0, cursor)) as number[]
    cursor = next
    found.bookkeepingKeys += count
    found.bookkeepingBytes += bytes
    found.longestTagTtlSeconds = Math.max(found.longestTagTtlSeconds, longest)
  } while (cursor !== 0)
  return { serverBytes, entries: keys - found.bookkeepingKeys, keysWithoutTtl, ...found }
}

export async function totalsOn(server: Server): Promise<{ keys: number; keysWithoutTtl: number; serverBytes: number }> {
  const info = await infoOf(server)
  const [, keys = 0, expiring = 0] = /keys=(\d+),expires=(\d+)/.exec(info.db0 ?? '')?.map(Number) ?? []
  return { keys, keysWithoutTtl: keys - expiring, serverBytes: Number(info.used_memory) }
}
