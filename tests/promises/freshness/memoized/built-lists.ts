/** A row, a list that's built from the cached row, a page that's built from the cached list, and ways to evict them. */
import { aroundTransaction, type Cache } from '@mtaio/core'
import { cacheEvict, cachePut, entriesTagged, entryOf, memoize } from '@mtaio/decorators'

type Write = (id: number) => Promise<number>

/** One process's view of the application. Each result is the revision of the row that it was built from. */
export function openShop(db: { revision: number }, rows: Cache, lists: Cache = rows) {
  const reader = (cache: Cache, namespace: string, load: Write) =>
    memoize(cache, (id: number) => load(id), { namespace, keyThis: null, tags: (id) => [`${namespace}s:${id}`] })
  const row = reader(rows, 'row', async () => db.revision)
  const list = reader(lists, 'list', row)
  const page = reader(lists, 'page', list)
  const update: Write = async (_id) => ++db.revision
  return { rows, lists, row, list, page, update }
}

export type Shop = ReturnType<typeof openShop>

type Decorator = (write: Write) => Write

function decoratorsOf({ rows, lists, row, list, page }: Shop) {
  const named = (entries: (id: number) => any): Decorator => cacheEvict((_self, id: number) => entries(id))
  const tagged = (cache: Cache, name: string): Decorator => cacheEvict(cache, { tags: (id) => [`${name}:${id}`] })
  return {
    row: named((id) => entryOf(row, id)),
    putRow: cachePut((_self, id: number) => entryOf(row, id)) as Decorator,
    allRows: cacheEvict(rows, { namespace: 'row', all: true }) as Decorator,
    rowTag: tagged(rows, 'rows'),
    list: named((id) => entryOf(list, id)),
    listTag: tagged(lists, 'lists'),
    pageTag: tagged(lists, 'pages'),
    rowAndList: named((id) => [entryOf(row, id), entryOf(list, id)]),
    listAndRow: named((id) => [entryOf(list, id), entryOf(row, id)]),
    tagAndRow: named((id) => [entriesTagged(lists, `lists:${id}`), entryOf(row, id)]),
    listAndRowTag: named((id) => [entryOf(list, id), entriesTagged(rows, `rows:${id}`)]),
    chain: named((id) => [entryOf(page, id), entriesTagged(lists, `lists:${id}`), entryOf(row, id)]),
    byResult: cacheEvict({
      result: (_self, _revision, id: number) => [entryOf(list, id), entryOf(row, id)],
    }) as Decorator,
    keyAndTags: cacheEvict(rows, { namespace: 'row', key: (id) => id, tags: (id) => [`lists:${id}`] }) as Decorator,
    /** Another library's decorator, which hides the function that it wraps. */
    foreign: ((write) => async (id) => write(id)) as Decorator,
    transaction: ((write) => (id) =>
      aroundTransaction(rows, () => aroundTransaction(lists, () => write(id)))) as Decorator,
  }
}

/** The decorators of one writer, from the top down. */
export type Stack = readonly (keyof ReturnType<typeof decoratorsOf>)[]

/** The writers that work whether or not the rows and the lists share a namespace. */
export const STACKS_FOR_ANY_CACHES: readonly Stack[] = [
  ['rowAndList'],
  ['listAndRow'],
  ['tagAndRow'],
  ['listAndRowTag'],
  ['byResult'],
  ['chain'],
  ['row', 'listTag'],
  ['listTag', 'row'],
  ['rowTag', 'list'],
  ['allRows', 'listTag'],
  ['putRow', 'listTag'],
  ['listTag', 'putRow'],
  ['row', 'foreign', 'listTag'],
  ['row', 'list', 'pageTag'],
  ['row', 'transaction', 'listTag'],
  ['transaction', 'listAndRow'],
  ['transaction', 'row', 'listTag'],
  ['transaction', 'rowTag', 'listTag'],
  ['transaction', 'chain'],
]
export const STACKS: readonly Stack[] = [...STACKS_FOR_ANY_CACHES, ['keyAndTags'], ['transaction', 'keyAndTags']]

export function writerOf(shop: Shop, stack: Stack): Write {
  const decorators = decoratorsOf(shop)
  return stack.reduceRight((write, name) => decorators[name](write), shop.update)
}

/** Returns the outermost result that the writer names. */
export function outermostOf(shop: Shop, stack: Stack): Write {
  return stack.includes('chain') || stack.includes('pageTag') ? shop.page : shop.list
}

interface Race {
  readonly writer: Shop
  readonly visitor: Shop
  /** Reads the result after the write. Another process's near cache is allowed to lag. @defaultValue `visitor` */
  readonly judge?: Shop
  /** Lets the writer make progress between two visits. */
  pause(): Promise<unknown>
}

let lastId = 0

/** Writes while a visitor keeps reading, and returns how many writes left a stale result, for each stack that did. */
export async function staleAfter(stacks: readonly Stack[], writes: number, race: Race) {
  const { writer, visitor, judge = visitor, pause } = race
  const stale: Record<string, number> = {}
  for (const stack of stacks) {
    const write = writerOf(writer, stack)
    const visit = outermostOf(visitor, stack)
    for (let count = 0; count < writes; count++) {
      // Each ID has its own keys and tags, so they land on different shards.
      const id = ++lastId
      await visit(id)
      let isWriting = true
      const visiting = (async () => {
        while (isWriting) await visit(id).then(pause)
      })()
      const revision = await write(id).finally(() => {
        isWriting = false
      })
      await visiting
      const name = stack.join(' over ')
      if ((await outermostOf(judge, stack)(id)) !== revision) stale[name] = (stale[name] ?? 0) + 1
    }
  }
  return stale
}
