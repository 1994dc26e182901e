/** It's easy to pass a URL or an object with a password as the wrong argument, and errors end up in logs. */
import { inspect } from 'node:util'
import { TTLCache } from '@mtaio/core'
import { CacheNode, createCache, DistributedCache } from '@mtaio/distributed'
import { SqliteCache } from '@mtaio/distributed/sqlite'
import { expect, it } from 'vitest'

const URLS = [
  'redis://app:s3cret@localhost:port',
  'redis://:s3cret@localhost:port',
  'redis://app:a s3cret/with#@marks@localhost:port',
  'http://app:s3cret@localhost',
  'redis://localhost:port?password=s3cret',
  'redis+sentinel://localhost:port/mymaster?sentinelPassword=s3cret',
]
const MISPLACED = [
  ...URLS,
  ...URLS.map((url) => [url]),
  ...URLS.map((url) => ({ url })),
  { host: 'localhost', port: 'port', password: 's3cret' },
  [{ host: 'localhost', port: 'port', password: 's3cret' }],
]
const OPTIONS = ['nodes', 'namespace', 'defaultTtl', 'replicationFactor', 'tls', 'nearCache', 'codec', 'encryption']

const places: Record<string, (given: any) => unknown> = {
  TTLCache: (given) => new TTLCache(given),
  CacheNode: (given) => new CacheNode(given),
  'maxMemory of CacheNode': (given) => new CacheNode({ maxMemory: given }),
  SqliteCache: (given) => new SqliteCache(given),
  'path of SqliteCache': (given) => new SqliteCache({ path: given }),
  createCache: (given) => createCache(given),
  'options of createCache': (given) => createCache('memory:', given),
  DistributedCache: (given) => new DistributedCache(given),
  ...Object.fromEntries(
    OPTIONS.map((name) => [
      `${name} of DistributedCache`,
      (given: unknown) => new DistributedCache({ nodes: ['localhost:1'], [name]: given }),
    ]),
  ),
}

it.each(Object.entries(places))("errors don't reveal a password that is mistakenly passed to %s", (_place, open) => {
  const errors = MISPLACED.flatMap((given) => {
    try {
      open(given)
      return []
    } catch (error) {
      return [inspect(error)]
    }
  })
  expect(errors.length).toBeGreaterThan(0)
  expect(errors.filter((error) => error.includes('s3cret'))).toEqual([])
})
