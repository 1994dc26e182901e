import { expect, it } from 'vitest'
import { closeAfterTest } from '#kit/servers/redis-server.js'
import { CacheNode } from '../../../embedded/index.js'
import { createCache } from '../../../index.js'
import { parseNodes } from './node-address.js'

it.each<[string, (port: unknown) => unknown]>([
  ['a list of tuples', (port) => [['localhost', port]]],
  ['a single tuple', (port) => ['localhost', port]],
  ['an object', (port) => ({ host: 'localhost', port })],
  ['a Sentinel address', (port) => ({ name: 'main', sentinels: [{ host: 'localhost', port }] })],
])('accepts a numeric string as the port in %s', (_name, nodesWith) => {
  for (const port of ['6379', '06379', ' 6379\r']) {
    expect(parseNodes(nodesWith(port))).toEqual(parseNodes(nodesWith(6379)))
  }
})

it.each(['', ' ', '65536', '-1', '1.5', '1e3', '0x50', '80a', null])('rejects the port %j', (port) => {
  expect(() => parseNodes([['localhost', port]])).toThrow(/the port of localhost must be/)
  expect(() => new CacheNode({ port: port as never })).toThrow(/port must be/)
})

it('listens and connects with numeric strings as ports', async () => {
  const node = new CacheNode({ port: '0' as never })
  await node.start()
  closeAfterTest(() => node.stop())
  const cache = createCache([['127.0.0.1', String(node.port) as never]])
  closeAfterTest(() => cache.close())
  await cache.set('key', 1)
  expect(await cache.get('key')).toBe(1)
})
