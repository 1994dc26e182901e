/** A visitor who leaves can't undo a writer's change, so their signal must not cancel its invalidation either. */
import { aroundTransaction, type Cache, TTLCache } from '@mtaio/core'
import { cacheEvict, cachePut, entriesTagged, entryOf, memoize } from '@mtaio/decorators'
import { describe, expect, it } from 'vitest'
import { inScenario, ONE_SERVER, REDIS_CLUSTER, TWO_REPLICAS } from '#kit/simulated/scenario.js'

type Test = (cache: Cache) => Promise<void>
type Write = () => Promise<string>

const BACKENDS = [
  { name: 'a TTLCache', on: (test: Test) => test(new TTLCache()) },
  ...[ONE_SERVER, TWO_REPLICAS, REDIS_CLUSTER].map((deployment) => ({
    name: deployment.name,
    on: (test: Test) => inScenario(deployment, ({ cache }) => test(cache.namespace('rows'))),
  })),
]

const WRITERS: Record<string, (view: Cache, find: any, write: Write) => () => Promise<unknown>> = {
  'cacheEvict with entryOf': (_view, find, write) => cacheEvict(() => entryOf(find, '7'))(write),
  'cacheEvict with entriesTagged': (view, _find, write) => cacheEvict(() => entriesTagged(view, 'rows'))(write),
  'cacheEvict with all': (view, _find, write) => cacheEvict(view, { namespace: 'find', all: true })(write),
  'cachePut with entryOf': (_view, find, write) => cachePut(() => entryOf(find, '7'))(write),
  'cachePut with a key': (view, _find, write) => cachePut(view, { namespace: 'find', key: () => '7' })(write),
}

/** Caches a row, and returns a writer whose visitor leaves just after the database has changed that row. */
async function setUp(cache: Cache, writerName: string, afterCommit = (): void => undefined) {
  const controller = new AbortController()
  const view = cache.with({ signal: controller.signal })
  let row = 'old'
  const query = async (_id: string) => row
  const options = { namespace: 'find', keyThis: null, tags: () => ['rows'] }
  const find = memoize(cache, query, options)
  await find('7')
  const write = WRITERS[writerName](view, memoize(view, query, options), async () => {
    row = 'new'
    controller.abort()
    afterCommit()
    return row
  })
  return { find, view, write }
}

describe.each(BACKENDS)("on $name, if the signal of a writer's view aborts", ({ on }) => {
  const names = Object.keys(WRITERS)

  it.each(names)('%s returns its result, and leaves no stale one', (name) =>
    on(async (cache) => {
      const { find, write } = await setUp(cache, name)
      expect([await write(), await find('7')]).toEqual(['new', 'new'])
    }),
  )

  it.each(names)('%s leaves no stale result if it throws', (name) =>
    on(async (cache) => {
      const { find, write } = await setUp(cache, name, () => expect.fail('the reply was lost'))
      await expect(write()).rejects.toThrow('the reply was lost')
      expect(await find('7')).toBe('new')
    }),
  )

  it.each(names)('%s leaves no stale result after aroundTransaction', (name) =>
    on(async (cache) => {
      const { find, view, write } = await setUp(cache, name)
      expect([await aroundTransaction(view, write), await find('7')]).toEqual(['new', 'new'])
    }),
  )
})
