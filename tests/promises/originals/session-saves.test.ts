/** A save reads its session again. Reusing the request's earlier read would be faster, but wrong in these cases. */
import { promisify } from 'node:util'
import type { Cache } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import { expect, it } from 'vitest'
import { onOneServer } from '#kit/simulated/one-server.js'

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
