/** A burst of `cachePut` calls fits in a small heap. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { bundleScript } from '#kit/clients/run-script.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

it.runIf(requireRedis())(
  '10,000 concurrent `cachePut` calls succeed in a heap of 256 MB, and store all their results',
  async () => {
    const server = await startRedisServer()
    const script = await bundleScript(`
      import { cachePut, memoize } from '@mtaio/decorators'
      import { createCache } from '@mtaio/distributed'
      const cache = createCache('redis://127.0.0.1:${server.port}', { operationTimeout: '1m' })
      const find = memoize(cache, async (id) => 'loaded', { namespace: 'find', ttl: '1h' })
      const save = cachePut(cache, { namespace: 'find', key: (id) => id })(async (id) => 'saved')
      const ids = Array.from({ length: 10_000 }, (_, id) => id)
      await Promise.all([0, 9999, 10_000].map((id) => find(id)))
      await Promise.all(ids.map((id) => save(id)))
      let saved = 0
      for (let from = 0; from < ids.length; from += 500) {
        const results = await Promise.all(ids.slice(from, from + 500).map((id) => find(id)))
        saved += results.filter((result) => result === 'saved').length
      }
      console.log(JSON.stringify([saved, await find(10_000)]))
      await cache.close()`)
    const { stdout } = await promisify(execFile)(process.execPath, ['--max-old-space-size=256', script])
    expect(JSON.parse(stdout)).toEqual([10_000, 'loaded'])
  },
)
