import { setImmediate } from 'node:timers/promises'
import v8 from 'node:v8'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import type { RemoveOptions } from '../../store/cache-store.js'
import { StoreCache } from '../store-cache.js'
import { EMPTY_STORE } from '../stores/empty-store.js'
import { PendingWriteBudget } from './pending-write-budget.js'

const MIB = 2 ** 20

afterEach(() => void vi.restoreAllMocks())

function budgetIn(heap: number): PendingWriteBudget {
  vi.spyOn(v8, 'getHeapStatistics').mockReturnValue({ heap_size_limit: heap * MIB } as v8.HeapInfo)
  return new PendingWriteBudget()
}

it.each([
  ['256 MB with a small young generation', 304, 96],
  ['256 MB with a large young generation', 448, 96],
  ['the default size', 4144, 1944],
])('limits pending write bytes according to a heap of %s', (_, heap, limit) => {
  const budget = budgetIn(heap)
  budget.bytes = limit * MIB - 1
  expect(budget.refusal()).toBeUndefined()
  budget.bytes++
  expect(budget.refusal()).toMatchObject({ code: 'FULL' })
})

it('reuses one error for consecutive writes that exceed the pending write limit', () => {
  const budget = budgetIn(304)
  budget.bytes = 100 * MIB
  const first = budget.refusal()
  expect(budget.refusal()).toBe(first)
  budget.bytes = 0
  expect(budget.refusal()).toBeUndefined()
  budget.bytes = 200 * MIB
  expect(budget.refusal()?.message).toContain('200 MiB')
})

it("an invalid value doesn't cause an unhandled rejection if its write exceeds the pending write limit", async () => {
  const onUnhandled = vi.fn()
  process.on('unhandledRejection', onUnhandled)
  onTestFinished(() => void process.off('unhandledRejection', onUnhandled))
  const full = new Error('full')
  vi.spyOn(PendingWriteBudget.prototype, 'refusal').mockReturnValue(full)
  const validate = async () => ({ issues: [{ message: 'invalid' }] })
  const cache = new StoreCache({ store: EMPTY_STORE })
  const checked = cache.namespace('n', { schema: { '~standard': { version: 1, validate } } })
  await expect(checked.set('k', 1)).rejects.toBe(full)
  await expect(checked.add('k', 1)).rejects.toBe(full)
  await setImmediate()
  expect(onUnhandled).not.toHaveBeenCalled()
  await cache.close()
})

it.each(['set', 'add'] as const)('%s counts its value against the pending write limit', async (method) => {
  budgetIn(304)
  const cache = new StoreCache({ store: EMPTY_STORE })
  const value = 'x'.repeat(MIB)
  const results = await Promise.allSettled(Array.from({ length: 60 }, (_, i) => cache[method](`k${i}`, value)))
  expect(results.map((result) => (result.status === 'rejected' ? result.reason.code : 'ok'))).toEqual([
    ...Array(48).fill('ok'),
    ...Array(12).fill('FULL'),
  ])
  expect(await cache.add('lock', true)).toBe(true)
  await cache.close()
})

it.each([
  [['set', 'delete'], true],
  [['delete', 'set'], true],
  [['set', 'set'], false],
] as const)('if the limit rejects %j on one key, their one cleanup has isRequested: %s', async (methods, expected) => {
  const remove = vi.fn(async (_name: string, _call: unknown, _options?: RemoveOptions) => false)
  const namespace = Object.assign(Object.create(EMPTY_STORE.namespace([])), { remove })
  const cache = new StoreCache({ store: Object.assign(Object.create(EMPTY_STORE), { namespace: () => namespace }) })
  await cache.start()
  vi.spyOn(PendingWriteBudget.prototype, 'refusal').mockReturnValue(new Error('full'))
  // Cleanups only wait, and can only be shared, while many others are running.
  const backlog = Array.from({ length: 2000 }, (_, i) => cache.set(`other${i}`, 1))
  const calls = methods.map((method) => (method === 'set' ? cache.set('key', 1) : cache.delete('key')))
  await Promise.allSettled([...backlog, ...calls])
  await cache.close()
  const removals = remove.mock.calls.filter(([name]) => name === 'key')
  expect(removals.map(([, , options]) => options?.isRequested)).toEqual([expected])
})
