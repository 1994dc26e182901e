/** A burst of invalidations fits in a small heap. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { bundleScript } from '#kit/clients/run-script.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

it.runIf(requireRedis())(
  '20,000 concurrent `invalidate` calls succeed in a heap of 256 MB, and remove only their results',
  { timeout: 180_000 },
  async () => {
    const server = await startRedisServer()
    const script = await bundleScript(`
      import { memoize } from '@mtaio/decorators'
      import { createCache } from '@mtaio/distributed'
      const cache = createCache('redis://127.0.0.1:${server.port}', { operationTimeout: '1m' })
      let version = 'old'
      const find = memoize(cache, async (id) => version, { namespace: 'find', ttl: '1h' })
      const sample = [0, 9999, 19_999, 20_000]
      await Promise.all(sample.map((id) => find(id)))
      version = 'new'
      await Promise.all(Array.from({ length: 20_000 }, (_, id) => find.invalidate(id)))
      console.log(JSON.stringify(await Promise.all(sample.map((id) => find(id)))))
      await cache.close()`)
    const { stdout } = await promisify(execFile)(process.execPath, ['--max-old-space-size=256', script])
    expect(JSON.parse(stdout)).toEqual(['new', 'new', 'new', 'old'])
  },
)
