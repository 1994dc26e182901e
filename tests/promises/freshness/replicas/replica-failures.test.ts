/** A replaced or invalidated value stays gone when a replica misses a write, restarts, or evicts. */
import { expect, it } from 'vitest'
import { inVirtualTime, type Settings } from '#kit/simulated/virtual-time.js'

const NODES = ['n1:1', 'n2:1', 'n3:1']
const STRICT: Settings = { quorum: 'strict' }

it.each(NODES)('replays a delete that %s missed, even alongside entries with an invalidated tag', (id) =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const { cache } = testbed.client('c')
    await cache.set('a', 'old')
    testbed.node(id).goDown()
    await cache.set('{t}b', 'tagged', { tags: ['t'] })
    await cache.delete('a')
    await cache.deleteByTag('t')
    testbed.node(id).comeBack()
    await testbed.sleep(10_000)
    expect(await testbed.client('other').cache.get('a')).toBeUndefined()
  }),
)

it.each(NODES)("an in-flight load doesn't overwrite a newer value that %s lost in a restart", (id) =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const [one, other] = [testbed.client('one', STRICT), testbed.client('other', STRICT)]
    const loading = one.cache.getOrSet('a', async () => {
      await other.cache.set('a', 'new')
      testbed.node(id).goDown()
      testbed.node(id).restartEmpty()
      testbed.node(id).comeBack()
      return 'loaded'
    })
    await loading
    await testbed.sleep(100)
    expect(await testbed.client('reader', STRICT).cache.get('a')).toBe('new')
  }),
)

it.each(NODES)("a value written while %s was down doesn't reappear after its replacement is evicted", async (id) => {
  for (const full of NODES) {
    for (const lost of NODES) {
      await inVirtualTime({ servers: 3 }, async (testbed) => {
        const { cache } = testbed.client('c')
        await cache.set('warm', 'up')
        testbed.node(id).goDown()
        await cache.set('a', 'old')
        testbed.node(id).comeBack()
        await testbed.sleep(5000)
        await cache.set('a', 'new')
        await testbed.sleep(5000)
        testbed.node(full).evict()
        testbed.node(lost).goDown()
        expect([undefined, 'new'], `${full} is full, ${lost} is down`).toContain(await cache.get('a'))
      })
    }
  }
})

it.each(NODES)('deleteByTag stays in effect if %s missed it and a server goes down during a read', async (away) => {
  for (const lost of NODES) {
    await inVirtualTime({ servers: 3 }, async (testbed) => {
      const settings: Settings = { replicationFactor: 3, readQuorum: 2 }
      const [writer, reader] = [testbed.client('writer', settings), testbed.client('reader', settings)]
      await writer.cache.set('a', 'old', { tags: ['t'] })
      await reader.cache.has('other')
      testbed.node(away).goDown()
      await writer.cache.deleteByTag('t')
      writer.process.die()
      testbed.node(away).comeBack()
      await testbed.sleep(2000)
      for (const id of NODES) {
        testbed.node(id).intercept = (command, execute) => {
          if (command.includes('mtaio#//tag:t')) testbed.node(lost).goDown()
          return execute(command)
        }
      }
      expect(await reader.cache.get('a'), `${lost} goes down`).toBeUndefined()
    })
  }
})

it.each(NODES)("an entry with a deleted tag doesn't reappear after server %s restarts empty", (id) =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const [one, other, reader] = ['one', 'other', 'reader'].map((name) => testbed.client(name).cache)
    await Promise.all([other!.get('b'), reader!.get('b')])
    await one!.set('a', 'old', { tags: ['t'] })
    await one!.deleteByTag('t')
    testbed.node(id).restartEmpty()
    // This read finds the entry on the other replica, and detects that it's invalidated.
    expect(await other!.get('a')).toBeUndefined()
    await testbed.sleep(5)
    expect(await reader!.get('a')).toBeUndefined()
  }),
)

it('a key is a miss while its only reachable replica lacks the latest write, and a hit afterward', () =>
  inVirtualTime({ servers: 2 }, async (testbed) => {
    const [first, second, { cache }] = [testbed.node('n1:1'), testbed.node('n2:1'), testbed.client('c')]
    await cache.setMany({ a: 'old', bystander: 'idle' })
    second.goDown()
    await cache.set('a', 'new')
    first.goDown()
    second.comeBack()
    await testbed.sleep(3000)
    expect(await Promise.all([cache.get('a'), cache.get('bystander')])).toEqual([undefined, 'idle'])
    first.comeBack()
    await testbed.sleep(3000)
    expect(await cache.get('a')).toBe('new')
  }))

it("a delayed write doesn't resurrect a deleted value after concurrent loads replace the tombstone", () =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const late: (() => unknown)[] = []
    for (const id of NODES) {
      testbed.node(id).intercept = (command, execute) => {
        if (!command.some((part) => Buffer.from(part as string).includes('overdue'))) return execute(command)
        late.push(() => execute(command))
        return null
      }
    }
    const [one, other, writer, reader] = ['one', 'other', 'writer', 'reader'].map((name) => testbed.client(name).cache)
    const keys = Array.from({ length: 30 }, (_, i) => `key ${i}`)
    for (const key of keys) {
      await writer!.set(key, 'overdue').catch(() => undefined)
      await one!.delete(key)
      // If each client's value reaches a different replica first, neither value can be kept.
      await Promise.all([one!, other!].map((cache) => cache.getOrSet(key, () => 'loaded')))
    }
    await testbed.sleep(1000)
    for (const arrive of late) arrive()
    const found = await reader!.getMany(keys)
    expect([...found.values()]).not.toContain('overdue')
  }))

it('keys() rejects if the reachable servers may be missing entries', () =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const settings: Settings = { ...STRICT, replicationFactor: 3, readQuorum: 2 }
    const [writer, reader] = [testbed.client('writer', settings), testbed.client('reader', settings)]
    await Promise.all([writer.cache.start(), reader.cache.start()])
    testbed.node('n1:1').goDown()
    await writer.cache.set('a', '1')
    for (const id of ['n2:1', 'n3:1']) testbed.node(id).goDown()
    testbed.node('n1:1').restartEmpty()
    testbed.node('n1:1').comeBack()
    await expect(reader.cache.keys().next()).rejects.toThrow('nodes could answer')
  }))
