import { CacheConnectionError, type CacheError } from '@mtaio/exceptions'
import { describe, expect, it, vi } from 'vitest'
import { at } from '../../../../test-support/records.js'
import { MAX_MISSED_WRITES, type MissedWrite, RetryQueue } from './retry-queue.js'

const errorWith = (code: string) => new CacheConnectionError(code, { code })
const tick = () => new Promise(setImmediate)

function setUp() {
  const node = { isUp: true, probeSoon: vi.fn(), probeAfter: vi.fn(), onOverflow: vi.fn() }
  const retryQueue = new RetryQueue(node)
  const sent: string[] = []
  const add = (id: string, more: Partial<MissedWrite> = {}, error?: CacheError) => {
    const send = async () => {
      sent.push(id)
      return error
    }
    retryQueue.add({ id, send, ...more })
  }
  const deliver = async () => {
    retryQueue.deliver()
    await tick()
  }
  return { node, retryQueue, sent, add, deliver }
}

describe("a server's retry queue", () => {
  it('blocks reads of the affected keys, tags, and prefixes until their writes are delivered', async () => {
    const { node, retryQueue, add, deliver } = setUp()
    const held = () => [
      retryQueue.concern('key', []),
      retryQueue.concern('other', ['space', 'tag']),
      retryQueue.concern(undefined, ['tag']),
      retryQueue.concern('user:1', []),
      retryQueue.concern('other', ['space']),
    ]
    add('key')
    expect([retryQueue.hasInvalidations, node.probeSoon.mock.calls.length]).toEqual([false, 1])
    add('deleted tag', { marker: 'tag' })
    add('prefix', { concerns: (key) => key.startsWith('user:') })
    expect([retryQueue.hasInvalidations, ...held()]).toEqual([true, true, true, true, true, false])
    await deliver()
    expect([retryQueue.hasInvalidations, ...held()]).not.toContain(true)
  })

  it('blocks reads of a tag while any invalidation of that tag is still queued', async () => {
    const { retryQueue, add, deliver } = setUp()
    add('expired tag', { marker: 'tag' })
    add('deleted tag', { marker: 'tag' }, errorWith('ECONNRESET'))
    await deliver()
    expect([retryQueue.size, retryQueue.concern(undefined, ['tag'])]).toEqual([1, true])
  })

  it('keeps the newer version of two writes with the same ID, or else the one queued last', async () => {
    const { add, deliver } = setUp()
    const arrived: string[] = []
    const pairs = { newer: [at(1), at(2)], older: [at(2), at(1)], same: [at(1), at(1)], unknown: [at(2), undefined] }
    for (const [id, versions] of Object.entries(pairs)) {
      for (const [i, version] of versions.entries()) add(id, { version, onArrived: () => arrived.push(`${id} ${i}`) })
    }
    await deliver()
    expect(arrived).toEqual(['newer 1', 'older 0', 'same 1', 'unknown 1'])
  })

  it("keeps one write of each kind per key, and blocks the key's reads while any remains", async () => {
    for (const last of ['failed', 'conditional', undefined] as const) {
      const { retryQueue, sent, add, deliver } = setUp()
      for (const lane of ['failed', 'conditional', undefined] as const) {
        add('key', { lane })
        add('key', { lane }, lane === last ? errorWith('ECONNRESET') : undefined)
      }
      await deliver()
      expect([sent.length, retryQueue.size, retryQueue.concern('key', [])]).toEqual([3, 1, true])
    }
  })

  it('keeps only the most recently started deletion of a prefix', async () => {
    const { add, deliver } = setUp()
    const arrived: string[] = []
    for (const beganAt of [1, 3, 2]) add('prefix', { beganAt, onArrived: () => arrived.push(`began at ${beganAt}`) })
    await deliver()
    expect(arrived).toEqual(['began at 3'])
  })

  it("resends an invalidation that's timestamped on send if another is queued while it's in flight", async () => {
    const { retryQueue, sent, add, deliver } = setUp()
    const send = vi.fn(async () => undefined)
    add('tag', { isLast: true, isDatedWhenSent: true, send })
    retryQueue.deliver()
    expect(send).toHaveBeenCalledTimes(1)
    add('tag', { version: at(1) })
    await deliver()
    expect([send.mock.calls.length, sent, retryQueue.size]).toEqual([2, [], 0])
  })

  it('replaces a queued parent-entry invalidation unless it alone is timestamped on send', async () => {
    const { add, deliver } = setUp()
    const arrived: string[] = []
    add('fixed', { isLast: true, onArrived: () => arrived.push('earlier') })
    add('fixed', { version: at(1), onArrived: () => arrived.push('later') })
    add('both', { isLast: true, isDatedWhenSent: true, onArrived: () => arrived.push('earlier') })
    add('both', { isLast: true, isDatedWhenSent: true, onArrived: () => arrived.push('later') })
    await deliver()
    expect(arrived).toEqual(['later', 'later'])
  })

  it('delivers invalidations before key writes, and sends each only once', async () => {
    const { retryQueue, sent, add, deliver } = setUp()
    add('key')
    add('tag', { marker: 'tag' })
    add('clear', { concerns: () => true })
    retryQueue.deliver()
    await deliver()
    expect([sent, retryQueue.size]).toEqual([['tag', 'clear', 'key'], 0])
  })

  it('sends parent-entry invalidations last, and keeps them until all other writes are delivered', async () => {
    const { retryQueue, sent, add, deliver } = setUp()
    const onArrived = vi.fn()
    add('pages', { marker: 'pages', isLast: true, onArrived })
    expect(retryQueue.hasEarlierWrites).toBe(false)
    add('part', {}, errorWith('CLUSTERDOWN'))
    await deliver()
    expect([sent, retryQueue.size, retryQueue.hasEarlierWrites]).toEqual([['part', 'pages'], 2, true])
    expect(onArrived).not.toHaveBeenCalled()
    await deliver()
    expect(sent.slice(2)).toEqual(['part'])
    add('part')
    await deliver()
    expect([sent.slice(3), retryQueue.size, onArrived.mock.calls.length]).toEqual([['part', 'pages'], 0, 1])
  })

  it('delivers a write that replaced one that was in flight', async () => {
    const { retryQueue, sent, add, deliver } = setUp()
    add('key', { version: at(1), send: async () => void add('key', { version: at(2) }) })
    await deliver()
    expect([sent, retryQueue.size]).toEqual([['key'], 0])
  })

  it('keeps writes after recoverable errors, and drops them after permanent errors', async () => {
    const { node, retryQueue, add, deliver } = setUp()
    const onArrived = vi.fn()
    const passing = ['OOM', 'NOPERM', 'ERR', 'WRONGPASS']
    for (const code of [...passing, 'WRONGTYPE', 'TOO_LARGE']) add(code, { onArrived }, errorWith(code))
    await deliver()
    expect(passing.filter((code) => retryQueue.concern(code, []))).toEqual(passing)
    expect([retryQueue.size, retryQueue.failure?.code]).toEqual([4, 'OOM'])
    expect([onArrived.mock.calls.length, node.probeAfter.mock.calls.length]).toEqual([0, 1])
    for (const code of passing) add(code)
    await deliver()
    expect([retryQueue.size, retryQueue.failure]).toEqual([0, undefined])
  })

  it('retries rejected writes one at a time, round-robin, until one succeeds', async () => {
    const { retryQueue, sent, add, deliver } = setUp()
    for (const id of ['a', 'b']) add(id, {}, errorWith('ERR'))
    for (let i = 0; i < 4; i++) await deliver()
    expect(sent.splice(0)).toEqual(['a', 'b', 'a', 'b', 'a'])
    for (const id of ['c', 'd']) add(id)
    await deliver()
    expect([sent, retryQueue.size]).toEqual([['c', 'a', 'b', 'd'], 2])
  })

  it('retries rejected parent-entry invalidations one at a time, even if an early send succeeded', async () => {
    const { retryQueue, sent, add, deliver } = setUp()
    let refusal: CacheError | undefined
    const sendOf = (id: string) => async () => {
      sent.push(id)
      return refusal
    }
    for (const id of ['a', 'b']) add(id, { isLast: true, send: sendOf(id) })
    add('part', {}, errorWith('CLUSTERDOWN'))
    await deliver()
    add('part')
    refusal = errorWith('ERR')
    await deliver()
    sent.length = 0
    for (let i = 0; i < 3; i++) await deliver()
    expect([sent, retryQueue.size]).toEqual([['a', 'b', 'a'], 2])
  })

  it.each([
    ['go on past a shard that is down', true, 1],
    ['stop when the node is down', false, 1000 - 255],
  ])('lets deliveries %s', async (_, isUp, left) => {
    const { node, retryQueue, add, deliver } = setUp()
    for (let i = 0; i < 1000; i++) add(`k${i}`, {}, i === 0 ? errorWith('CLUSTERDOWN') : undefined)
    node.isUp = isUp
    await deliver()
    expect(retryQueue.size).toBe(left)
  })

  it("moves its writes to the queue for the server's new address, which delivers them", async () => {
    const [from, to] = [setUp(), setUp()]
    from.add('tag', { marker: 'tag' })
    from.retryQueue.moveTo(to.retryQueue)
    expect([from.retryQueue.size, from.retryQueue.hasInvalidations, to.retryQueue.concern('k', ['tag'])]).toEqual([
      0,
      false,
      true,
    ])
    await tick()
    expect([from.sent, to.retryQueue.size]).toEqual([['tag'], 0])
  })
})

