/** A save reuses its request's read, so that a redirect doesn't overtake it. The session may have changed since. */
import { promisify } from 'node:util'
import type { Cache } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import { expect, it } from 'vitest'
import { onOneServer } from '#kit/simulated/one-server.js'
import { inScenario, ONE_SERVER, REDIS_CLUSTER } from '#kit/simulated/scenario.js'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'

const SESSION = { cookie: {}, user: 'ada' }

function storeOf(cache: Cache) {
  const store: any = new SessionStore(cache)
  const method = (name: string) => promisify(store[name].bind(store))
  return { get: method('get'), set: method('set'), touch: method('touch'), destroy: method('destroy') }
}

it("a request in flight doesn't restore a session whose tombstone was evicted", () =>
  onOneServer({}, async ({ cache, other, node }) => {
    const [first, second] = [storeOf(cache), storeOf(other)]
    await first.set('id', SESSION)
    const loaded = await first.get('id')
    await second.destroy('id')
    expect(node.execute(['DEL', 'mtaio/app/session:id'])).toBe(1)
    await first.set('id', Object.assign(loaded, { cart: 'tea' }))
    expect(await second.get('id')).toBeNull()
  }))

it('a save is stored if another process has renewed the session, and the server then stalls for 900 ms', () =>
  onOneServer({}, async ({ cache, other, node, sleep }) => {
    const [first, second] = [storeOf(cache), storeOf(other)]
    await first.set('id', SESSION)
    const loaded = await first.get('id')
    await sleep(1000)
    await second.touch('id', await second.get('id'))
    node.process.stop()
    const resuming = sleep(900).then(() => node.process.resume())
    await Promise.all([first.set('id', Object.assign(loaded, { cart: 'tea' })), resuming])
    expect(await second.get('id')).toMatchObject({ cart: 'tea' })
  }))

type Store = ReturnType<typeof storeOf>

const renew = async (store: Store) => store.touch('id', await store.get('id'))
const save = async (store: Store, cart = 'coffee') => store.set('id', Object.assign(await store.get('id'), { cart }))
const isScript = ([name]: readonly unknown[]) => name === 'EVALSHA'

it.each([
  ['nothing', 1, 1, async () => {}],
  ['a renewal', 1, 1, renew],
  ['another save', 1, 2, save],
  ['nothing', 2, 3, async () => {}],
])('after %s, a save on %i servers takes %i round trips', (_name, servers, trips, meanwhile) =>
  inVirtualTime({ servers }, async (testbed) => {
    const [first, second] = [storeOf(testbed.client('first').cache), storeOf(testbed.client('second').cache)]
    await first.set('id', SESSION)
    await testbed.sleep(1000)
    const loaded = await first.get('id')
    await meanwhile(second)
    testbed.network.useLink({ roundTrip: 40, operationTimeout: 2000 })
    let isSaved = false
    void first.set('id', Object.assign(loaded, { cart: 'tea' })).then(() => (isSaved = true))
    await testbed.sleep(40 * trips - 20)
    expect(isSaved).toBe(false)
    await testbed.sleep(40)
    expect([isSaved, (await second.get('id')).cart]).toEqual([true, 'tea'])
  }),
)

it.each([ONE_SERVER, REDIS_CLUSTER])('on $name, a request that follows a redirect sees the unawaited save', (where) =>
  inScenario(where, async ({ testbed, cache, other }) => {
    const [first, second] = [storeOf(cache), storeOf(other)]
    await first.set('id', SESSION)
    testbed.network.useLink({ roundTrip: 40, operationTimeout: 2000 })
    for (const cart of ['tea', 'coffee', 'milk']) {
      const saving = first.set('id', Object.assign(await first.get('id'), { cart }))
      // The browser follows the redirect in less than a round trip to Redis.
      await testbed.sleep(5)
      expect(await second.get('id')).toMatchObject({ cart })
      await saving
    }
  }),
)

it('keeps only the latest 1,000 reads, because a WebSocket never saves its session', () =>
  onOneServer({}, async ({ cache, node }) => {
    const store = storeOf(cache)
    const ids = Array.from({ length: 1001 }, (_, i) => `id ${i}`)
    await Promise.all(ids.map((id) => store.set(id, SESSION)))
    const oldest = await store.get('id 0')
    const [second] = await Promise.all(ids.slice(1).map((id) => store.get(id)))
    const firstCommandOf = async (id: string, session: object) => {
      const names: unknown[] = []
      node.mishapOf = (command) => void (command.includes(`mtaio/app/session:${id}`) && names.push(command[0]))
      await store.set(id, session)
      return names[0]
    }
    expect([await firstCommandOf('id 1', second), await firstCommandOf('id 0', oldest)]).toEqual(['EVALSHA', 'MGET'])
  }))

it("a request in flight doesn't restore a session that was expired", () =>
  onOneServer({}, async ({ cache, other }) => {
    const store = storeOf(cache)
    await store.set('id', SESSION)
    const loaded = await store.get('id')
    await other.namespace('session').expire('id')
    await store.set('id', Object.assign(loaded, { cart: 'tea' }))
    expect(await store.get('id')).toBeNull()
  }))

it('a save succeeds if its first write arrives after the read beside it, and its reply is lost', () =>
  onOneServer({}, async ({ cache, node, sleep }) => {
    const store = storeOf(cache)
    await store.set('id', SESSION)
    let scripts = 0
    node.mishapOf = (command) => (isScript(command) && ++scripts <= 2 ? { delay: 10, lostReply: 'hang-up' } : undefined)
    await save(store, 'tea')
    await sleep(100)
    expect(await store.get('id')).toMatchObject({ cart: 'tea' })
  }))

it("a save that arrives late doesn't undo a later one", () =>
  onOneServer({}, async ({ cache, other, node, sleep }) => {
    const [first, second] = [storeOf(cache), storeOf(other)]
    await first.set('id', SESSION)
    node.mishapOf = (command) => (isScript(command) ? { delay: 5000 } : undefined)
    await expect(save(first, 'tea')).rejects.toThrow()
    node.mishapOf = undefined
    await save(second)
    await sleep(8000)
    expect(await second.get('id')).toMatchObject({ cart: 'coffee' })
  }))

it("two saves with different reads don't restore a session whose tombstone is gone", () =>
  inVirtualTime({ servers: 1 }, async (testbed) => {
    const [first, second] = [storeOf(testbed.client('first').cache), storeOf(testbed.client('second').cache)]
    await first.set('id', SESSION)
    const earlier = await first.get('id')
    await save(second)
    const later = await second.get('id')
    expect(testbed.nodes[0]!.execute(['DEL', 'mtaio/session:id'])).toBe(1)
    await first.set('id', earlier)
    await second.set('id', later)
    expect(await second.get('id')).toBeNull()
  }))

it("a save doesn't undo the logout of a lost session that was created just after a clear", () =>
  inVirtualTime({ servers: 1 }, async (testbed) => {
    const { cache } = testbed.client('first')
    const [first, second] = [storeOf(cache), storeOf(testbed.client('second').cache)]
    await cache.namespace('pages').set('home', 'html')
    await cache.namespace('pages').clear()
    await first.set('id', SESSION)
    const loaded = await first.get('id')
    await testbed.sleep(300)
    expect(testbed.nodes[0]!.execute(['DEL', 'mtaio/session:id'])).toBe(1)
    await second.destroy('id')
    await first.set('id', loaded)
    expect(await second.get('id')).toBeNull()
  }))
