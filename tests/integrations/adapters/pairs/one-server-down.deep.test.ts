/** Runs every adapter while one of two replicas is down or hangs. None of them needs a call to have one winner. */
import { describe, expect, it } from 'vitest'
import { numbered } from '#kit/clients/cache-files.js'
import { withFollowers } from '#kit/simulated/followers.js'
import { inVirtualTime, type SimulatedNode } from '#kit/simulated/virtual-time.js'
import { ADAPTERS } from './adapters.js'
import { pairOf } from './clients.js'

const FAILURES: Record<string, (node: SimulatedNode) => void> = {
  'is down': (node) => node.goDown(),
  hangs: (node) => node.process.stop(),
}
/** With this many keys, each server is the first replica of some. */
const KEYS = numbered('key ', 8)
/** A lock must have one holder, so it needs both replicas. */
const AVAILABLE = Object.entries(ADAPTERS).filter(([name]) => name !== 'locks')
/** Its log can't commit without both replicas, so it expires the page that it has just regenerated. */
const RENDERS_AGAIN = "Next.js's res.revalidate()"

describe.each(Object.entries(FAILURES))('while a server %s', (_, fail) => {
  describe.each([0, 1])('(server %i)', (index) => {
    it.for(AVAILABLE)("%s reads another client's changes", ([name, adapter]) =>
      inVirtualTime({ servers: 2 }, async (testbed) => {
        const [first, second] = [testbed.client('first').cache, testbed.client('second').cache]
        await Promise.all([first.start(), second.start()])
        fail(testbed.nodes[index]!)
        // An increment that's sent before its client has noticed the failure has an unknown outcome.
        await Promise.all([first.getMany(KEYS), second.getMany(KEYS), testbed.sleep(3000)])

        const pair = pairOf(adapter, { first, second, nearClock: undefined })
        for (const key of KEYS) {
          for (const version of [1, 2]) {
            await pair.write(key, version)
            const written = await pair.written(version)
            expect(await pair.read(key)).toBeOneOf(name === RENDERS_AGAIN ? [written, undefined] : [written])
          }
          await pair.invalidate(key)
          expect(await pair.read(key)).toBeUndefined()
        }
        expect(pair.reports).toEqual([])
      }),
    )

    it('followers keep invalidating and serving entries, and take over from each other', () =>
      withFollowers({ servers: 2 }, async (fleet) => {
        await fleet.start(3)
        fail(fleet.testbed.nodes[index]!)
        await fleet.testbed.sleep(4000)
        const { cache, follower } = fleet.processes[0]!
        const read = (value: string) => cache.getOrSet('user', () => value, { tags: follower.table('users') })
        expect([await read('old'), await read('unused')]).toEqual(['old', 'old'])
        fleet.commits++
        await follower.sync()
        expect([await read('new'), await read('unused')]).toEqual(['new', 'new'])

        fleet.stall(1)
        expect((await fleet.pollersDuring(1000)).length).toBeGreaterThan(1)
      }))
  })
})
