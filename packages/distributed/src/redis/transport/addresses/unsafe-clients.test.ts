import { CacheConfigError } from '@mtaio/exceptions'
import { Redis, SentinelConnector } from 'ioredis'
import { createClient, createClientPool, createCluster, createSentinel } from 'redis'
import { describe, expect, it } from 'vitest'
import { parseNode } from './node-address.js'

/** None of these clients connects. */
const socket = { host: '127.0.0.1', port: 1 }
const ioredis = (options: object) => new Redis({ name: 'm', sentinels: [socket], lazyConnect: true, ...options })

function refusalOf(client: unknown): string | undefined {
  try {
    parseNode({ id: 'mine', client })
    return undefined
  } catch (error) {
    expect(error).toBeInstanceOf(CacheConfigError)
    return (error as Error).message
  }
}

describe.each<[string, (options: { keyPrefix?: string }) => unknown]>([
  ['pool', (options) => createClientPool({ socket, ...options })],
  ['Cluster client', (options) => createCluster({ rootNodes: [{ socket }], ...options })],
])('a node-redis %s', (_, create) => {
  it("is refused with a keyPrefix, which wouldn't separate applications", () => {
    expect(refusalOf(create({ keyPrefix: 'staging:' }))).toMatch(/without `keyPrefix`.*`namespace`/)
  })

  it('is accepted without a keyPrefix', () => {
    expect([refusalOf(create({})), refusalOf(create({ keyPrefix: '' }))]).toEqual([undefined, undefined])
  })
})

it('accepts a plain node-redis client with a keyPrefix', () => {
  expect(refusalOf(createClient({ socket, keyPrefix: 'staging:' }))).toBeUndefined()
})

describe('a Sentinel client', () => {
  it('is refused for node-redis, with the ID that keeps its keys in place', () => {
    expect(refusalOf(createSentinel({ name: 'm', sentinelRootNodes: [socket] }))).toMatch(/sentinel:\/\/.*id: 'mine'/)
  })

  it('is refused with a Connector, and gets an address only if that keeps its entries', () => {
    const Connector = SentinelConnector as never
    expect(refusalOf(ioredis({ Connector, password: 'secret' }))).toContain("'redis+sentinel://127.0.0.1:1/m'")
    expect(refusalOf(ioredis({ Connector, keyPrefix: 'app:' }))).toMatch(/except `Connector`$/)
  })

  it('is refused if it connects to replicas', () => {
    expect(refusalOf(ioredis({ role: 'slave' }))).toContain("role: 'slave'")
  })
})
