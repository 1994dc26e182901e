import { expect, it, vi } from 'vitest'
import { numbered } from '#kit/clients/cache-files.js'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { MAX_MISSED_WRITES } from '../../../../packages/distributed/src/store/overflow.js'

// A small limit keeps the floods short.
vi.mock('../../../../packages/distributed/src/store/overflow.js', async (original) => ({
  ...(await original<object>()),
  MAX_MISSED_WRITES: 100,
}))

const PATIENTLY = { timeout: 60_000 }

/** Makes a scan find all keys on its first page. Empty pages follow while `isHeld` is set, as on a server with many other keys. */
function prolongScans(line: FaultProxy): { isHeld: boolean } {
  const scan = { isHeld: true }
  line.rewrite = (command) => {
    const [name, cursor, , pattern] = command.map(String)
    if (name !== 'SCAN') return command
    if (cursor === '0') return ['EVAL', "return {'1', redis.call('KEYS', ARGV[1])}", '0', pattern]
    return ['EVAL', 'return {ARGV[1], {}}', '0', scan.isHeld ? '1' : '0']
  }
  return scan
}

it.runIf(requireRedis())(
  "deletes take effect if the retry queue overflows again during the first overflow's cleanup scan",
  async () => {
    const server = await startRedisServer()
    const line = await FaultProxy.open(server.port)
    line.delay = 1
    let refused: readonly string[] = []
    line.refuse = (command) =>
      command.some((part) => refused.some((key) => part.endsWith(key))) ? 'ERR temporarily unavailable' : undefined
    const [writer, other] = [line, server].map((each) => openCache([each], { operationTimeout: 20 }))
    writer.on('error', () => {})
    await writer.namespace('auth', { originals: true }).set('session', 'kept')
    const overflowWith = async (keys: readonly string[]): Promise<void> => {
      await other.setMany(keys.map((key) => [key, 'old'] as const))
      refused = keys
      await expect(writer.with({ timeout: '2s' }).deleteMany(keys)).rejects.toThrow()
      refused = []
    }
    const valuesOf = async (keys: readonly string[]) => [...(await other.getMany(keys)).values()]
    const [first, second] = ['first:', 'second:'].map((prefix) => numbered(prefix, MAX_MISSED_WRITES + 1))

    const scan = prolongScans(line)
    await overflowWith(first)
    await expect.poll(() => valuesOf(first), PATIENTLY).not.toContain('old')
    await overflowWith(second)
    scan.isHeld = false

    await expect.poll(() => writer.getStats().nodes[0].hints, PATIENTLY).toBe(0)
    expect(await valuesOf(second)).not.toContain('old')
    expect(await other.namespace('auth').get('session')).toBe('kept')
  },
)
