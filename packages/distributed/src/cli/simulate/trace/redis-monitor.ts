/** The output of `redis-cli monitor` and `valkey-cli monitor`. */
import { rejectColumns } from './columns.js'
import { type Format, type Layout, type Line, mostLines, type RequestSink, type TraceOptions } from './layout.js'

/** `1772359200.000000 [0 192.0.2.1:40000] "GET" "user:1"`: time, database, client, command. */
const COMMAND = /^\s*\+?\d+\.\d+\s+\[(\d+) (\S+)\]\s+"([^"]*)"/
const ARGUMENT = /"((?:[^"\\]|\\.)*)"/g
const ONE_KEY_READS = new Set([
  ...['GET', 'GETEX', 'GETDEL', 'JSON.GET', 'HGET', 'HMGET', 'HGETALL', 'HVALS', 'LRANGE', 'LINDEX'],
  ...['SMEMBERS', 'SISMEMBER', 'ZRANGE', 'ZREVRANGE', 'ZRANGEBYSCORE', 'ZREVRANGEBYSCORE', 'ZSCORE'],
])
/**
 * Matches mtaio's internal keys, `namespace//…` and `namespace#//…`, but not its entries, `namespace:…`. In Redis
 * Cluster, a hash tag follows the slashes. A root namespace can contain colons but not slashes.
 */
const INTERNAL_KEY = /^(?:[^:/][^:]*|[^/]+#)\/\/(?:\{\w+\})?[a-z]/

export const redisMonitor: Format = {
  name: 'monitor',
  matches: (sample: readonly Line[]): boolean =>
    mostLines(
      sample.filter(({ text }) => !isGreeting(text)),
      (text) => COMMAND.test(text),
    ),
  open(_sample: readonly Line[], options: TraceOptions): Layout {
    rejectColumns('the output of redis-cli monitor', options)
    return {
      description: 'redis-cli monitor output, using the keys of GET, MGET, HGET, and other reads',
      hasSizes: false,
      read: readCommand,
    }
  },
}

function isGreeting(text: string): boolean {
  return /^\+?OK$/.test(text.trim())
}

function readCommand(text: string, _number: number, sink: RequestSink): void {
  const match = COMMAND.exec(text)
  if (match === null) return isGreeting(text) ? undefined : sink.skip('lines without a command')
  const [start, database, client, name = ''] = match
  const command = name.toUpperCase()
  // Skip reads within scripts, because they're usually part of a lock, rate limit, or conditional write rather than a
  // cache lookup.
  if (client === 'lua') return sink.skip('commands within scripts')
  if (command !== 'MGET' && !ONE_KEY_READS.has(command)) return sink.skip('writes and other commands')
  for (const [, key = ''] of text.slice(start.length).matchAll(ARGUMENT)) {
    if (INTERNAL_KEY.test(key)) sink.skip("mtaio's bookkeeping keys")
    else sink.add(`${database} ${key}`)
    if (command !== 'MGET') return
  }
}
