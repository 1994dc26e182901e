/** Tests staged transactions on a backend that responds late and out of order, like a remote server. */
import { describe, expect, it } from 'vitest'
import { StagedTransaction, type TransactionBackend } from './transaction.js'

const turn = () => new Promise((resolve) => setImmediate(resolve))

function open(entries: Record<string, unknown>, overrides: Partial<TransactionBackend<unknown, string, string>> = {}) {
  const log = { reads: [] as string[], released: [] as string[], commits: [] as unknown[] }
  const txn = new StagedTransaction<unknown, string, string>({
    defaultTtl: 1000,
    checkOpen: () => undefined,
    read: async (key) => {
      log.reads.push(key)
      await turn()
      return { value: entries[key], token: `token of ${key}` }
    },
    prepare: (_key, value) => ({ value, payload: JSON.stringify(value) }),
    commit: async ({ writes, uses }) => {
      await turn()
      log.commits.push({ writes: Object.fromEntries(writes), uses })
    },
    release: (token) => void log.released.push(token),
    ...overrides,
  })
  return { txn, log }
}

describe('a transaction over an asynchronous backend', () => {
  it('reads keys concurrently, and each key only once', async () => {
    const { txn, log } = open({ a: 1 })
    const values = Promise.all([txn.getMany(['a', 'b']), txn.get('a'), txn.has('b')])
    expect(log.reads).toEqual(['a', 'b'])
    expect(await values).toEqual([new Map(Object.entries({ a: 1, b: undefined })), 1, false])
    expect(log.reads).toEqual(['a', 'b'])
  })

  it('applies unawaited operations in call order before committing', async () => {
    const { txn, log } = open({ a: 1, b: 2 })
    const value = { n: 1 }
    const calls = [
      txn.delete('a'),
      txn.get('a'),
      txn.set('a', value),
      txn.touch('a', 5),
      txn.touch('b', 7),
      txn.get('b'),
    ]
    value.n = 2
    await txn.commit()
    expect(await Promise.all(calls)).toEqual([true, undefined, undefined, true, true, 2])
    const writes = {
      a: { kind: 'set', value, payload: '{"n":1}', options: { ttlMs: 5000 } },
      b: { kind: 'touch', ttlMs: 7000 },
    }
    expect(log.commits).toEqual([{ writes, uses: ['b'] }])
  })

  it('does not read a key whose write is still being prepared', async () => {
    const { txn, log } = open({}, { prepare: (_key, value) => turn().then(() => ({ value, payload: '' })) })
    expect(await Promise.all([txn.set('a', 1), txn.get('a')])).toEqual([undefined, 1])
    expect(log.reads).toEqual([])
  })

  it('commits and then releases its reads when `await using` ends during the commit', async () => {
    const { txn, log } = open({ a: 1 })
    const run = async () => {
      await using used = txn
      await used.set('a', (await used.get('a')) + 1)
      return used.commit()
    }
    const committed = run()
    await turn()
    expect(log.released).toEqual([])
    await committed
    await turn()
    expect(log.commits).toMatchObject([{ writes: { a: { value: 2 } } }])
    expect(log.released).toEqual(['token of a'])
  })

  it('releases the token of a read that completes after the rollback', async () => {
    const { txn, log } = open({})
    await Promise.all([txn.get('a'), txn.rollback(), txn.rollback()])
    await turn()
    expect([log.released, log.commits]).toEqual([['token of a'], []])
  })

  it("doesn't cache a failed read, and commits nothing if an in-flight operation fails", async () => {
    const down = new Error('down')
    let reads = 0
    const { txn, log } = open(
      {},
      { read: async () => (++reads === 2 ? { value: 1, token: '' } : Promise.reject(down)) },
    )
    await expect(txn.get('a')).rejects.toBe(down)
    expect(await txn.get('a')).toBe(1)
    const outcomes = await Promise.allSettled([txn.set('a', 2), txn.delete('b'), txn.commit()])
    expect(outcomes.map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'rejected'])
    expect(log.commits).toEqual([])
  })
})
