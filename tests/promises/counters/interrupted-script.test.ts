import { expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { INCREMENT } from '../../../packages/distributed/src/redis/format/scripts.js'

/** Increments, and then fails like a script whose slot is migrating. Redis doesn't undo a failed script's writes. */
const INTERRUPTED_INCREMENT = `local function increment() ${INCREMENT.text}
end
increment()
return redis.error_reply('ERR Script attempted to access a non local key in a cluster node')`

it.runIf(requireRedis())(
  'increments are applied once and report UNKNOWN_OUTCOME if the script fails after writing',
  async () => {
    const server = await startRedisServer()
    const line = await FaultProxy.open(server.port)
    // The proxy rewrites only the commands that `refuse` has let pass.
    line.refuse = () => undefined
    const [cache, other] = [line, server].map((each) => openCache([each], { operationTimeout: 20 }))
    await cache.increment('visits')

    line.rewrite = (command) =>
      String(command[1]) === INCREMENT.sha1 ? ['EVAL', INTERRUPTED_INCREMENT, ...command.slice(2)] : command
    // The first call is sent alone. The other two share a script call, and the last one has time left to retry.
    const timeouts = ['20s', '20s', '1m'] as const
    const results = await Promise.allSettled(timeouts.map((timeout) => cache.with({ timeout }).increment('visits')))
    expect(await other.get('visits')).toBe(4)
    expect(results).toMatchObject(timeouts.map(() => ({ reason: { code: 'UNKNOWN_OUTCOME' } })))
  },
)
