/** Runs `get`, `keys`, `explain`, and `del` against an embedded server. */
import { describe, expect, it } from 'vitest'
import * as mtaio from '#kit/clients/command-in-process.js'
import { openCache, openCacheWithFixedIds } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { takeLoopClock } from '#kit/faults/take-clock.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { manyEntries } from '#kit/simulated/standalone.js'

async function onOneNode(options = {}) {
  const nodes = await startNodes(1)
  return { cache: openCache(nodes, { operationTimeout: '1m', ...options }), env: { MTAIO_URL: nodes[0]!.address } }
}

describe('mtaio get', () => {
  it('needs MTAIO_ENCRYPTION_KEY for an encrypted entry, unlike keys and explain', async () => {
    const [key, other] = [1, 2].map((fill) => Buffer.alloc(32, fill).toString('base64'))
    const { cache, env } = await onOneNode({ encryption: key })
    await cache.set('a', 'secret', { tags: ['x'] })
    const right = await mtaio.run(['get', 'a'], { ...env, MTAIO_ENCRYPTION_KEY: `${other},${key}` })
    const wrong = await mtaio.run(['get', 'a'], { ...env, MTAIO_ENCRYPTION_KEY: other })
    const none = await mtaio.run(['get', 'a'], env)
    const listed = await mtaio.run(['keys', '--tag', 'x'], env)
    const explained = await mtaio.json(['explain', 'a'], env)
    expect(right.output).toBe('secret\n')
    for (const failed of [wrong, none]) {
      expect(failed).toEqual({ code: 1, output: '', errors: expect.stringContaining('MTAIO_ENCRYPTION_KEY') })
    }
    expect([listed.output, explained]).toMatchObject(['a\n', { state: 'live', isEncrypted: true, tags: ['x'] }])
  })

  it("prints an invalidated entry's value only with --all", async () => {
    const { cache, env } = await onOneNode()
    await cache.set('--help', 'old', { tags: ['x'] })
    await cache.deleteByTag('x')
    const errors = expect.stringContaining("'--help' is invalidated in mtaio. Its tag 'x' was deleted.")
    expect(await mtaio.run(['get', '--', '--help'], env)).toEqual({ code: 2, output: '', errors })
    expect(await mtaio.run(['get', '--all', '--', '--help'], env)).toEqual({ code: 0, output: 'old\n', errors })
  })
})

describe('mtaio keys', () => {
  it('suggests a --url that works if a server is missing from the list', async () => {
    const nodes = await startNodes(2)
    const cache = openCache(nodes, { operationTimeout: '1m' })
    await cache.set('a', 1)
    const listOnOne = () => mtaio.run(['keys', '--url', nodes[0]!.address])
    // The application publishes its server list in the background.
    await expect.poll(listOnOne, { timeout: 15_000 }).toMatchObject({ code: 3 })
    const [, url = ''] = /replace the address with --url (\S+)/.exec((await listOnOne()).errors) ?? []
    expect(await mtaio.run(['keys', '--url', url])).toEqual({ code: 0, output: 'a\n', errors: '' })
  })

  it("doesn't mistake the application's custom server IDs for addresses", async () => {
    const nodes = await startNodes(2)
    await openCacheWithFixedIds(nodes, { operationTimeout: '1m' }).set('a', 1)
    const listOnOne = () => mtaio.run(['keys', '--url', nodes[0]!.address])
    await expect.poll(listOnOne, { timeout: 15_000 }).toMatchObject({ code: 3 })
    expect((await listOnOne()).errors).toContain('list the addresses of server0, server1 in --url')
    const { findings } = await mtaio.json(['doctor', '--url', nodes.map(({ address }) => address).join(',')])
    expect(findings).not.toContainEqual(expect.objectContaining({ check: 'topology', level: 'warning' }))
  })

  it('filters by pattern, prefix, or tag, and can include nested namespaces and deleted entries', async () => {
    const { cache, env } = await onOneNode()
    await cache.setMany({ 'a:1': 1, 'a:2': 2, 'b?[x]*': 3 })
    await cache
      .namespace('n')
      .namespace('m')
      .set('a:3', 'abc', { tags: ['x'], ttl: Number.POSITIVE_INFINITY })
    await cache.delete('a:2')
    const pattern = await mtaio.run(['keys', '*:?'], env)
    const prefix = await mtaio.run(['keys', '--prefix', 'b?[x]*'], env)
    const tag = await mtaio.run(['keys', '-rl', '--tag', 'x'], env)
    const all = await mtaio.json(['keys', 'a:', '--all'], env)
    expect(pattern).toMatchObject({ output: 'a:1\n', errors: expect.stringMatching(/--recursive .*: mtaio\/n\/m\n/) })
    expect(prefix.output).toBe('b?[x]*\n')
    expect(tag.output).toMatch(/^live +forever +3 bytes {2}mtaio\/n\/m {2}a:3 {2}\[x\]\n$/)
    expect(all.map(({ key, state }: any) => `${key} ${state}`).sort()).toEqual(['a:1 live', 'a:2 deleted'])
  })
})

