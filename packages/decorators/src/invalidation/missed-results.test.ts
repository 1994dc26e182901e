/** A write that misses its reader's results causes one warning, whose advice works. Correct programs cause none. */
import { TTLCache } from '@mtaio/core'
import { beforeEach, describe, expect, it, vi } from 'vitest'

type Call = (...args: any[]) => Promise<unknown>

let mtaio: typeof import('../index.js')
let cache: TTLCache
let warnings: string[]
let namespace: string
let tests = 0
/** The only row in the database. */
let row: string

// A process warns about at most ten namespaces, so the count has to restart.
beforeEach(async () => {
  if (tests++ % 10 === 0) vi.resetModules()
  mtaio = await import('../index.js')
  cache = new TTLCache()
  namespace = `user${tests}`
  row = 'old'
  warnings = []
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((text) => void warnings.push(String(text)))
  return () => spy.mockRestore()
}, 60_000)

const load: Call = async (..._args) => row
const save: Call = async (..._args) => (row = 'new')
const bare = (fields: object): object => Object.assign(Object.create(null), fields)
const itself = (argument: unknown): unknown => argument

class Query {
  id = '7'
}

function expectWarning(...parts: string[]): void {
  expect(warnings).toHaveLength(1)
  for (const part of parts) expect(warnings[0]).toContain(part)
}

/** Starts over after a change to the program. Its new namespace would get its own warning. */
function restart(): void {
  namespace += 'Fixed'
  row = 'old'
  warnings.length = 0
}

describe.each(['invalidate', 'refresh', 'cachePut', 'cacheEvict'] as const)('%s', (name) => {
  /** Reads, writes twice, and returns what the same read gives afterward. */
  async function readAfterWrite(read: unknown[], written: unknown, key?: (argument: any) => unknown, reader = load) {
    const find = mtaio.memoize(cache, reader, { namespace, key })
    const options = { namespace, key: key ?? itself }
    const writers: Record<typeof name, Call> = {
      invalidate: find.invalidate,
      refresh: find.refresh,
      cachePut: mtaio.cachePut(cache, options)(save),
      cacheEvict: mtaio.cacheEvict(cache, options)(save),
    }
    await find(...read)
    row = 'new'
    await writers[name](written)
    await writers[name](written)
    return find(...read)
  }
  const byId = { advice: '(id) => String(id)', key: (id: unknown) => String(id) }
  const byFields = {
    advice: '({ tenant, id }) => [tenant, String(id)]',
    key: ({ tenant, id }: Record<string, unknown>) => [tenant, String(id)],
  }

  it.each([
    ['(string) instead of (number)', ['7'], 7, byId],
    ['(string,{}) instead of (string)', ['7', {}], '7', byId],
    ['([class instance] {"id":string}) instead of ({"id":string})', [new Query()], { id: '7' }, byFields],
    ['({"cursor":undefined,"id":string})', [{ id: '7', cursor: undefined }], { id: '7' }, byFields],
    ['([null prototype] {"id":string}) instead of ({"id":number})', [bare({ id: '7' })], { id: 7 }, byFields],
  ])('warns once if the read had %s, and works with the advised key', async (cause, read, written, { advice, key }) => {
    expect(await readAfterWrite(read, written)).toBe('old')
    expectWarning(`may miss results in '${namespace}'`, cause, advice)
    restart()
    expect([await readAfterWrite(read, written, key), warnings]).toEqual(['new', []])
  })

  it("either reaches the result for a route's parameters or warns", async () => {
    const isRemoval = name === 'invalidate' || name === 'cacheEvict'
    const result = await readAfterWrite([bare({ id: '7' })], { id: '7' })
    expect([result, warnings.length]).toEqual(isRemoval ? ['new', 0] : ['old', 1])
  })

  it('warns if the read mixed both kinds of plain object at one level', async () => {
    await readAfterWrite([{ where: bare({ id: '7' }), select: {} }], { where: { id: '7' }, select: {} })
    expectWarning('"where":[null prototype]')
  })

  it('warns about an ID if the reader destructures an object', async () => {
    await readAfterWrite([{ id: '7' }], '7', undefined, async ({ id }) => [id])
    expectWarning('gets other arguments')
  })

  it.each([
    ['fewer optional filters', { team: 1, status: 'open' }, { team: 1 }],
    ['more optional filters', { team: 1 }, { team: 1, status: 'open' }],
    ['a filter that the read left undefined', { team: 1, status: undefined }, { team: 1, status: 'open' }],
    ['a nested filter', { team: 1 }, { team: 1, status: { not: 'open' } }],
    ['a dictionary in another order', { team: { bob: 2, ada: 1 } }, { team: { ada: 1, bob: 2 } }],
  ])('is quiet about %s', async (_, read, written) => {
    await readAfterWrite([read], written, undefined, async ({ team, status }) => [team, status])
    expect(warnings).toEqual([])
  })
})

