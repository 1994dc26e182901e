/** On a server that rejects client tracking, writers publish their changes for as long as a near cache listens. */
import type { SharedCache } from '@mtaio/distributed'
import { expect, it } from 'vitest'
import { keep } from '#kit/clients/near-hits.js'
import { PubSubServer } from '#kit/simulated/pub-sub.js'
import { inVirtualTime, type Testbed } from '#kit/simulated/virtual-time.js'

function deploy(testbed: Testbed) {
  const node = testbed.nodes[0]!
  const { published } = new PubSubServer(node)
  const writer: SharedCache = testbed.client('writer').cache
  return { testbed, node, writer, near: testbed.client('near', { nearCache: true }).cache, published }
}

function withoutTracking(test: (deployment: ReturnType<typeof deploy>) => Promise<void>): Promise<void> {
  return inVirtualTime({ servers: 1 }, (testbed) => test(deploy(testbed)))
}

it('every kind of write from a client without a near cache invalidates the entry', () =>
  withoutTracking(async ({ testbed, near, writer }) => {
    const changes: Record<string, [change: () => Promise<unknown>, expected: unknown]> = {
      set: [() => writer.set('key', 2), 2],
      increment: [() => writer.increment('key'), 2],
      delete: [() => writer.delete('key'), undefined],
      setMany: [() => writer.setMany({ key: 2 }), 2],
      forcedLoad: [() => writer.getOrSet('key', () => 2, { force: true }), 2],
      touch: [() => writer.touch('key', '5ms'), undefined],
      take: [() => writer.take('key'), undefined],
      expire: [() => writer.expire('key'), undefined],
      expireByTag: [() => writer.expireByTag('tag'), undefined],
      deleteMany: [() => writer.deleteMany(['key']), undefined],
      deleteByTag: [() => writer.deleteByTag('tag'), undefined],
      deleteByPrefix: [() => writer.deleteByPrefix('k'), undefined],
      transaction: [() => writer.transaction((txn) => txn.set('key', 2)), 2],
      clear: [() => writer.clear(), undefined],
    }
    for (const [name, [change, expected]] of Object.entries(changes)) {
      await writer.set('key', 1, { tags: name === 'increment' ? [] : ['tag'] })
      await keep(near, 'key')
      await change()
      await testbed.sleep(10)
      expect(await near.get('key'), name).toBe(expected)
    }
  }))

it('the near cache drops a value that changed while its subscription was silently lost', () =>
  withoutTracking(async ({ testbed, node, near, writer }) => {
    await writer.setMany({ key: 'old', probe: 1 })
    await keep(near, 'key')
    for (const connection of node.pushConnections) connection.lose(false)
    await writer.set('key', 'new')
    await testbed.sleep(6000)
    await keep(near, 'probe')
    expect(await near.get('key')).toBe('new')
  }))

it('a writer publishes nothing until a near cache starts', () =>
  withoutTracking(async ({ near, writer, published }) => {
    await writer.set('before', 1)
    await near.start()
    await writer.set('after', 1)
    expect(published).toEqual(['mtaio:after'])
  }))
