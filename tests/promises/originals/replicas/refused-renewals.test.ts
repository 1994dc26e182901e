/** A renewal carries no value, so it must never cost an entry its only copies. */
import { describe, expect, it } from 'vitest'
import { type Layout, MAJORITY, onStandalone, recordOn } from '#kit/simulated/standalone.js'
import { sessionsOf } from './logins.js'

const LAYOUTS: Record<string, Layout> = {
  'two replicas': { servers: 2 },
  'two replicas with a strict quorum': { servers: 2, quorum: 'strict' },
  'three replicas': { servers: 3, replicationFactor: 3 },
  'three replicas with majority quorums': MAJORITY,
}

describe.each(Object.entries(LAYOUTS))('on %s', (_, layout) => {
  it.each([0, 1])('a session survives if replica %i lacks it, and all of them refuse its renewal', (index) =>
    onStandalone(layout, async ({ testbed, cache, open }) => {
      const sessions = sessionsOf(cache)
      await sessions.set('visitor', 'ada', { ttl: '30d' })
      await testbed.sleep(100)
      testbed.nodes[index]!.engine.execute(['DEL', 'mtaio/logins:visitor'])

      for (const node of testbed.nodes) node.refusal = 'MISCONF'
      await expect(sessions.touch('visitor', '40d')).rejects.toThrow('MISCONF')
      for (const node of testbed.nodes) node.refusal = undefined
      await testbed.sleep(60_000)

      expect(await sessionsOf(open()).get('visitor')).toBe('ada')
    }),
  )

  it.each([0, 1])('a renewal reaches replica %i even if it lacks the session', (index) =>
    onStandalone(layout, async ({ testbed, cache, open }) => {
      const sessions = sessionsOf(cache)
      await sessions.set('visitor', 'ada', { ttl: '1m' })
      await testbed.sleep(100)
      const { engine } = testbed.nodes[index]!
      engine.execute(['DEL', 'mtaio/logins:visitor'])

      expect(await sessions.touch('visitor', '1h')).toBe(true)
      await testbed.sleep(600_000)

      expect([engine.has('mtaio/logins:visitor'), await sessionsOf(open()).get('visitor')]).toEqual([true, 'ada'])
    }),
  )
})

it('a failed renewal still copies the entry to the replica that lacks it', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second }) => {
    second.engine.execute(['DEL', 'mtaio:key'])
    first.refusal = 'MISCONF'
    await expect(cache.touch('key', '2d')).rejects.toThrow('MISCONF')
    await testbed.sleep(3000)
    expect([recordOn(first), recordOn(second)]).toEqual(['old', 'old'])
    first.refusal = undefined
  }))
