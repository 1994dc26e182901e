/**
 * Using `withCache` with `experimentalDecorators`, as in Angular, NestJS, and TypeORM. See this folder's tsconfig.json.
 */
import { TTLCache } from '@mtaio/core'
import { withCache } from '@mtaio/decorators'

const cache = new TTLCache<string>({ maxSize: 1000 })
let runs = 0

class Users {
  constructor(readonly tenant: string) {}

  // `keyThis` lets the instances of one tenant share their results.
  @withCache(cache, { ttl: '5m', keyThis: (self: Users) => self.tenant })
  async find(id: number): Promise<string> {
    runs++
    return `user ${id}`
  }

  @withCache(cache, { keyThis: (self: Users) => self.tenant })
  get newest(): Promise<string> {
    runs++
    return Promise.resolve('user 3')
  }
}

const users = new Users('acme')
console.log(await users.find(1)) // → user 1
console.log(await users.find(1)) // → user 1
console.log(await users.find(2)) // → user 2
console.log(await users.newest) // → user 3
console.log(await users.newest) // → user 3
console.log(runs) // → 3

await new Users('globex').find(1)
console.log(runs) // → 4