describe('mtaio explain', () => {
  it("shows an entry's state and tags, and exits with 2 once it's invalidated", async () => {
    const { cache, env } = await onOneNode()
    await cache.set('a', 1, { tags: ['x'] })
    expect(await mtaio.run(['explain', 'a'], env)).toMatchObject({
      code: 0,
      output: expect.stringMatching(/^state +live$.*^tags +x$/ms),
    })
    await cache.deleteByTag('x')
    expect(await mtaio.run(['explain', 'a'], env)).toMatchObject({
      code: 2,
      output: expect.stringContaining("Its tag 'x' was deleted."),
    })
  })
})

describe('mtaio del', () => {
  it('deletes only the given keys', async () => {
    const { cache, env } = await onOneNode()
    await cache.setMany({ a: 1, b: 2 })
    expect(await mtaio.run(['del', 'a'], env)).toEqual({ code: 0, output: 'deleted 1 entry in mtaio\n', errors: '' })
    expect([await cache.get('a'), await cache.get('b')]).toEqual([undefined, 2])
  })

  it('counts a stale value as deleted, but not an invalidated one', async () => {
    const { cache, env } = await onOneNode()
    await cache.getOrSet('stale', () => 1, { tags: ['x'], staleWhileRevalidate: '1h' })
    await cache.set('invalidated', 1, { tags: ['y'] })
    await Promise.all([cache.expireByTag('x'), cache.deleteByTag('y')])
    const result = await mtaio.json(['del', 'stale', 'invalidated'], env)
    expect(result).toMatchObject({ deleted: 1, missing: ['invalidated'] })
  })

  it('covers nested namespaces with --recursive, and keeps an in-flight load from being stored', async () => {
    const { cache, env } = await onOneNode()
    const nested = cache.namespace('n')
    await nested.set('a', 1, { tags: ['x'] })
    const missed = await mtaio.run(['del', '--tag', 'x', '-y'], env)
    expect(missed).toMatchObject({ code: 2, errors: expect.stringContaining('mtaio/n') })
    const load = () => mtaio.json(['del', '--tag', 'other', '--tag', 'x', '-ry'], env)
    expect(await cache.getOrSet('b', load, { tags: ['x'] })).toMatchObject({ deleted: 1, isExact: true })
    expect([await nested.has('a'), await cache.has('b')]).toEqual([false, false])
  })
})

