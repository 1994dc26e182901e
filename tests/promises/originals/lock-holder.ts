/** A process that holds the lock `k` in the cache at a URL until it loses the lock. It prints `held`, and then the reason's code. */
import { once } from 'node:events'
import { type LockContext, withLock } from '@mtaio/core'
import { createCache } from '@mtaio/distributed'

async function work({ signal }: LockContext): Promise<string> {
  const keepAlive = setInterval(() => undefined, 1000)
  console.log('held')
  await once(signal, 'abort')
  clearInterval(keepAlive)
  return signal.reason.code
}

const cache = createCache(process.argv[2], { operationTimeout: 20 })
console.log(await withLock(cache, 'k', work, { ttl: '1s' }))
await cache.close()
