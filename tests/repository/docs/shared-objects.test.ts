/** The objects that docs/rare-cases.md says callers of a shared cache still share. */
import { expect, it } from 'vitest'
import { onOneServer } from '#kit/simulated/one-server.js'

it('callers that share a load receive the same error', () =>
  onOneServer({}, async ({ cache, sleep }) => {
    const load = () => sleep(50).then(() => Promise.reject(new Error('the database is down')))
    const [first, second] = await Promise.all([1, 2].map(() => cache.getOrSet('key', load).catch((error) => error)))
    expect([first.message, second === first]).toEqual(['the database is down', true])
  }))

it('a listener receives the same object as the caller', () =>
  onOneServer({}, async ({ cache }) => {
    const heard: unknown[] = []
    cache.on('hit', (_key, value) => heard.push(value))
    await cache.set('key', { title: 'Hello' })
    expect(await cache.get('key')).toBe(heard[0])
  }))

it('a transaction returns an object that it has already read or written', () =>
  onOneServer({}, async ({ cache }) => {
    await cache.set('read', { title: 'Hello' })
    await cache.transaction(async (txn) => {
      expect(await txn.get('read')).toBe(await txn.get('read'))
      await txn.set('written', { title: 'Draft' })
      expect(await txn.get('written')).toBe(await txn.get('written'))
    })
  }))
