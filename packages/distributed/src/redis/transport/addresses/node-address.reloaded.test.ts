import { CacheConfigError } from '@mtaio/exceptions'
import { Redis } from 'ioredis'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { parseNode, parseNodes } from './node-address.js'

const idsOf = (nodes: unknown) => parseNodes(nodes).map(({ id }) => id)

describe('a node URL', () => {
  it.each<[string, object]>([
    ['redis://cache/2', { id: 'cache:6379', db: 2 }],
    ['redis://cache:7000/?db=3', { id: 'cache:7000', db: 3 }],
    ['redis://cache/0', { db: undefined }],
    ['redis://default:pw@cache.internal:6379?family=0', { family: 0, username: 'default', password: 'pw' }],
    ['redis://[::1]/1?family=6', { id: '[::1]:6379', host: '::1', family: 6, db: 1 }],
    ['valkey://cache', { id: 'cache:6379', tls: undefined }],
    ['valkeys://cache:6380', { id: 'cache:6380', tls: {} }],
    [' REDISS://cache\n', { id: 'cache:6379', tls: {} }],
    ['redis://:a,b@cache', { password: 'a,b' }],
    ['redis://app:p@ss@cache', { id: 'cache:6379', password: 'p@ss' }],
  ])('%j is parsed into its connection settings', (url, address) => {
    expect(parseNodes(url)).toMatchObject([address])
  })

  it("is parsed and validated without URL.canParse, which Jest 29's jsdom lacks", () => {
    vi.stubGlobal('URL', Object.defineProperty(class extends URL {}, 'canParse', { value: undefined }))
    onTestFinished(() => void vi.unstubAllGlobals())
    expect(idsOf('redis://cache:7000')).toEqual(['cache:7000'])
    expect(() => parseNodes('redis://cache:port')).toThrow('could not be parsed')
  })

  it.each([
    ['redis://:hunter2@h/x', /not a number/],
    ['redis://:hunter2@h/1/2', /not a number/],
    ['redis://:hunter2@h?family=5', /0, 4 or 6/],
    ['redis://h?password=hunter2', /options are db, family/],
    ['redis+sentinel://:hunter2@h', /name the master/],
    ['redis+sentinel://h/m?sentinelPassword=a&hunter2', /unknown option/],
    ['redis+sentinel://h/m?sentinelPassword=hunter2@x', /%40/],
    ['h:6380,password=hunter2,ssl=True', /rediss:/],
    ['u:hunter2,x@h:1', /not a valid node/],
    ['https://:hunter2@h', /write redis:/],
    ['https://eu1-example.upstash.io', /Upstash .* rediss:\/\/default:password@/],
  ])('%j is rejected with a message that suggests a fix and omits the password', (url, way) => {
    expect(() => parseNodes(url)).toThrow(CacheConfigError)
    expect(() => parseNodes(url)).toThrow(way)
    expect(() => parseNodes(url)).not.toThrow(/hunter2/)
  })

  it.each([
    [{ host: 'app:hunter2@h', port: 1 }],
    [{ host: 'redis://app:hunter2@h', port: 1, unknown: true }],
    [{ sentinels: [{ host: ':hunter2@h', port: 1 }], name: 'm' }],
    [['h', 6379, 'hunter2']],
    ['redis-cli -h h -a hunter2'],
  ])('%j is rejected without revealing the misplaced password', (node) => {
    expect(() => parseNodes(node)).toThrow(/is not a valid (host|node)/)
    expect(() => parseNodes(node)).not.toThrow(/hunter2/)
  })
})

describe('parsing the nodes option', () => {
  it.each<[unknown, string[]]>([
    ['a:1', ['a:1']],
    ['a:1,b:2', ['a:1', 'b:2']],
    [' a:1 , [::1]:2, ', ['a:1', '[::1]:2']],
    ['redis://:x,y@a, rediss://b:2/1', ['a:6379', 'b:2']],
    ['a:1,redis://b', ['a:1', 'b:6379']],
    [
      ['a:1,b:2', ['c', 3]],
      ['a:1', 'b:2', 'c:3'],
    ],
    [['a', 1], ['a:1']],
    [{ host: 'a', port: 1 }, ['a:1']],
    ['redis+sentinel://a,b/one,redis+sentinel://a,b/two', ['sentinel:one', 'sentinel:two']],
  ])('accepts %j', (nodes, ids) => {
    expect(idsOf(nodes)).toEqual(ids)
  })

  it("applies a URL's password, TLS, and database to every host that it lists", () => {
    const settings = { password: 'pw', tls: {}, db: 1 }
    expect(parseNodes('rediss://:pw@a:1,b:2/1')).toMatchObject([
      { id: 'a:1', ...settings },
      { id: 'b:2', ...settings },
    ])
  })

  it.each([undefined, '', ' , ', [[]], [['']], 'redis://a/1,redis://a/2'])('rejects %j', (nodes) => {
    expect(() => parseNodes(nodes)).toThrow(CacheConfigError)
  })

  it('rejects a URL with several hosts where a single node is expected', () => {
    expect(() => parseNode('redis://a,b')).toThrow(/several hosts/)
  })
})

describe('a Sentinel address', () => {
  it('can have separate credentials for the Sentinels and the master', () => {
    const url = 'rediss+sentinel://app:pw@a,b:5000/my%20master/2?sentinelUsername=watch&sentinelPassword=s+%26'
    const access = { username: 'watch', password: 's+&', tls: {}, db: undefined }
    expect(parseNode(url)).toMatchObject({
      username: 'app',
      password: 'pw',
      db: 2,
      tls: {},
      sentinel: {
        name: 'my master',
        sentinels: [
          { id: 'a:26379', ...access },
          { id: 'b:5000', ...access },
        ],
      },
    })
  })

  it("reuses the master's password for the Sentinels, unless it belongs to an ACL user", () => {
    const passwordOf = (url: string, shared = {}) => parseNode(url, shared).sentinel!.sentinels[0]!.password
    expect(passwordOf('redis+sentinel://:pw@a/m')).toBe('pw')
    expect(passwordOf('redis+sentinel://a/m', { password: 'pw' })).toBe('pw')
    expect(passwordOf('redis+sentinel://app:pw@a/m')).toBeUndefined()
  })

  it("has the same ID whether it's a URL, an options object, or an ioredis client", () => {
    const options = { name: 'm', sentinels: [{ host: 'a', port: 1 }] }
    const ids = ['redis-sentinel://b/m', options, new Redis({ ...options, lazyConnect: true })].map(idsOf)
    expect(ids).toEqual([['sentinel:m'], ['sentinel:m'], ['sentinel:m']])
  })

  it.each([
    { sentinels: [], name: 'm' },
    { sentinels: ['a:1'], name: 'm' },
    { sentinels: [{ host: 'a', port: 1 }] },
    { sentinels: [{ host: 'a', port: 1 }], name: 'm', sentinelPassword: 7 },
    { sentinels: [{ host: 'a', port: 1 }], name: 'm', db: -1 },
  ])("is rejected if it's invalid: %j", (input) => {
    expect(() => parseNode(input)).toThrow(CacheConfigError)
  })
})
