/**
 * Runs random concurrent transactions, interleaved at every await. Nontransactional reads and writes count as single-step
 * transactions. For a longer run, use `MTAIO_CASES=100 npm run unit -- serializability`.
 */
import { CacheTransactionError } from '@mtaio/exceptions'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { drawnRuns, failureOf } from '#kit/random-cases.js'
import type { Cache, Transaction } from '../../../packages/core/src/api/cache.js'
import { TTLCache } from '../../../packages/core/src/local/ttl-cache.js'
import { ManualClock } from '../../../packages/core/src/testing/manual-clock.js'
import { ReferenceCache, ReferenceTransaction } from '../../../packages/core/test-support/reference-cache.js'
import {
  type Committed,
  isSerializable,
  type Step,
  type Taken,
} from '../../../packages/core/test-support/transaction-history.js'

const runs = drawnRuns(15_000)
const KEYS = ['a', 'b', 'c']

const key = fc.constantFrom(...KEYS)
const step = fc.oneof(
  fc.record({ kind: fc.constantFrom('get' as const, 'get', 'has', 'delete'), key }),
  // Values identify their writer, because they're drawn from a range large enough to avoid duplicates.
  fc.record({ kind: fc.constant('set' as const), key, value: fc.nat() }),
)
const body = fc.record({
  steps: fc.array(step, { minLength: 1, maxLength: 5 }),
  throws: fc.boolean(),
  explicit: fc.boolean(),
  retries: fc.nat({ max: 2 }),
})
/** A mix of transactions and single nontransactional operations. */
const program = fc.record({
  transactions: fc.array(body, { minLength: 2, maxLength: 4 }),
  outside: fc.array(fc.oneof(step, fc.constant('read all' as const)), { maxLength: 3 }),
})

type Program = typeof program extends fc.Arbitrary<infer P> ? P : never

class Run {
  readonly committed: Committed[] = []
  readonly log: string[] = []
  conflicts = 0
  private now = 0

  constructor(
    private readonly scheduler: fc.Scheduler,
    private readonly cache: Cache<number>,
  ) {}

  async run({ transactions, outside }: Program): Promise<boolean> {
    const all = Promise.all(transactions.map((each) => this.transact(each)))
    this.scheduler.scheduleSequence(
      outside.map((each) => ({ label: 'outside', builder: () => this.fromOutside(each) })),
    )
    await this.scheduler.waitIdle()
    await all
    const end = new Map<string, number>()
    for await (const [key, value] of this.cache.entries()) end.set(key, value)
    return isSerializable(this.committed, end)
  }

  private async transact({ steps, throws, explicit, retries }: Program['transactions'][number]): Promise<void> {
    const changedMind = new Error('changed my mind')
    let began = 0
    let taken: Taken[] = []
    const run = async (txn: Transaction<number>) => {
      began = ++this.now
      taken = []
      for (const each of steps) {
        await this.scheduler.schedule(Promise.resolve(), each.kind)
        taken.push({ ...each, answer: await this.take(txn, each) })
      }
      await this.scheduler.schedule(Promise.resolve(), 'end')
      if (throws) throw changedMind
    }
    try {
      if (explicit) {
        await using txn = this.cache.transaction()
        await run(txn)
        await txn.commit()
      } else await this.cache.transaction(run, { retries })
      this.log.push('commit')
      this.committed.push({ began, ended: ++this.now, steps: taken })
    } catch (error) {
      if (error === changedMind) return
      if (!(error instanceof CacheTransactionError) || error.code !== 'CONFLICT') throw error
      this.log.push('conflict')
      this.conflicts++
    }
  }

  private async take(on: Pick<Transaction<number>, 'get' | 'has' | 'delete' | 'set'>, step: Step): Promise<unknown> {
    this.log.push(`${step.kind} ${step.key}`)
    return step.kind === 'set' ? on.set(step.key, step.value) : on[step.kind](step.key)
  }

  private async fromOutside(each: Step | 'read all'): Promise<void> {
    const began = ++this.now
    // Read all keys at the same instant, because no serial order could explain a partial commit.
    const steps: Taken[] =
      each === 'read all'
        ? await Promise.all(KEYS.map(async (key) => ({ kind: 'get' as const, key, answer: await this.cache.get(key) })))
        : [{ ...each, answer: await this.take(this.cache, each) }]
    this.committed.push({ began, ended: ++this.now, steps })
  }
}

async function explore(drawn: typeof runs, open: () => Cache<number> = () => new TTLCache<number>()) {
  let [committed, conflicts] = [0, 0]
  const failure = await failureOf(
    fc.property(fc.scheduler(), program, async (scheduler, each) => {
      const run = new Run(scheduler, open())
      const isExplained = await run.run(each)
      committed += run.committed.length
      conflicts += run.conflicts
      return isExplained
    }),
    { ...drawn, plugins: [fc.timeout(30_000)] },
  )
  return { failed: failure !== undefined, failure, committed, conflicts }
}

describe('transactions, interleaved at every await', () => {
  it(
    'are serializable: some serial order explains every read and the final state',
    async () => {
      const { failed, failure, committed, conflicts } = await explore(runs)
      expect(failed, String(failure)).toBe(false)
      expect(conflicts).toBeGreaterThan(runs.numRuns / 20)
      expect(committed).toBeGreaterThan(runs.numRuns)
    },
    Number.POSITIVE_INFINITY,
  )
})

describe('the serializability check detects a faulty cache', () => {
  const faults: Readonly<Record<string, typeof ReferenceTransaction>> = {
    'whose commits look for no conflicts': class extends ReferenceTransaction {
      override conflicts(): string[] {
        return []
      }
    },
    'whose transactions read the latest value': class extends ReferenceTransaction {
      override view(key: string): any {
        const seen = super.view(key)
        return this.staged.has(key) ? seen : this.cache.find(key)?.value
      }
      override conflicts(): string[] {
        return super.conflicts().slice(1)
      }
    },
    'that shows a transaction before its commit': class extends ReferenceTransaction {
      override async set(key: string, value: unknown): Promise<void> {
        await super.set(key, value)
        this.cache.space.entries.set(key, { value, tags: [], expiresAt: 1e9, staleUntil: 1e9 })
      }
    },
  }
  it.each(Object.entries(faults))('%s', async (_, Type) => {
    class Faulty extends ReferenceCache {
      override openTransaction(): ReferenceTransaction {
        return new Type(this)
      }
    }
    expect((await explore({ numRuns: 5000 }, () => new Faulty(new ManualClock()))).failed).toBe(true)
  })

  it('but accepts the correct reference cache', async () => {
    expect((await explore({ numRuns: 1000 }, () => new ReferenceCache(new ManualClock()))).failed).toBe(false)
  })
})
