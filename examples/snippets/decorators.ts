/** Memoizing functions and methods in any cache, using standard decorators. */
import { TTLCache } from '@mtaio/core'
import { cacheEvict, entryOf, memoize, withCache } from '@mtaio/decorators'

const cache = new TTLCache<string>({ maxSize: 1000 })
let runs = 0

const expensiveOperation = memoize(cache, async function expensiveOperation(param: string): Promise<string> {
  runs++
  return `result of ${param}`
})

console.log(await expensiveOperation('a')) // → result of a
console.log(await expensiveOperation('a')) // → result of a
console.log(runs) // → 1

await expensiveOperation.invalidate('a')
await expensiveOperation('a')
console.log(runs) // → 2

class Users {
  constructor(readonly tenant: string) {}

  // `keyThis` lets the instances of one tenant share their results.
  @withCache(cache, { ttl: '5m', keyThis: (self: Users) => self.tenant })
  async find(id: number): Promise<string> {
    runs++
    return `user ${id}`
  }

  // `entryOf` names the call that this method makes stale.
  @cacheEvict((self, id) => entryOf(self, 'find', id))
  async rename(id: number, name: string): Promise<string> {
    return `user ${id} is now ${name}`
  }
}

const users = new Users('acme')
// Concurrent calls share one run.
console.log((await Promise.all([users.find(1), users.find(1)])).join(', ')) // → user 1, user 1
console.log(runs) // → 3

await new Users('globex').find(1)
console.log(runs) // → 4

await users.rename(1, 'Ada')
await users.find(1)
console.log(runs) // → 5
