/** Writers still invalidate after you follow the upgrade guide or the memoization guide. */
import { createRequire } from 'node:module'
import { aroundTransaction, TTLCache } from '@mtaio/core'
import { cacheEvict, cachePut, memoize } from '@mtaio/decorators'
import { describe, expect, it, vi } from 'vitest'
import { blockWith, evaluate } from '../printed.js'
import { runRecipe, spanWith } from '../run-recipe.js'

const { z } = createRequire(new URL('../../../../packages/core/package.json', import.meta.url))('zod')

const MEMOIZATION = '../packages/decorators/README.md'
const REFERENCE = 'memoization-reference.md'

/** A transaction's uncommitted rows. */
type Session = Map<string, string>

const optionIn = (page: string, text: string) => evaluate<object>(`return { ${spanWith(page, text)} }`, {})

describe.each([
  ['cacheEvict', cacheEvict],
  ['cachePut', cachePut as typeof cacheEvict],
])('%s', (_name, writer) => {
  describe.each([
    { page: 'upgrading.md', readerHasKey: true },
    { page: REFERENCE, readerHasKey: false },
  ])('with a database session, as in $page', ({ page, readerHasKey }) => {
    async function start({ writerHasWhen = false } = {}) {
      const [when, key] = [await optionIn(page, '!session'), await optionIn(REFERENCE, 'key: (id) => id')]
      const cache = new TTLCache()
      const rows = new Map([['7', 'Ada']])
      const read = async (id: string, session?: Session) => (session ?? rows).get(id)
      const write = async (id: string, session: Session) => session.set(id, 'Grace').get(id)
      const find = memoize(cache, read, { namespace: 'find', ...when, ...(readerHasKey && key) })
      const rename = writer(cache, { namespace: 'find', ...key, ...(writerHasWhen && when) })(write)
      const renameAnd = (ending: string) =>
        aroundTransaction(cache, async () => {
          const session = new Map(rows)
          await rename('7', session)
          expect(await find('7', session)).toBe('Grace')
          if (ending === 'commit') rows.set('7', session.get('7')!)
        })
      await find('7')
      return { find, renameAnd }
    }

    it.each([
      ['commit', 'Grace'],
      ['rollback', 'Ada'],
    ])('after a %s, the reader returns %s', async (ending, expected) => {
      const { find, renameAnd } = await start()
      await renameAnd(ending)
      expect(await find('7', new Map([['7', 'uncommitted']]))).toBe('uncommitted')
      expect(await find('7')).toBe(expected)
    })

    it("leaves the old row cached if it copies the reader's when", async () => {
      const { find, renameAnd } = await start({ writerHasWhen: true })
      await renameAnd('commit')
      expect(await find('7')).toBe('Ada')
    })
  })

  it("with the reader's keyThis, affects only its own instance's results", async () => {
    const cache = new TTLCache()
    const options = { namespace: 'find', keyThis: (self: { tenant: string }) => self.tenant }
    let name = 'Ada'
    const find = memoize(cache, async (_id: string) => name, options)
    const rename = writer(cache, { ...options, key: (id: string) => id })(async (_id: string) => (name = 'Grace'))
    const services = ['acme', 'globex'].map((tenant) => ({ tenant, find, rename }))
    const findInBoth = () => Promise.all(services.map((service) => service.find('7')))
    await findInBoth()
    await services[0].rename('7')
    expect(await findInBoth()).toEqual(['Grace', 'Ada'])
  })
})

it("findProfile's key matches any form of its query, and its tag covers every locale", async () => {
  class ProfileDto {
    id = '7'
  }
  const cache = new TTLCache()
  const find = vi.fn(async () => 'old')
  const { findProfile } = await runRecipe(blockWith(MEMOIZATION, 'findProfile'), { cache, db: { profiles: { find } } })
  const queries = [new ProfileDto(), { id: 7, locale: 'en', name: 'Ada' }, { id: '7', locale: 'de' }, { id: 8 }]
  const readAll = () => Promise.all(queries.map((query) => findProfile(query)))
  await readAll()
  find.mockResolvedValue('new')
  await findProfile.invalidate({ id: 7 })
  expect(await readAll()).toEqual(['new', 'new', 'old', 'old'])
  await cache.deleteByTag('user:7')
  expect(await readAll()).toEqual(['new', 'new', 'new', 'old'])
})

describe("the memoization guide's writers", () => {
  function setUp() {
    const cache = new TTLCache()
    const users = new Map(['7', '8', '9'].map((id) => [id, { id, name: 'Ada' }]))
    const load = vi.fn(async (id: string) => users.get(id) ?? null)
    const findUser = memoize(cache, load, { namespace: 'findUser' })
    const listUsers = memoize(cache, async () => [...users.keys()], { namespace: 'listUsers', tags: ['users'] })
    return { cache, users, load, findUser, listUsers }
  }

  it('rename removes a result', async () => {
    const { cache, users } = setUp()
    const { Users } = await runRecipe(blockWith(MEMOIZATION, 'class Users'), { cache, users })
    const service = new Users()
    await service.find('7')
    await service.rename('7', 'Edith')
    expect(await service.find('7')).toEqual({ id: '7', name: 'Edith' })
  })

  it("save replaces a result, and the reader's schema hides the columns that it doesn't list", async () => {
    const cache = new TTLCache()
    const find = vi.fn(async (id: string) => ({ id, name: 'Ada', country: 'UK' }))
    const save = async (user: object) => ({ ...user, salary: 100 })
    const { Authors } = await runRecipe(blockWith(MEMOIZATION, 'class Authors'), {
      cache,
      z,
      db: { users: { find, save } },
    })
    const service = new Authors()
    expect(await service.find('7')).toEqual({ id: '7', name: 'Ada' })
    await service.save({ id: '7', name: 'Grace' })
    expect(await service.find('7')).toEqual({ id: '7', name: 'Grace' })
    expect(find).toHaveBeenCalledTimes(1)
  })

  it('remove and create evict their rows and the list, and leave other rows cached', async () => {
    const { cache, users, load, findUser, listUsers } = setUp()
    const names = { cache, users, findUser, listUsers, crypto: { randomUUID: () => 'new' } }
    const { Accounts } = await runRecipe(blockWith(MEMOIZATION, 'class Accounts'), names)
    const readAll = async () => [
      await listUsers(),
      ...(await Promise.all(['7', '8', '9', 'new'].map((id) => findUser(id)))),
    ]
    await readAll()
    await new Accounts().remove(['7', '8'])
    expect(await readAll()).toEqual([['9'], null, null, users.get('9'), null])
    await new Accounts().create('Grace')
    expect(await readAll()).toEqual([['9', 'new'], null, null, users.get('9'), { id: 'new', name: 'Grace' }])
    expect(load.mock.calls.filter(([id]) => id === '9')).toHaveLength(1)
  })

  it('the decorator with a tag evicts a list', async () => {
    const { cache, users, listUsers } = setUp()
    const code = `class Admin {\n${spanWith(MEMOIZATION, '@cacheEvict(cache')} async clear() { users.clear() }\n}`
    const { Admin } = await runRecipe(code, { cache, users })
    await listUsers()
    await new Admin().clear()
    expect(await listUsers()).toEqual([])
  })
})
