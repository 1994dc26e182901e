/** Entries stay readable, and deleted ones stay deleted, while servers are added and removed. */
import { expect, it } from 'vitest'
import { openCacheWithFixedIds } from '#kit/clients/open-cache.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { ALL_BYSTANDERS, countBystanders } from '#kit/simulated/bystanders.js'
import { delayCommands, recordCommands } from '#kit/simulated/commands.js'
import { recordEvents } from '#kit/simulated/events.js'
import { entriesOn, KEY_READS, manyEntries, onStandalone, recordOn } from '#kit/simulated/standalone.js'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'
import { repair } from '../../../../packages/distributed/src/redis/replicas/repair/repair.js'

it.each([1, 2])(
  'addNode, removeNode, and repair() replace a server with a replicationFactor of %i',
  async (replicationFactor) => {
    const nodes = await startNodes(3)
    const [oldest, , added] = nodes.map(({ port }, i) => ({ id: `server${i}`, host: '127.0.0.1', port }))
    const cache = openCacheWithFixedIds(nodes.slice(0, 2), { replicationFactor, operationTimeout: 60 })
    recordEvents(cache)
    const entries = manyEntries(30)
    await cache.start()
    await cache.setMany(entries)

    cache.addNode(added!)
    cache.removeNode(oldest!)
    expect(cache.nodes).toEqual(['server1', 'server2'])
    expect(await cache.getMany([...manyEntries(10).keys()])).toEqual(manyEntries(10))
    expect(await cache.repair()).toMatchObject({ compared: 30 })
    await nodes[0]!.stop()
    expect(await cache.getMany([...entries.keys()])).toEqual(entries)
  },
)

it('addNode and removeNode reject a duplicate, an unknown server, and a list that would be too short', async () => {
  const nodes = await startNodes(3)
  const [used, , unused] = nodes.map(({ port }, i) => ({ id: `server${i}`, host: '127.0.0.1', port }))
  const cache = openCacheWithFixedIds(nodes.slice(0, 2))
  expect(() => cache.addNode(used!)).toThrow('server0 is already a node')
  expect(() => cache.removeNode(unused!)).toThrow('server2 is not a node')
  expect(() => cache.removeNode(used!)).toThrow('too few servers would remain for a replicationFactor of 2')
  expect(cache.nodes).toEqual(['server0', 'server1'])
})

it('reads copy entries from a removed server for five minutes, and then stop using it', () =>
  onStandalone({ servers: 2, replicationFactor: 1 }, async ({ testbed, client, cache, first }) => {
    await cache.set('{key}unread', 'value')
    client.set.removeNode(first.id)
    expect(await cache.get('key')).toBe('old')
    await testbed.sleep(301_000)
    const commands = recordCommands(first)
    expect([await cache.get('key'), await cache.get('{key}unread'), commands]).toEqual(['old', undefined, []])
  }))

it("a short-lived value doesn't uncover the older one on a removed server", () =>
  onStandalone({ servers: 2, replicationFactor: 1 }, async ({ testbed, client, cache, first }) => {
    client.set.removeNode(first.id)
    await cache.set('key', 'new', '1s')
    await testbed.sleep(200_000)
    expect(await cache.get('key')).toBeUndefined()
  }))

it('a read waits for a slow new owner, and deletes the older value from the removed server', () =>
  onStandalone({ servers: 2, replicationFactor: 1 }, async ({ testbed, client, cache, first, second }) => {
    client.set.removeNode(first.id)
    await cache.set('key', 'new')
    delayCommands(second, KEY_READS, 200)
    expect(await cache.get('key')).toBe('new')
    await testbed.sleep(100)
    expect(recordOn(first)).toBe('<none>')
  }))

it('repair() restores the second copies after a dead server is removed', () =>
  onStandalone({ servers: 3 }, async ({ client, first, third, openOnly }) => {
    first.goDown()
    client.set.removeNode(first.id)
    await repair(client.set)
    expect(recordOn(third)).toBe('old')
    expect(await countBystanders(openOnly(third))).toEqual(ALL_BYSTANDERS)
  }))

