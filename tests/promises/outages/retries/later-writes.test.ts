/** A removal that's retried removes what was stored before it, and keeps what was stored after it ended. */
import type { Cache } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { delayCommands } from '#kit/simulated/commands.js'
import { inScenario, ONE_SERVER, TWO_REPLICAS } from '#kit/simulated/scenario.js'

const TAGGED = { tags: ['tag'] }
const KEYS = Array.from({ length: 40 }, (_, i) => `user:${i}`)
const entriesOf = (value: string) => new Map(KEYS.map((key) => [key, value]))
const hitsIn = async (cache: Cache) => new Map([...(await cache.getMany(KEYS))].filter(([, value]) => value))
const sessionsOf = (cache: Cache) => cache.namespace('logins', { originals: true })
const REMOVALS: [string, (cache: Cache) => Promise<unknown>][] = [
  ['deleteMany', (cache) => cache.deleteMany(KEYS)],
  ['deleteByTag', (cache) => cache.deleteByTag('tag')],
  ['deleteByPrefix', (cache) => cache.deleteByPrefix('user:')],
  ['clear', (cache) => cache.clear()],
]

describe.each([ONE_SERVER, TWO_REPLICAS])('on $name', (deployment) => {
  it.each(REMOVALS)('a %s that timed out keeps a batch that another client stores right afterward', (_, remove) =>
    inScenario(deployment, async ({ cache, other, newClient, disconnect, recover }) => {
      await sessionsOf(other).setMany(entriesOf('old'), TAGGED)
      disconnect()
      await expect(remove(sessionsOf(cache))).rejects.toThrow()
      const later = new Map([...entriesOf('new')].slice(1))
      await sessionsOf(other).setMany(later, TAGGED)
      await recover()
      expect(await hitsIn(sessionsOf(newClient()))).toEqual(later)
    }),
  )
})

describe('a deleteByPrefix that misses one of two replicas', () => {
  it.each([0, 500])('keeps a batch that another client stores %i ms after it has ended', (delay) =>
    inScenario(TWO_REPLICAS, async ({ testbed, node, cache, other, newClient, disconnect, recover }) => {
      disconnect([node])
      await cache.set('finds the server down', 'value')
      await sessionsOf(other).setMany(entriesOf('old'))
      await expect(sessionsOf(cache).deleteByPrefix('user:')).rejects.toMatchObject({ code: 'UNCONFIRMED' })
      expect(await hitsIn(sessionsOf(cache))).toEqual(new Map())
      await testbed.sleep(delay)
      await sessionsOf(other).setMany(entriesOf('new'))
      await recover()
      expect(await hitsIn(sessionsOf(newClient()))).toEqual(entriesOf('new'))
    }),
  )

  it('keeps the writes that its own client makes during the call, even just after a clear', () =>
    inScenario(TWO_REPLICAS, async ({ node, cache, newClient, recover }) => {
      await cache.namespace('unrelated').clear()
      await cache.setMany(entriesOf('old'))
      const stall = delayCommands(node, /^SCAN/, 10_000)
      const deleting = cache.deleteByPrefix('user:').catch(() => undefined)
      await cache.set(KEYS[0]!, 'new')
      await deleting
      stall.stop()
      await recover()
      expect(await hitsIn(newClient())).toEqual(new Map([[KEYS[0], 'new']]))
    }))

  it('rejects if that replica has the only copy, and later also removes a copy that a read has made', () =>
    inScenario(TWO_REPLICAS, async ({ testbed, cache, other, disconnect, recover }) => {
      const [away, reachable] = testbed.nodes
      await other.set('user:1', 'old')
      const record = reachable!.engine.peek('mtaio:user:1')!.slice()
      reachable!.execute(['DEL', 'mtaio:user:1'])
      disconnect([away!])
      await expect(cache.deleteByPrefix('user:')).rejects.toMatchObject({ code: 'UNCONFIRMED', node: away!.id })
      reachable!.execute(['SET', 'mtaio:user:1', record])
      await recover()
      away!.goDown()
      expect(await other.get('user:1')).toBeUndefined()
    }))
})
