import { inspect, TTLCache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { RespClient } from '#kit/clients/resp-client.js'
import { command } from '#kit/servers/redis-topologies.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { explain } from './explain.js'

const KEY = Buffer.alloc(32, 1)

async function open(count = 1, options = {}) {
  const nodes = await startNodes(count)
  const clock = new ManualClock()
  return { nodes, clock, cache: openCache(nodes, { clock, ...options }) }
}

/** Returns a function that restores a node's keys to their current values. */
async function snapshot(node: { port: number }, keys: readonly string[]) {
  const values = (await command(node, 'MGET', ...keys)) as Uint8Array[]
  return async () => {
    const client = await RespClient.open(node.port)
    for (const [i, key] of keys.entries()) await client.send('SET', key, values[i]!)
    await client.close()
  }
}

describe('explain', () => {
  it('reports an entry as live, then stale, then expired as time passes', async () => {
    const { cache, clock, nodes } = await open()
    await cache.getOrSet('a', () => 'value', { ttl: 10, staleIfError: '1m', jitter: 0, tags: ['x', 'y'] })
    expect(await explain(cache, 'a')).toMatchObject({
      ...{ key: 'a', namespace: 'mtaio', state: 'live', by: undefined, ttl: expect.closeTo(10, 1), staleFor: 60 },
      ...{ tags: ['x', 'y'], size: 5, encoding: 'text', format: 2 },
      replicas: [{ node: nodes[0]!.address, state: 'live', isBehind: false }],
    })
    clock.advance(15_000)
    expect(await explain(cache, 'a')).toMatchObject({ state: 'stale', by: undefined, ttl: expect.closeTo(-5, 1) })
    clock.advance(60_000)
    expect(await explain(cache, 'a')).toMatchObject({ state: 'expired', endedAt: expect.any(Date), tags: ['x', 'y'] })
    expect(await explain(cache, 'b')).toMatchObject({ state: 'absent', ttl: undefined, size: undefined, tags: [] })
  })

  type Setup = Awaited<ReturnType<typeof open>>
  const inner = ({ cache }: Setup) => cache.namespace('a').namespace('b')
  const evict = ({ nodes }: Setup, ...keys: string[]) => command(nodes[0]!, 'DEL', ...keys)

  it.each<[string, (setup: Setup) => Promise<unknown>, string, object | undefined]>([
    ['delete', (setup) => inner(setup).delete('user:1'), 'deleted', undefined],
    ['take', (setup) => inner(setup).take('user:1'), 'deleted', undefined],
    ['expire', (setup) => inner(setup).expire('user:1'), 'stale', undefined],
    ['deleteByTag', (setup) => inner(setup).deleteByTag('y'), 'invalidated', { kind: 'tag', tag: 'y' }],
    ['expireByTag', (setup) => inner(setup).expireByTag('y'), 'stale', { kind: 'tag', tag: 'y' }],
    ['the tag of another namespace', ({ cache }) => cache.deleteByTag('y'), 'live', undefined],
    ['deleteByPrefix', (setup) => inner(setup).deleteByPrefix('user'), 'deleted', { kind: 'prefix', prefix: 'user' }],
    ['clear', (setup) => inner(setup).clear(), 'invalidated', { kind: 'clear', namespace: 'mtaio/a/b' }],
    [
      'clear above',
      ({ cache }) => cache.namespace('a').clear(),
      'invalidated',
      { kind: 'clear', namespace: 'mtaio/a' },
    ],
    ['clear of the cache', ({ cache }) => cache.clear(), 'invalidated', { kind: 'clear', namespace: 'mtaio' }],
    [
      'the loss of a tag',
      (setup) => evict(setup, 'mtaio#//tag/a/b:x'),
      'invalidated',
      { kind: 'lost-marker', tag: 'x' },
    ],
    [
      'the loss of a namespace',
      (setup) => evict(setup, 'mtaio#//space/a', 'mtaio#//spare/a'),
      'invalidated',
      { kind: 'lost-marker', namespace: 'mtaio/a' },
    ],
    ['an eviction', (setup) => evict(setup, 'mtaio/a/b:user:1'), 'absent', undefined],
    ['a foreign value', ({ nodes }) => command(nodes[0]!, 'SET', 'mtaio/a/b:user:1', 'text'), 'unreadable', undefined],
  ])("reports an entry's state and its cause after %s", async (_name, change, state, by) => {
    const setup = await open()
    await inner(setup).set('user:1', 1, { tags: ['x', 'y'] })
    await change(setup)
    const explanation = await explain(inner(setup), 'user:1')
    expect([explanation.namespace, explanation.state, explanation.by]).toEqual(['mtaio/a/b', state, by])
    if (state !== 'unreadable') expect(await inner(setup).has('user:1')).toBe(state === 'live')
  })

  it('mentions that the namespace was cleared, even after the record is evicted', async () => {
    const setup = await open()
    await inner(setup).set('k', 1)
    await setup.cache.namespace('a').clear()
    await evict(setup, 'mtaio/a/b:k')
    const reason = expect.stringContaining("The namespace 'mtaio/a' was cleared at")
    expect(await explain(inner(setup), 'k')).toMatchObject({ state: 'absent', reason })
  })

  it("doesn't attribute a delete to a deleteByPrefix that's much older or doesn't match the key", async () => {
    const { cache, clock } = await open()
    await cache.deleteByPrefix('user')
    await cache.delete('other')
    expect((await explain(cache, 'other')).by).toBeUndefined()
    clock.advance(100_000)
    await cache.delete('user:1')
    expect(await explain(cache, 'user:1')).toMatchObject({ state: 'deleted', by: undefined })
  })

  it("reports an entry as unreadable if this client can't decode or decrypt it", async () => {
    class User {}
    const { cache, nodes } = await open()
    await openCache(nodes, { classes: { User } }).set('user', new User())
    const secret = openCache(nodes, { encryption: KEY, compression: true })
    await secret.set('secret', 'x'.repeat(5000), Number.POSITIVE_INFINITY)
    expect(await explain(cache, 'user')).toMatchObject({ state: 'unreadable', reason: expect.stringContaining('User') })
    expect(await explain(cache, 'secret')).toMatchObject({ state: 'unreadable', replicas: [{ state: 'unreadable' }] })
    expect(await explain(secret, 'secret')).toMatchObject({
      ...{ state: 'live', isEncrypted: true, isCompressed: true, ttl: Number.POSITIVE_INFINITY },
    })
  })

  it('reports a key as absent if it belongs to another cache with an overlapping namespace', async () => {
    const { cache, nodes } = await open(1, { namespace: 'shop' })
    await openCache(nodes, { namespace: 'shop:prod' }).set('a', 1)
    expect(await explain(cache, 'prod:a')).toMatchObject({
      state: 'absent',
      reason: expect.stringContaining("another cache, 'shop:prod'"),
    })
  })

  it("sees an unawaited write, and doesn't affect statistics or renew a sliding TTL", async () => {
    const { cache, clock } = await open()
    void cache.set('a', 1, { ttl: '1h', sliding: 100 })
    expect(await explain(cache, 'a')).toMatchObject({ state: 'live', sliding: 100 })
    clock.advance(40_000)
    await explain(cache, 'a')
    expect((await explain(cache, 'a')).ttl).toBeCloseTo(60, 1)
    expect(cache.getStats()).toMatchObject({ hits: 0, misses: 0 })
  })

  it('shows which nodes have a key', async () => {
    const { cache, nodes } = await open(3)
    await cache.set('a', 1)
    const holders = await Promise.all(
      nodes.map(async (node) => [node.address, await command(node, 'EXISTS', 'mtaio:a')]),
    )
    const { replicas } = await explain(cache, 'a')
    expect(replicas.map(({ node, state }) => [node, state === 'live' ? 1 : 0]).sort()).toEqual(holders.sort())
    expect(replicas.filter(({ state }) => state === 'live')).toHaveLength(2)
  })

  it.each([
    ['a write', 'live', true, (cache: any) => cache.set('a', 2, { tags: ['x'] })],
    ['a deletion', 'deleted', true, (cache: any) => cache.delete('a')],
    ['an invalidation', 'invalidated', false, (cache: any) => cache.deleteByTag('x')],
  ])('reports a replica that missed %s without repairing it', async (_name, state, isBehind, change) => {
    const { cache, nodes } = await open(2)
    await cache.set('a', 1, { tags: ['x'] })
    const restore = await snapshot(nodes[0]!, ['mtaio:a', 'mtaio#//tag:x'])
    await change(cache)
    await restore()
    for (let i = 0; i < 3; i++) {
      const explanation = await explain(cache, 'a')
      expect(explanation).toMatchObject({ state, reason: expect.stringContaining(`asks only ${nodes[0]!.address}`) })
      expect(explanation.replicas).toContainEqual({
        node: nodes[0]!.address,
        state: 'live',
        isBehind,
        error: undefined,
      })
    }
  })

  it('succeeds while one node is down, and rejects when all are down', async () => {
    const nodes = await startNodes(2)
    const cache = openCache(nodes, { operationTimeout: 0.3 })
    cache.on('error', () => {})
    const patient = openCache(nodes, { operationTimeout: 20 })
    patient.on('error', () => {})
    await patient.set('a', 1)
    await nodes[0]!.stop()
    const { state, replicas } = await explain(patient, 'a')
    expect([state, replicas.map((each) => each.state).sort()]).toEqual(['live', ['live', 'unreachable']])
    await nodes[1]!.stop()
    await expect(explain(cache, 'a')).rejects.toMatchObject({ name: expect.stringMatching(/Connection|Timeout/) })
  })

  it('rejects an invalid key, a closed cache, or a non-cache, and reports absent for a disabled cache', async () => {
    const { cache, nodes } = await open()
    await expect(explain(cache, '')).rejects.toMatchObject({ name: 'CacheKeyError' })
    await expect(explain({} as never, 'a')).rejects.toThrow('explain needs a shared cache')
    expect((await explain(openCache(nodes, { enabled: false }), 'a')).state).toBe('absent')
    await cache.close()
    await expect(explain(cache, 'a')).rejects.toMatchObject({ name: 'CacheClosedError' })
  })

  it('accepts a local cache, and is suggested in the error that inspect throws for a shared cache', async () => {
    const local = new TTLCache({ clock: new ManualClock() })
    await local.set('a', 1, { ttl: 5, tags: ['x'] })
    expect(await explain(local, 'a')).toMatchObject({ state: 'live', ttl: 5, tags: ['x'], replicas: [] })
    const { cache } = await open()
    for (const shared of [cache, cache.namespace('a')]) {
      expect(() => inspect(shared as never, 'a')).toThrow('explain(cache, key)')
    }
  })
})
