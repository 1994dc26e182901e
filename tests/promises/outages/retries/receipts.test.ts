/** A client repeats only the removals that its server has lost. `receipts.deep.test.ts` uses real servers. */
import { promisify } from 'node:util'
import { SessionStore } from '@mtaio/core/express-session'
import { describe, expect, it } from 'vitest'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from '#kit/simulated/bystanders.js'
import { delayCommands, loseReplies, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import { RELOADED, readEntries, reloadEntries, removeEntries, TRACES } from '#kit/simulated/reloaded-entries.js'
import { inVirtualTime, type Testbed } from '#kit/simulated/virtual-time.js'
import { MAX_RECENT_REMOVALS } from '../../../../packages/distributed/src/redis/per-server/recent-removals.js'

const MINUTE = 60_000
const RECEIPT_WRITE = /^SET mtaio#\/\/removals/

function deploy(testbed: Testbed) {
  testbed.network.reportsLosses = true
  const node = testbed.nodes[0]!
  const { cache, process } = testbed.client('remover', { defaultTtl: '1d' })
  const other = testbed.client('other', { defaultTtl: '1d' }).cache
  /** Restarts the server from its last snapshot, and gives idle clients time to reconnect. */
  const crash = async (downtime = 100): Promise<void> => {
    node.goDown()
    await testbed.sleep(downtime)
    node.restartFromSnapshot()
    node.comeBack()
    await testbed.sleep(2000)
  }
  const restart = (): Promise<void> => {
    node.takeSnapshot()
    return crash()
  }
  const wake = (): Promise<void> => {
    process.resume()
    return testbed.sleep(3000)
  }
  const evictReceipt = (): unknown =>
    node.engine.execute(['DEL', ...node.engine.keys().filter((key) => key.includes('#//removals'))])
  const sleep = (ms: number): Promise<void> => testbed.sleep(ms)
  return { node, cache, process, other, crash, restart, wake, evictReceipt, sleep }
}

type Setting = ReturnType<typeof deploy>

function onServer(test: (setting: Setting) => Promise<void>): Promise<void> {
  return inVirtualTime({ servers: 1 }, async (testbed) => {
    const setting = deploy(testbed)
    await storeBystanders(setting.other)
    await test(setting)
    expect(await countBystanders(setting.other)).toEqual(ALL_BYSTANDERS)
  })
}

describe('entries that were loaded after a removal survive a clean restart', () => {
  it.each([6, 59, 61, 200])('%i minutes later', (minutes) =>
    onServer(async ({ cache, other, restart, sleep }) => {
      await removeEntries(cache)
      await sleep(minutes * MINUTE)
      await reloadEntries(other)
      await restart()
      expect(await readEntries(cache)).toEqual(RELOADED)
    }),
  )

  it('if the process froze before it could write its receipt', () =>
    onServer(async ({ cache, process, other, restart, wake, sleep }) => {
      await removeEntries(cache)
      process.stop()
      await sleep(6 * MINUTE)
      await reloadEntries(other)
      await restart()
      await wake()
      expect(await readEntries(cache)).toEqual(RELOADED)
    }))

  it('if the server refused the receipt, and evicted the tombstones', () =>
    onServer(async ({ node, cache, other, restart, sleep }) => {
      const refusal = rejectCommands(node, RECEIPT_WRITE, 'OOM command not allowed')
      await removeEntries(cache)
      await sleep(12_000)
      expect(refusal.count).toBe(1)
      node.engine.execute(['DEL', ...TRACES])
      await reloadEntries(other)
      await restart()
      expect(await readEntries(cache)).toEqual(RELOADED)
    }))

  it('if the receipt was evicted, and the server has an append-only file', () =>
    onServer(async ({ node, cache, other, restart, evictReceipt, sleep }) => {
      node.hasAppendOnlyFile = true
      await removeEntries(cache)
      await sleep(6 * MINUTE)
      await reloadEntries(other)
      evictReceipt()
      await restart()
      expect(await readEntries(cache)).toEqual(RELOADED)
    }))

  it('if an earlier crash has made the client repeat the removal, and the server refused the new receipt', () =>
    onServer(async ({ node, cache, other, crash, restart, sleep }) => {
      node.takeSnapshot()
      await removeEntries(cache)
      await sleep(MINUTE)
      rejectCommands(node, RECEIPT_WRITE, 'OOM command not allowed')
      await crash()
      await sleep(6 * MINUTE)
      await reloadEntries(other)
      await restart()
      expect(await readEntries(cache)).toEqual(RELOADED)
    }))
})

describe('a removal that the server has lost is repeated', () => {
  async function removeAfterSnapshot({ node, cache }: Setting): Promise<void> {
    await cache.set('key', 'stale')
    node.takeSnapshot()
    await cache.delete('key')
  }

  it.each([
    ['before its receipt', 0, 100],
    ['before its receipt, and after a long outage', 0, 20 * MINUTE],
    ['after its tombstone has expired', 30 * MINUTE, 100],
  ])('%s', (_, uptime, downtime) =>
    onServer(async (setting) => {
      await removeAfterSnapshot(setting)
      await setting.sleep(uptime)
      await setting.crash(downtime)
      expect(await setting.other.get('key')).toBeUndefined()
    }),
  )

  it.each([40_000, 10 * MINUTE])('if the server accepts a new connection, but then hangs for %i ms', (duration) =>
    onServer(async (setting) => {
      await removeAfterSnapshot(setting)
      setting.node.goDown()
      await setting.sleep(100)
      setting.node.comeBack()
      const hang = loseReplies(setting.node, /^(?!PING)/)
      await setting.sleep(duration)
      hang.stop()
      await setting.crash()
      expect(await setting.other.get('key')).toBeUndefined()
    }),
  )

  it('without the removals that the snapshot has', () =>
    onServer(async (setting) => {
      const { cache, other, crash, sleep } = setting
      await removeEntries(cache)
      await sleep(6 * MINUTE)
      await reloadEntries(other)
      await removeAfterSnapshot(setting)
      await sleep(MINUTE)
      await crash()
      expect([await other.get('key'), await readEntries(other)]).toEqual([undefined, RELOADED])
    }))

  it('by a frozen process, if the server has also lost an earlier receipt', () =>
    onServer(async ({ node, cache, process, other, crash, wake, sleep }) => {
      await cache.set('key', 'stale')
      node.takeSnapshot()
      await cache.delete('earlier')
      await sleep(MINUTE)
      await cache.delete('key')
      process.stop()
      await sleep(6 * MINUTE)
      await crash()
      await wake()
      expect(await other.get('key')).toBeUndefined()
    }))

  it('on a promoted replica that has an append-only file', () =>
    onServer(async (setting) => {
      const { node, other, evictReceipt, sleep } = setting
      node.hasAppendOnlyFile = true
      await setting.cache.set('key', 'stale')
      const record = node.engine.peek('mtaio:key')!
      await setting.cache.delete('key')
      await sleep(MINUTE)
      node.goDown()
      node.engine.execute(['SET', 'mtaio:key', record])
      evictReceipt()
      node.failOverWithAllData()
      node.comeBack()
      await sleep(2000)
      expect(await other.get('key')).toBeUndefined()
    }))

  it('if the receipt that was in flight reaches the restarted server', () =>
    onServer(async (setting) => {
      delayCommands(setting.node, RECEIPT_WRITE, 500, { times: 1 })
      await removeAfterSnapshot(setting)
      await setting.sleep(5100)
      await setting.crash()
      expect(await setting.other.get('key')).toBeUndefined()
    }))
})

describe('a logout', () => {
  async function logOutAfterSnapshot({ node, cache, other }: Setting) {
    const [remover, reader] = [new SessionStore(cache), new SessionStore(other)]
    const logIn = (id: string) => promisify(reader.set).call(reader, id, { cookie: {} } as never)
    await Promise.all([logIn('ada'), logIn('bob')])
    node.takeSnapshot()
    await promisify(remover.destroy).call(remover, 'ada')
    return { logIn, ids: async () => (await promisify(reader.ids).call(reader))!.sort() }
  }

  it('holds after a crash, however many invalidations have followed it', () =>
    onServer(async (setting) => {
      const { ids } = await logOutAfterSnapshot(setting)
      await setting.cache.deleteMany(Array.from({ length: MAX_RECENT_REMOVALS }, (_, i) => `key ${i}`))
      await setting.crash()
      expect(await ids()).toEqual(['bob'])
    }))

  it('holds after a crash, even if its process was frozen for hours', () =>
    onServer(async (setting) => {
      const { ids } = await logOutAfterSnapshot(setting)
      setting.process.stop()
      await setting.sleep(120 * MINUTE)
      await setting.crash()
      await setting.wake()
      // After an hour, a client only reconnects for its next call.
      await setting.cache.get('key')
      await setting.sleep(1000)
      expect(await ids()).toEqual(['bob'])
    }))

  it("doesn't remove a later session with the same ID", () =>
    onServer(async (setting) => {
      const { logIn, ids } = await logOutAfterSnapshot(setting)
      setting.process.stop()
      await setting.crash()
      await logIn('ada')
      await setting.wake()
      expect(await ids()).toEqual(['ada', 'bob'])
    }))
})

describe('a client writes', () => {
  it('one receipt in five seconds, and none once its removals have ended', () =>
    onServer(async ({ node, cache, sleep }) => {
      const writes = recordCommands(node, RECEIPT_WRITE)
      for (let i = 0; i < 90; i++) await Promise.all([cache.delete(`key ${i}`), sleep(100)])
      await sleep(10 * MINUTE)
      expect(writes).toHaveLength(2)
    }))

  it('no receipt for an originals namespace, or after it has closed', () =>
    onServer(async ({ node, cache, sleep }) => {
      const writes = recordCommands(node, RECEIPT_WRITE)
      await cache.namespace('tokens', { originals: true }).delete('key')
      await sleep(MINUTE)
      await cache.delete('key')
      await cache.close()
      await sleep(MINUTE)
      expect(writes).toEqual([])
    }))
})
