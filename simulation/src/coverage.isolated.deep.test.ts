/** Fails if the simulator never uses an API method or option. The names come from the interfaces that declare them. */
import { readFileSync } from 'node:fs'
import { aroundTransaction, verifyHits } from '@mtaio/core'
import { cacheEvict, cachePut, invalidateAll, withCache } from '@mtaio/decorators'
import ts from 'typescript'
import { beforeAll, expect, it, vi } from 'vitest'
import type { SimulatedClient } from './deployments/client.js'
import { simulate } from './index.js'

const used = new Set<string>()

/** Records the methods and options used on an object, and on the objects that it returns. */
function watched<T extends object>(kind: string, target: T): T {
  return new Proxy(target, {
    get(_, name) {
      const member = Reflect.get(target, name)
      if (typeof member !== 'function' || name === 'constructor') {
        if (kind === 'context') used.add(`context.${String(name)}`)
        return member
      }
      return (...args: unknown[]) => {
        used.add(`${kind}.${String(name)}`)
        noteOptions(String(name), args)
        if (typeof args[2] === 'string') used.add(`${String(name)} with a bare TTL`)
        const result = member.apply(
          target,
          args.map((arg) => watchedCallback(String(name), arg)),
        )
        if (name === 'namespace' || name === 'with') return watched('cache', result)
        return name === 'transaction' && args.length === 0 ? watched('txn', result) : result
      }
    },
  })
}

function watchedCallback(call: string, arg: unknown): unknown {
  if (typeof arg !== 'function' || (call !== 'transaction' && call !== 'getOrSet')) return arg
  return (given: object) => arg(watched(call === 'transaction' ? 'txn' : 'context', given))
}

function noteOptions(call: string, args: readonly unknown[]): void {
  for (const arg of args) {
    if (typeof arg !== 'object' || arg === null) continue
    for (const [name, value] of Object.entries(arg)) if (value !== undefined) used.add(`${call}.${name}`)
  }
}

vi.mock('@mtaio/core', { spy: true })
vi.mock('@mtaio/decorators', { spy: true })

const CACHE = 'core/src/api/cache.ts'
const OPTIONS = 'core/src/api/options.ts'
const LOADING = [OPTIONS, 'LoadingOptions', 'GetOrSetOptions']

/** The source file and interfaces that declare each group of methods or options. */
const API: Record<string, string[][]> = {
  cache: [
    [CACHE, 'Cache'],
    ['distributed/src/shared-cache/types.ts', 'SharedCache'],
  ],
  txn: [[CACHE, 'Transaction']],
  context: [[OPTIONS, 'LoadContext']],
  set: [[OPTIONS, 'SetOptions']],
  increment: [[OPTIONS, 'IncrementOptions']],
  entries: [[OPTIONS, 'IterationOptions']],
  namespace: [[OPTIONS, 'NamespaceOptions']],
  transaction: [[OPTIONS, 'TransactionOptions']],
  getOrSet: [LOADING],
  getOrSetMany: [LOADING],
  with: [[OPTIONS, 'ConsistencyOptions', 'CallOptions']],
  withCache: [
    [OPTIONS, 'LoadingOptions'],
    ['decorators/src/types.ts', 'CallOptions'],
  ],
  cacheEvict: [['decorators/src/writes/put-and-evict.ts', 'CacheEvictOptions']],
  constructor: [['distributed/src/shared-cache/options.ts', 'SharedCacheOptions']],
}

/** The methods and options that histories don't use, and why. */
const LEFT_OUT: Record<string, string> = {
  'cache.resetStats': 'the recorder tells by a counter whether a call went on without the cache',
  'withCache.allowUndefined': 'it is no option there: a function may always return undefined',
  'constructor.namespace': 'it only spells the keys',
  'constructor.classes': 'it only converts values',
  'constructor.enabled': 'a cache that stores nothing has no history',
  'constructor.clock': 'every history has its virtual one',
}

function membersOf([path, ...interfaces]: string[]): string[] {
  const text = readFileSync(new URL(`../../packages/${path}`, import.meta.url), 'utf8')
  const { statements } = ts.createSourceFile(path!, text, ts.ScriptTarget.Latest, true)
  return interfaces.flatMap((name) => {
    const declared = statements.filter(ts.isInterfaceDeclaration).find((each) => each.name.text === name)
    expect(declared, `${name} in ${path}`).toBeDefined()
    return declared!.members.map((member) => member.name!.getText())
  })
}

const NAMES = Object.entries(API).flatMap(([kind, places]) =>
  places.flatMap(membersOf).map((name) => `${kind}.${name}`),
)

beforeAll(async () => {
  const watch = (client: SimulatedClient): void => {
    noteOptions('constructor', [client.settings])
    Object.assign(client, { cache: watched('cache', client.cache) })
  }
  const mutation = { name: 'watch', says: 'nothing is wrong', client: watch }
  await simulate({ seeds: 400, most: 400, scenario: 'all calls: near cache', mutation })
  await simulate({ seeds: 4, most: 4, scenario: 'slow link', mutation })
  await simulate({ seeds: 4, most: 4, scenario: 'result tags', mutation })
  for (const [name, decorator] of Object.entries({ withCache, cacheEvict })) {
    for (const args of vi.mocked(decorator).mock.calls) noteOptions(name, args.slice(1))
  }
})

it("simulations use every API method and option that isn't explicitly excluded", () => {
  expect([...new Set(NAMES)].filter((name) => !used.has(name) && !(name in LEFT_OUT))).toEqual([])
})

it('simulations call withCache, cachePut, cacheEvict, invalidateAll, aroundTransaction, and verifyHits', () => {
  for (const each of [withCache, cachePut, cacheEvict, invalidateAll, aroundTransaction, verifyHits])
    expect(each).toHaveBeenCalled()
})

it('simulations pass a bare TTL, and tags as both an array and a function', () => {
  for (const call of ['getOrSet', 'getOrSetMany']) expect(used).toContain(`${call} with a bare TTL`)
  for (const decorator of [withCache, cachePut, cacheEvict]) {
    const forms = vi.mocked(decorator).mock.calls.map(([, options]) => typeof options?.tags)
    expect(forms).toEqual(expect.arrayContaining(['object', 'function']))
  }
})

it('every method or option on the exclusion list exists and is unused by simulations', () => {
  expect(Object.keys(LEFT_OUT).filter((name) => !NAMES.includes(name) || used.has(name))).toEqual([])
})
