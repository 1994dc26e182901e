import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { requireRedis } from '../../tests/kit/servers/redis-server.js'
import { type Backend, openBackend } from './backends.js'
import { compare, type Method } from './compare.js'
import { titleOf, wideTable } from './results.js'
import { type OperationName, ROWS, type Row } from './rows.js'

/** Each caller makes one call per slice. */
const BRIEFLY: Method = { rounds: 1, ms: 0, warmUpCalls: 1 }

async function open({ backend, value }: Row): Promise<Backend> {
  const resources = new AsyncDisposableStack()
  const opened = await openBackend(backend, value?.shape ?? 'rows', resources)
  // Hooks run in reverse order, so the clients close before the test kit stops their server.
  onTestFinished(() => resources.disposeAsync())
  return opened
}

describe.runIf(requireRedis())('the wide benchmark', () => {
  const smallRows = ROWS.filter(({ value, batch = 1 }) => (value?.size ?? 0) < 1_000_000 && batch <= 100)

  it.each(smallRows.map((row) => [titleOf(row), row] as const))('measures and tabulates %s', async (title, row) => {
    const cell = await compare(await open(row), row, 2, BRIEFLY)

    expect(cell.ratio.rounds).toBe(1)
    expect(wideTable([cell])).toContain(title)
    expect(wideTable([cell])).not.toMatch(/NaN|undefined/)
  })

  it('warms up both sides with the same number of calls, however short the slices are', async () => {
    const row = ROWS.find(({ operation }) => operation === 'set')!
    const backend = await open(row)
    const sets = [backend.mtaio, backend.plain].map(({ cache }) => vi.spyOn(cache, 'set'))

    await compare(backend, row, 1, { ...BRIEFLY, warmUpCalls: 800 })

    // 800 concurrent calls, 100 single ones, two slices of one call, and a check after each of those four turns.
    expect(sets.map(({ mock }) => mock.calls.length)).toEqual([906, 906])
  })

  const failures: [OperationName, string, (backend: Backend) => unknown, string][] = [
    ['get', 'returns another value', ({ mtaio }) => vi.spyOn(mtaio.cache, 'get').mockResolvedValue({}), 'result'],
    ['set', 'stores nothing', ({ mtaio }) => vi.spyOn(mtaio.cache, 'set').mockResolvedValue(true), 'stored value'],
    [
      'miss',
      'loads without storing',
      ({ mtaio }) => vi.spyOn(mtaio.cache, 'getOrSet').mockImplementation((_key, load) => load()),
      'stored value',
    ],
    [
      'getMany',
      'finds nothing',
      ({ mtaio }) => vi.spyOn(mtaio.cache, 'getMany').mockResolvedValue(new Map()),
      'result',
    ],
    ['increment', 'loses a count', ({ mtaio }) => vi.spyOn(mtaio.features!, 'increment').mockResolvedValue(1), 'total'],
    [
      'deleteMany',
      'deletes nothing',
      ({ mtaio }) => vi.spyOn(mtaio.features!, 'deleteMany').mockResolvedValue(0),
      'value after the deletion',
    ],
  ]

  it.each(failures)('fails if %s %s', async (operation, _failure, breakClient, subject) => {
    const row = ROWS.find((each) => each.operation === operation)!
    const backend = await open(row)
    breakClient(backend)

    await expect(compare(backend, row, 1, BRIEFLY)).rejects.toThrow(
      `mtaio failed in "${titleOf(row)}": the ${subject} is wrong`,
    )
  })
})