describe.each(['cachePut', 'cacheEvict'] as const)('%s without the `keyThis` of its reader', (name) => {
  let tenant = 'acme'
  const keyThis = () => tenant
  const writerWith = (more: object): Call => {
    const options = { namespace, key: itself, ...more }
    return name === 'cachePut' ? mtaio.cachePut(cache, options)(save) : mtaio.cacheEvict(cache, options)(save)
  }

  it('warns, and works once it has the same one', async () => {
    const find = mtaio.memoize(cache, load, { namespace, keyThis })
    await find('7')
    await writerWith({})('7')
    expect(await find('7')).toBe('old')
    expectWarning('`keyThis`: give both the same one')
    await writerWith({ keyThis })('7')
    expect(await find('7')).toBe('new')
  })

  it('warns, and reaches every instance once it evicts by tag', async () => {
    const tags = (id: string) => [`user:${id}`]
    const find = mtaio.memoize(cache, load, { namespace, keyThis, tags })
    for (tenant of ['acme', 'globex']) await find('7')
    await writerWith({})('7')
    expectWarning('use cacheEvict with only those `tags`')
    await mtaio.cacheEvict(cache, { tags })(save)('7')
    for (tenant of ['acme', 'globex']) expect(await find('7')).toBe('new')
  })
})

it.each<[string, unknown[], () => object]>([
  ['(id) => id', ['7', 'Ada'], () => ({ namespace, key: itself })],
  ['(user) => user.id', [{ id: '7' }], () => ({ namespace, key: (user: Query) => user.id })],
  ['`all: true`', [], () => ({ namespace, all: true })],
  ['omit `namespace` and `key`', [], () => ({ tags: () => ['users'] })],
])('cacheEvict warns about other arguments, and works with the advice %s', async (advice, args, optionsOf) => {
  const find = mtaio.memoize(cache, async (_id: string) => row, { namespace, tags: () => ['users'] })
  await find('7')
  await mtaio.cacheEvict(cache, { namespace })(save)(...args)
  expect(await find('7')).toBe('old')
  expectWarning('gets other arguments', advice)
  await mtaio.cacheEvict(cache, optionsOf())(save)(...args)
  expect(await find('7')).toBe('new')
})

it('cacheEvict is quiet about a DTO if its tags remove the result', async () => {
  const options = { namespace, tags: ({ id }: Query) => [`user:${id}`] }
  const find = mtaio.memoize(cache, load, options)
  await find(new Query())
  await mtaio.cacheEvict(cache, options)(save)({ id: '7' })
  expect([await find(new Query()), warnings]).toEqual(['new', []])
})

it('cacheEvict warns about the type of an ID even if both functions have tags', async () => {
  await mtaio.memoize(cache, load, { namespace, tags: () => ['users'] })('7')
  await mtaio.cacheEvict(cache, { namespace, tags: () => ['lists'] })(save)(7)
  expectWarning('one type of ID')
})

it('cachePut warns about the type of an ID that its function assigns', async () => {
  await mtaio.memoize(cache, load, { namespace })('7')
  const insert = async (user: { id?: number }) => Object.assign(user, { id: 7 })
  await mtaio.cachePut(cache, { namespace, key: (user: { id?: number }) => user.id })(insert)({})
  expectWarning('one type of ID')
})

it('cachePut is quiet if the reads so far had an optional argument', async () => {
  const find = mtaio.memoize(cache, async (_id: string, _locale?: string) => row, { namespace })
  await find('8', 'de')
  await mtaio.cachePut(cache, { namespace, key: itself })(save)('7')
  expect([await find('7'), warnings]).toEqual(['new', []])
})

it('invalidate warns about a whole row if the reader has only received its ID', async () => {
  const find = mtaio.memoize(cache, async ({ id }: Query) => id, { namespace })
  const user = { id: '7', name: 'Ada' }
  await find({ id: '7' })
  expect(await find.invalidate(user)).toBe(false)
  expectWarning('pass the same ones')
  expect(await find.invalidate({ id: user.id })).toBe(true)
})

it('clearing a namespace that is really a key prefix warns, and the advised call works', async () => {
  const find = mtaio.memoize(cache, load, { namespace })
  await find('7')
  await save()
  await cache.namespace(namespace).clear()
  expectWarning('invalidateAll(fn)')
  await mtaio.invalidateAll(find)
  expect(await find('7')).toBe('new')
})

it('is quiet about a match that is read by position, although its array has extra properties', async () => {
  const parse = mtaio.memoize(cache, async (path: string) => /users\/(\d+)/.exec(path)!, { namespace: 'parse' })
  const find = mtaio.memoize(cache, async (match: string[]) => match[1], { namespace })
  for (let call = 0; call < 2; call++) expect(await find(await parse('/users/7'))).toBe('7')
  expect([await find.invalidate(await parse('/users/7')), warnings]).toEqual([true, []])
})

it('is quiet about a bound function', async () => {
  const repo = { find: async (_id: string) => row }
  const find = mtaio.memoize(cache, repo.find.bind(repo), { namespace })
  await find('7')
  await mtaio.cacheEvict(cache, { namespace })(save)('7')
  expect([await find('7'), await find.invalidate('7'), warnings]).toEqual(['new', true, []])
})