describe('the CLI commands', () => {
  it('suggest existing namespaces when the selected one has no matching entries', async () => {
    const { cache, env } = await onOneNode({ namespace: 'shop:prod' })
    await cache.namespace('users').set('7', 1)
    const runs = [
      ['keys'],
      ['get', '8', '-n', 'users'],
      ['explain', '7'],
      ['del', 'shop:prod/users:7'],
      ['del', '--all', '-y'],
    ]
    // The order matters, because `del` leaves a tombstone that `keys` would mention instead.
    const results = []
    for (const words of runs) results.push(await mtaio.run(words, env))
    expect(results).toMatchObject(
      [
        "'mtaio' has no entries; choose with --namespace: shop:prod/users",
        "'users' has no entries; choose with --namespace: shop:prod/users",
        'the key exists in shop:prod/users',
        ': 7 --namespace shop:prod/users',
        'choose with --namespace: shop:prod/users',
      ].map((hint) => ({ code: 2, errors: expect.stringContaining(hint) })),
    )
  })

  it("don't report another cache's internal keys as cleared entries", async () => {
    const { cache, env } = await onOneNode({ namespace: 'shop:prod' })
    await cache.set('a', 1)
    expect(await mtaio.run(['del', '--all', '-y', '-n', 'shop'], env)).toMatchObject({
      code: 2,
      errors: expect.stringContaining('choose with --namespace: shop:prod'),
    })
  })

  it.each([
    ["2 for the start of a cache's name", {}, 2],
    ['0 if that name also has a tenant of its own', { a: 1 }, 0],
  ])('del --all exits with %s, even if counting takes long', async (_, own, code) => {
    const [node] = await startNodes(1)
    const open = (namespace: string) => openCache([node!], { namespace, operationTimeout: '1m' })
    await Promise.all([open('shop:prod').setMany(manyEntries(3000)), open('shop').namespace('tenant').setMany(own)])
    const [proxy, skip] = [await FaultProxy.open(node!.port), takeLoopClock()]
    proxy.refuse = ([name]) => void (name === 'SCAN' && skip(3000))
    const words = ['del', '--all', '-y', '-n', 'shop', '--timeout', '1m', '--url', `127.0.0.1:${proxy.port}`]
    expect(await mtaio.run(words)).toMatchObject({ code })
  })

  it.each([
    ['stops counting in time with --recursive', ['--recursive'], 'deleted all entries'],
    ['reports that nothing matched without --recursive', [], 'deleted 0 entries'],
  ])('beside a longer name, del --tag for a cache with only tenants %s', async (_, flags, text) => {
    const [node] = await startNodes(1)
    const open = (namespace: string) => openCache([node!], { namespace, operationTimeout: '1m' })
    await Promise.all([open('shop:sessions').set('a', 1), open('shop').namespace('tenant').setMany(manyEntries(3000))])
    const [proxy, skip] = [await FaultProxy.open(node!.port), takeLoopClock()]
    proxy.refuse = ([name]) => void (name === 'SCAN' && skip(3000))
    const words = ['del', '--tag', 'x', '-y', '-n', 'shop', '--timeout', '1m', '--url', `127.0.0.1:${proxy.port}`]
    expect((await mtaio.run([...words, ...flags])).output).toContain(text)
  })

  it('still suggest the right namespace after a del that found nothing', async () => {
    const { cache, env } = await onOneNode({ namespace: 'shop' })
    await cache.set('user:7', 'Ada')
    await mtaio.run(['del', 'user:7'], env)
    expect((await mtaio.run(['get', 'user:8'], env)).errors).toContain('choose with --namespace: shop')
    expect((await mtaio.run(['del', 'user:7'], env)).errors).toContain('the key exists in shop')
  })

  it("don't point to another namespace when asked about a deleted entry", async () => {
    const { cache, env } = await onOneNode()
    await cache.namespace('blog').set('a', 'unrelated')
    await cache.namespace('shop').set('a', 'obsolete')
    await cache.namespace('shop').delete('a')
    for (const words of [['keys'], ['get', 'a'], ['explain', 'a']]) {
      const result = await mtaio.run([...words, '-n', 'mtaio/shop'], env)
      expect(result).toMatchObject({ code: 2, errors: expect.not.stringContaining('blog') })
    }
  })
})