it('repair() in a client with a longer list moves the entries that another client placed', () =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const settings = { replicationFactor: 1 }
    const entries = manyEntries(20)
    await testbed.client('old', settings, { nodes: ['n1:1', 'n2:1'] }).cache.setMany(entries)
    await testbed.sleep(60_000)
    const { set, cache } = testbed.client('new', settings)
    const { removed } = await repair(set)
    expect(await cache.getMany([...entries.keys()])).toEqual(entries)
    expect([entriesOn(testbed.node('n3:1')).length, testbed.nodes.flatMap(entriesOn).length]).toEqual([removed, 20])
  }))

it("removing a server that missed a delete doesn't resurrect the value", () =>
  onStandalone({ servers: 3 }, async ({ testbed, cache, first, second }) => {
    first.goDown()
    await cache.delete('key')
    await cache.close()
    first.comeBack()
    second.execute(['DEL', 'mtaio:key'])
    const admin = testbed.client('admin')
    admin.set.removeNode(first.id)
    await repair(admin.set)
    expect([await admin.cache.get('key'), await countBystanders(admin.cache)]).toEqual([undefined, ALL_BYSTANDERS])
  }))

it("a client reports another client's list once, for as long as that client keeps running", () =>
  onStandalone({ servers: 3 }, async ({ testbed, cache, events, first, keepBusy }) => {
    for (let minutes = 0; minutes < 4; minutes++) {
      await testbed.sleep(61_000)
      await keepBusy(cache, 100)
      expect(first.execute(['PTTL', 'mtaio#//nodes'])).toBeGreaterThan(140_000)
    }
    const other = testbed.client('other', {}, { nodes: ['n1:1', 'n2:1'] }).cache
    const { errors } = recordEvents(other)
    await keepBusy(other, 100)
    expect(errors).toMatchObject([
      {
        code: 'OTHER_NODES',
        message: expect.stringContaining('nodes n1:1, n2:1, n3:1, but this client uses n1:1, n2:1,'),
      },
    ])
    expect(events.errors).toEqual([])
  }))

it.each<[string, string[]]>([
  ['alias:1', []],
  ['n1:1 n2:1', ['OTHER_NODES']],
])("a client of one server that finds the list '%s' reports %j", (list, expected) =>
  onStandalone({ servers: 1 }, async ({ first, open, keepBusy }) => {
    first.execute(['SET', 'mtaio#//nodes', list])
    const other = open()
    const { codes } = recordEvents(other)
    await keepBusy(other, 100)
    expect(codes).toEqual(expected)
  }),
)

it('repair() keeps both copies and rejects while a distant replica lags, and succeeds once the writes pause', () =>
  onStandalone({ servers: 3, readQuorum: 2 }, async ({ testbed, first, second, third }) => {
    const settings = { readQuorum: 2, defaultTtl: '1d' }
    const before = testbed.client('before', settings, { nodes: [first.id, second.id] })
    await before.cache.setMany(manyEntries(100))
    await before.cache.close()
    await testbed.sleep(6000)
    delayCommands(second, () => true, 70)
    const [writer, operator] = [testbed.client('writer', settings), testbed.client('operator', settings)]
    let isWriting = true
    const keepWriting = async () => {
      for (; isWriting; await testbed.sleep(100)) writer.cache.set('{key}traffic', 'value').catch(() => undefined)
    }
    const writing = keepWriting()
    await testbed.sleep(2000)
    const copies = () => [first, second, third].flatMap(entriesOn).length

    await expect(repair(operator.set)).rejects.toMatchObject({ code: 'CATCHING_UP' })
    expect(copies()).toBe(200)
    isWriting = false
    await writing
    await repair(operator.set)
    expect([copies(), await operator.cache.getMany(manyEntries(100).keys())]).toEqual([200, manyEntries(100)])
  }))
