/** Memoized functions warn about shared results only if they can get each other's, which a test suite's can't. */
import type { Cache } from '@mtaio/core'
import { invalidateAll, memoize, withCache } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { BACKENDS } from '#kit/clients/backends.js'
import { openCache } from '#kit/clients/open-cache.js'
import { startNodes } from '#kit/servers/started-nodes.js'

let warnings: string[]
let names = 0

beforeEach(() => {
  warnings = []
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((text) => void warnings.push(String(text)))
  return () => spy.mockRestore()
})

/** Gives a class or function a new name, because a process warns only once about each. */
const renamed = <F extends object>(named: F): F => Object.defineProperty(named, 'name', { value: `Named${++names}` })

type Read = () => Promise<string>

/** Each program returns Ada's and Bob's reads, which have the same key. */
const PROGRAMS: Record<string, (cache: Cache) => Read[]> = {
  fields(cache) {
    class Session {
      constructor(readonly user: string) {}
      me = memoize(cache, async () => this.user, { namespace: 'field' })
    }
    renamed(Session)
    return [new Session('Ada'), new Session('Bob')].map((session) => () => session.me())
  },
  methods(cache) {
    class Session {
      constructor(readonly user: string) {}
      async me(): Promise<string> {
        return this.user
      }
    }
    const method = Object.getOwnPropertyDescriptor(renamed(Session).prototype, 'me')!
    withCache(cache)(Session.prototype, 'me', method)
    Object.defineProperty(Session.prototype, 'me', method)
    return [new Session('Ada'), new Session('Bob')].map((session) => () => session.me())
  },
  functions(cache) {
    const reads: Read[] = [async () => 'Ada', async () => 'Bob']
    return reads.map((read) => memoize(cache, renamed(read), { namespace: 'function' }))
  },
}

describe.each(BACKENDS.filter(([name]) => name !== 'SQLite'))('in %s', (_, urlOf) => {
  async function open(enabled: boolean): Promise<Cache> {
    const cache = createCache(await urlOf(), { enabled, operationTimeout: '30s' })
    onTestFinished(() => cache.close())
    return cache
  }

  describe.each(Object.entries(PROGRAMS))('two %s with the same key', (_, program) => {
    it.each(['cache', 'parent namespace'])('warn only if the %s is not cleared between their calls', async (what) => {
      const cache = await open(true)
      const [ada, bob] = program(what === 'cache' ? cache : cache.namespace('app'))
      await ada!()
      await cache.clear()
      expect([await bob!(), warnings]).toEqual(['Bob', []])
      expect([await ada!(), warnings.length]).toEqual(['Bob', 1])
    })

    it('still warn if another namespace is cleared', async () => {
      const cache = await open(true)
      const [ada, bob] = program(cache)
      await ada!()
      await cache.namespace('other').clear()
      expect([await bob!(), warnings.length]).toEqual(['Ada', 1])
    })

    it('are quiet if the cache is disabled', async () => {
      const reads = program(await open(false))
      expect([await Promise.all(reads.map((read) => read())), warnings]).toEqual([['Ada', 'Bob'], []])
    })
  })
})

it('instances are quiet if invalidateAll runs between their calls', async () => {
  const cache = createCache('memory:')
  class Account {
    constructor(readonly user: string) {}
    me = memoize(cache, async () => this.user, { namespace: 'reset' })
  }
  const [ada, bob] = [new Account('Ada'), new Account('Bob')]
  await ada.me()
  await invalidateAll(ada.me)
  expect([await bob.me(), warnings]).toEqual(['Bob', []])
  expect([await ada.me(), warnings.length]).toEqual(['Bob', 1])
})

it('two services share the results of functions with one name only if their code is the same', async () => {
  const nodes = await startNodes(1)
  const inService = (findById: (id: string) => Promise<string>) =>
    memoize(openCache(nodes, { operationTimeout: 30 }), findById)
  const users = (by: string) => ({ findById: async (id: string) => `user ${id} by ${by}` })
  const orders = { findById: async (id: string) => `order ${id}` }
  await inService(users('first').findById)('7')
  expect(await inService(users('second').findById)('7')).toBe('user 7 by first')
  expect(await inService(orders.findById)('7')).toBe('order 7')
})
