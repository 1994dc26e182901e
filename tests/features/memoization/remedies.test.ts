/** Each test triggers a message, and then does what it says. */
import { aroundTransaction, TTLCache } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { cachedMethod, cacheEvict, cachePut, memoize, withCache } from '../../../packages/decorators/src/index.js'

interface User {
  id: number
  name: string
}

async function setUp() {
  const cache = new TTLCache<any>()
  const sessions = cache.namespace('sessions', { originals: true })
  await sessions.set('ada', 'token')
  const rows = new Map<number, User>([[7, { id: 7, name: 'Ada' }]])
  const findUser = memoize(cache, async (id: number) => rows.get(id), { namespace: 'findUser', tags: () => ['users'] })
  await findUser(7)
  const save = async (user: User): Promise<User> => {
    rows.set(user.id, user)
    return user
  }
  return { cache, sessions, findUser, save }
}

describe('following an error message', () => {
  it.each([
    ['pass `namespace` and `all: true`', { namespace: 'findUser', all: true }],
    ['pass only `tags`', { tags: () => ['users'] }],
  ])('makes cacheEvict remove the result and keep sessions: %s', async (remedy, options) => {
    const { cache, sessions, findUser, save } = await setUp()
    expect(() => cacheEvict(cache, {})).toThrow(remedy)

    await cacheEvict(cache, options)(save)({ id: 7, name: 'Bob' })
    expect(await findUser(7)).toEqual({ id: 7, name: 'Bob' })
    expect(await sessions.get('ada')).toBe('token')
  })

  it('makes cachePut replace the result of a reader that takes other arguments', async () => {
    const { cache, findUser, save } = await setUp()
    expect(() => cachePut(cache, save as never)).toThrow('cachePut(cache, { namespace, key })(fn)')
    expect(() => cachePut(cache, {} as never)).toThrow("{ namespace: 'findUser', key: (user) => user.id }")

    await cachePut(cache, { namespace: 'findUser', key: (user: User) => user.id })(save)({ id: 7, name: 'Bob' })
    expect(await findUser(7)).toEqual({ id: 7, name: 'Bob' })
  })

  it('makes cacheEvict remove the result after the commit if it gets a database session', async () => {
    const { cache, findUser, save } = await setUp()
    const [session, rename] = [new WeakMap(), async (_id: number, _session: object) => {}]
    const failed = (async () => cacheEvict(cache, { namespace: 'findUser' })(rename)(7, session))()
    await expect(failed).rejects.toThrow(/\(id\) => id.*aroundTransaction/)
    await expect(failed).rejects.not.toThrow('when')

    await aroundTransaction(cache, async () => {
      await cacheEvict(cache, { namespace: 'findUser', key: (id: number) => id })(rename)(7, session)
      await findUser(7)
      await save({ id: 7, name: 'Bob' })
    })
    expect(await findUser(7)).toEqual({ id: 7, name: 'Bob' })
  })

  it("answers every visitor if a handler gets a request's context", async () => {
    const { cache, findUser } = await setUp()
    const sent: unknown[] = []
    const context = { id: 7, send: (body: unknown) => sent.push(body) }
    const handle = async ({ id, send }: typeof context) => send(await findUser(id))
    await expect(memoize(cache, handle)(context)).rejects.toThrow(/only plain values.*no request.*pass `key`/)

    await Promise.all([handle(context), handle(context)])
    expect(sent).toHaveLength(2)
  })

  it('invalidates a method that another decorator has renamed', async () => {
    let loads = 0
    class Users {
      declare count: () => Promise<number>
    }
    const descriptor = { value: async () => ++loads }
    withCache(new TTLCache<number>())(Users.prototype, 'count', descriptor)
    Object.defineProperty(Users.prototype, 'count', descriptor)
    const users = new Users()
    await users.count()
    expect(() => Object(users.count).invalidate()).toThrow("cachedMethod(instance, 'count')")

    await cachedMethod(users, 'count').invalidate()
    expect(await users.count()).toBe(2)
  })
})