describe('an overflowing retry queue', () => {
  it('calls onOverflow to make room only once it exceeds its limit', () => {
    const { node, retryQueue, add } = setUp()
    node.onOverflow.mockImplementation(() => retryQueue.remove(retryQueue.list()[0]!))
    add('tag', { marker: 'tag' })
    for (let i = 1; i < MAX_MISSED_WRITES; i++) add(`k${i}`)
    expect(node.onOverflow).not.toHaveBeenCalled()
    add('one more')
    expect([retryQueue.size, retryQueue.concern(undefined, ['tag'])]).toEqual([MAX_MISSED_WRITES, false])
  })

  it('reports further overflows as repeats until a delivery succeeds', async () => {
    const { node, retryQueue, add, deliver } = setUp()
    node.isUp = false
    node.onOverflow.mockImplementation(() => retryQueue.remove(retryQueue.list().at(-1)!))
    const overflow = async (error?: CacheError) => {
      for (let i = 0; i <= MAX_MISSED_WRITES; i++) add(`k${i}`, {}, error)
      await deliver()
    }
    await overflow(errorWith('ECONNREFUSED'))
    await overflow()
    await overflow()
    expect(node.onOverflow.mock.calls).toEqual([[false], [true], [false]])
  })

  it('stays within its limit even if onOverflow removes nothing', () => {
    const { retryQueue, add } = setUp()
    for (let i = 0; i < MAX_MISSED_WRITES + 10; i++) add(`prefix ${i}`, { concerns: () => false })
    expect(retryQueue.size).toBe(MAX_MISSED_WRITES)
  })

  it('delivers other writes between the steps of a cleanup scan', async () => {
    const { retryQueue, sent, add, deliver } = setUp()
    retryQueue.add({
      id: 'walk',
      concerns: () => true,
      send: async () => void sent.push('step'),
      get isUnfinished() {
        return sent.length < 4
      },
    })
    add('logout')
    await deliver()
    expect([sent, retryQueue.size]).toEqual([['step', 'logout', 'step', 'step'], 0])
  })
})
