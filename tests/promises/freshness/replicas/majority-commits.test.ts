/** Commits that lock their keys on a majority of the replicas. */
import { describe, expect, it } from 'vitest'
import { isAtomicPlan } from '#kit/simulated/atomic-plan.js'
import { inVirtualTime, MAJORITY_QUORUMS } from '#kit/simulated/virtual-time.js'

const NODES = ['n1:1', 'n2:1', 'n3:1']

it("a commit doesn't wait for the previous commit's lock if the release message was lost", () =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const { cache } = testbed.client('c', MAJORITY_QUORUMS)
    const commit = () => cache.transaction((txn) => txn.set('a', 'new'))
    let isLost = false
    for (const id of NODES) {
      testbed.node(id).intercept = (command, execute) => {
        // The lock is taken together with checks, and released by a plain write.
        if (isLost || isAtomicPlan(command, 'mtaio//commit/a') !== false) return execute(command)
        isLost = true
        testbed.network.cut('c', id, 'both')
        testbed.time.schedule(() => testbed.network.heal(), 100)
        return null
      }
    }
    await commit()
    await testbed.sleep(2000)
    expect(isLost).toBe(true)
    const began = testbed.time.now
    await commit()
    expect(testbed.time.now - began).toBeLessThan(500)
  }))

describe('a commit on a majority of three replicas', () => {
  it('conflicts if its entry was updated, invalidated by a tag that it kept, and swept', () =>
    inVirtualTime({ servers: 3 }, async (testbed) => {
      const [one, other] = [
        testbed.client('one', MAJORITY_QUORUMS).cache,
        testbed.client('other', MAJORITY_QUORUMS).cache,
      ]
      const options = { tags: ['t'], ttl: Number.POSITIVE_INFINITY }
      await one.set('a', 'old', options)
      const txn = one.transaction()
      await txn.get('a').then((value) => txn.set('a', `${value}, changed`, options))
      await other.set('a', 'new', options).then(() => other.deleteByTag('t'))
      await testbed.sleep(35_000)
      expect(NODES.filter((id) => testbed.node(id).engine.peek('mtaio:a'))).toEqual([])
      await expect(txn.commit()).rejects.toMatchObject({ code: 'CONFLICT' })
    }))

  it.each([40, 100])('reports a conflict if a crashed client holds the lock, %d ms from the servers', (ms) =>
    inVirtualTime({ servers: 3 }, async (testbed) => {
      const [crashing, { cache }] = [
        testbed.client('crashing', MAJORITY_QUORUMS),
        testbed.client('other', MAJORITY_QUORUMS),
      ]
      testbed.network.useLink({ operationTimeout: 2000, roundTrip: ms })
      await cache.set('a', 'old')
      for (const id of NODES) {
        testbed.node(id).intercept = (command, execute) => {
          if (command.includes('mtaio//commit/a')) crashing.process.die()
          return execute(command)
        }
      }
      void crashing.cache.transaction((txn) => txn.set('a', 'never'))
      while (!crashing.process.isDead) await testbed.sleep(10)
      const commit = () => cache.transaction((txn) => txn.set('a', 'new'))
      await expect(commit()).rejects.toMatchObject({ code: 'CONFLICT' })
      expect(await cache.get('a')).toBe('old')
      await testbed.sleep(2000)
      await commit()
      expect(await cache.get('a')).toBe('new')
    }),
  )
})
