import { randomUUID } from 'node:crypto'
import { memoize } from '@mtaio/decorators'
import { expect, it, vi } from 'vitest'
import { StoreCache } from '../store-cache.js'
import { EMPTY_STORE } from '../stores/empty-store.js'

class Row {}
class Invoice {}

// This is a single test, because the limit applies to the whole process.
it("without an 'error' listener, each function with unstorable results warns once, up to a limit", async () => {
  using emitWarning = vi.spyOn(process, 'emitWarning').mockReturnValue()
  const cache = new StoreCache({ store: EMPTY_STORE })
  async function warningsFor(namespaces: string[], result: object): Promise<unknown[]> {
    emitWarning.mockClear()
    for (const namespace of namespaces) {
      const find = memoize(cache, async (id: string) => ({ [id]: result }), { namespace, keyThis: null })
      for (const id of ['ada', 'bob']) await find(id)
    }
    return emitWarning.mock.calls.map(([text]) => text)
  }

  expect(await warningsFor(['user', 'order'], new Row())).toEqual([
    expect.stringContaining("'user:…'"),
    expect.stringContaining("'order:…'"),
  ])
  expect(await warningsFor(['user'], new Invoice())).toHaveLength(1)
  expect(
    await warningsFor(
      [1, 2, 3].map((id) => `tenant${id}`),
      new Row(),
    ),
  ).toHaveLength(1)
  expect(await warningsFor([randomUUID(), randomUUID()], new Row())).toHaveLength(1)
  expect(await warningsFor([...'abcdefghijklmnopqrstuvwxyz'], new Row())).toHaveLength(6)
})
