/** Type tests for `entryOf` under both conventions. `src/types.deep.test.ts` compiles this file, but it never runs. */
import { TTLCache } from '@mtaio/core'
import { cacheEvict, cachePut, entryOf, memoize, withCache } from '../src/index.js'

interface User {
  id: number
  team: string
}

const cache = new TTLCache()
declare const row: User
const findUser = memoize(cache, async (_id: number) => row)
const countUsers = memoize(cache, () => 1)

class Teams {
  @withCache(cache)
  async size(_team: string): Promise<number> {
    return 1
  }
}

export class Users {
  readonly teams: Teams = new Teams()

  @withCache(cache)
  async find(_id: number): Promise<User | null> {
    return row
  }

  @withCache(cache)
  async translate(_id: number, _locale = 'en'): Promise<string> {
    return ''
  }

  @withCache(cache)
  get newest(): Promise<User> {
    return this.page(0)
  }

  @withCache(cache)
  private async page(_number: number): Promise<User> {
    return row
  }

  @cacheEvict((self, user) => entryOf(self, 'find', user.id))
  @cacheEvict((self, user) => [entryOf(self, 'newest'), entryOf(self.teams, 'size', user.team), entryOf(countUsers)])
  @cacheEvict((self, { id }) => [entryOf(self, 'translate', id, 'de'), entryOf(self, 'translate', id, undefined)])
  @cacheEvict((self) => entryOf(self, self.page, 0))
  async rename(_user: User, _name: string): Promise<void> {}

  @cacheEvict((_self, ids) => ids.map((id) => entryOf(findUser, id)))
  async remove(_ids: number[]): Promise<void> {}

  @cacheEvict({
    result: (self, created, team) => [entryOf(self, 'find', created.id), entryOf(self.teams, 'size', team)],
  })
  async create(_team: string): Promise<User> {
    return row
  }

  @cachePut((self, user) => entryOf(self, 'find', user.id))
  async save(user: User): Promise<User> {
    return user
  }

  @cacheEvict((self, id) => entryOf(self, 'count', id))
  static async reset(_id: number): Promise<void> {}

  @withCache(cache)
  static async count(_id: number): Promise<number> {
    return 1
  }

  // @ts-expect-error The row isn't its ID.
  @cacheEvict((self, user) => entryOf(self, 'find', user))
  // @ts-expect-error The ID is missing.
  @cacheEvict((self) => entryOf(self, 'find'))
  // @ts-expect-error The reader has one parameter.
  @cacheEvict((self, user) => entryOf(self, 'find', user.id, user.team))
  // @ts-expect-error An optional argument is required.
  @cacheEvict((self, user) => entryOf(self, 'translate', user.id))
  // @ts-expect-error The name is misspelled.
  @cacheEvict((self, user) => entryOf(self, 'fnid', user.id))
  // @ts-expect-error The field is misspelled.
  @cacheEvict((self, user) => entryOf(self, 'find', user.userId))
  // @ts-expect-error The function takes a number.
  @cacheEvict((_self, user) => entryOf(findUser, user.team))
  // @ts-expect-error The function's ID is missing.
  @cacheEvict(() => entryOf(findUser))
  // @ts-expect-error This is a real call.
  @cacheEvict((self, user) => self.find(user.id))
  // @ts-expect-error The callback can't be async.
  @cacheEvict(async (self, user) => entryOf(self, 'find', user.id))
  // @ts-expect-error The result has no such field.
  @cacheEvict({ result: (self, created) => entryOf(self, 'find', created.userId) })
  async mistaken(user: User): Promise<User> {
    return user
  }

  // @ts-expect-error The result isn't the reader's.
  @cachePut((self, user) => entryOf(self, 'find', user.id))
  async saveCount(_user: User): Promise<number> {
    return 1
  }
}

export class Repository<Row extends { id: number }> {
  @withCache(cache)
  async find(_id: number): Promise<Row | null> {
    return null
  }

  @cachePut((self, row) => entryOf(self, 'find', row.id))
  async save(row: Row): Promise<Row> {
    return row
  }
}

export const rename: (id: number, name: string) => Promise<string> = cacheEvict((_self, id: number) =>
  entryOf(findUser, id),
)(async (_id: number, name: string) => name)

// @ts-expect-error The function takes a string.
cacheEvict((_self, id: number) => entryOf(findUser, id))(async (id: string) => id)
