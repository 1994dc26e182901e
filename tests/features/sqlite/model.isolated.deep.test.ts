/**
 * Compares three clients of one file with a `Map` model that remembers every change. Batches are tiny, so that
 * invalidations stay unfinished.
 */
import { ManualClock } from '@mtaio/core/testing'
import * as fc from 'fast-check'
import { expect, it, vi } from 'vitest'
import { openFile, storeOf, tempPath } from '#kit/clients/cache-files.js'
import type { Invalidation, Lookup } from '../../../packages/distributed/src/store/cache-store.js'
import { StoreClient } from '../../../packages/distributed/src/testing/store-client.js'

vi.mock('../../../packages/distributed/src/sqlite/entries/step-budget.js', () => ({
  StepBudget: class {
    rowsLeft = 1
    spend(): boolean {
      if (this.rowsLeft === 0) return false
      this.rowsLeft--
      return true
    }
  },
}))

const SPACES = [[], ['n'], ['n', 'm']]
const KEYS = ['a', 'ab', 'b']
const TAGS = ['t', 'u']

const steps = fc.array(
  fc.record({
    kind: fc.constantFrom(
      ...(['write', 'write', 'write', 'read', 'read', 'read', 'fill', 'fill', 'replace', 'remove', 'wait'] as const),
      ...(['clear', 'prefix', 'delete-tags', 'expire-tags'] as const),
    ),
    client: fc.nat(2),
    space: fc.constantFrom(0, 0, 0, 1, 1, 2),
    key: fc.constantFrom(...KEYS),
    tags: fc.subarray(TAGS),
    ttl: fc.constantFrom(1500, 60_000),
    staleFor: fc.constantFrom(0, 2000),
    isAwaited: fc.boolean(),
  }),
  { minLength: 40, maxLength: 80 },
)

interface Entry {
  readonly text: string
  readonly tags: readonly string[]
  readonly expiresAt: number
  readonly staleFor: number
  expiredAt?: number
}

interface Read {
  readonly client: number
  readonly space: number
  readonly key: string
  readonly lookup: Lookup
  readonly entry: Entry | undefined
  readonly wasLive: boolean
  readonly time: number
  /** The changes since this read. */
  readonly since: { written: boolean; filled: boolean; invalidated: boolean; readonly tags: Set<string> }
}

class Model {
  readonly #entries = SPACES.map(() => new Map<string, Entry & { beganAt?: number }>())
  readonly reads: Read[] = []

  find(space: number, key: string, now: number) {
    const entry = this.#entries[space]!.get(key)
    if (entry === undefined || now >= entry.expiresAt + entry.staleFor)
      return { entry: undefined, staleSince: undefined }
    const since = Math.min(entry.expiredAt ?? Number.POSITIVE_INFINITY, entry.expiresAt)
    return { entry, staleSince: since <= now ? since : undefined }
  }

  put(space: number, key: string, entry: (Entry & { beganAt?: number }) | undefined): void {
    if (entry === undefined) this.#entries[space]!.delete(key)
    else this.#entries[space]!.set(key, entry)
    for (const read of this.reads) {
      if (read.space === space && read.key === key) read.since[entry?.beganAt ? 'filled' : 'written'] = true
    }
  }

  beganAt(space: number, key: string): number {
    return this.#entries[space]!.get(key)?.beganAt ?? 0
  }

  deletePrefix(space: number, prefix: string): void {
    for (const key of KEYS) if (key.startsWith(prefix)) this.#entries[space]!.delete(key)
    for (const read of this.reads)
      if (read.space === space && read.key.startsWith(prefix)) read.since.invalidated = true
  }

  invalidateTag(space: number, tag: string, expiredAt: number | undefined): void {
    for (const [key, entry] of this.#entries[space]!) {
      if (!entry.tags.includes(tag)) continue
      if (expiredAt === undefined) this.#entries[space]!.delete(key)
      else entry.expiredAt ??= expiredAt
    }
    for (const read of this.reads) if (read.space === space) read.since.tags.add(tag)
  }
}

it('three SQLite clients match a reference model for random awaited and unawaited operations', async () => {
  const path = tempPath()
  const holder = openFile(path)
  await holder.start()
  const outcomes = new Set<string>()
  let run = 0
  const law = fc.property(steps, async (all) => {
    const [clock, model, namespace] = [new ManualClock(), new Model(), `run ${run++}`]
    const caches = [0, 1, 2].map(() => openFile(path, { clock, namespace }))
    let unawaited: Promise<unknown>[] = []
    let lastClient = 0
    for (const [index, { kind, space, key, tags, ttl, staleFor, isAwaited, ...step }] of all.entries()) {
      // Writes are ordered only within one client. The shared cache makes reads wait for them, so the store doesn't
      // have to.
      if (step.client !== lastClient || kind === 'wait' || kind === 'read') await Promise.all(unawaited.splice(0))
      lastClient = step.client
      const root = new StoreClient(storeOf(caches[step.client]))
      const client = root.in(...SPACES[space]!)
      const now = client.after(0)
      const entry = { text: `${index}`, tags, expiresAt: now + ttl, staleFor }
      const fields = { tags, expiresAt: entry.expiresAt, staleFor }
      // With an aborted signal, an invalidation returns after its first batch.
      const invalidate = (invalidation: Invalidation) =>
        unawaited.push(client.space.invalidate(invalidation, { ...client.call, signal: AbortSignal.abort() }))

      if (kind === 'wait') await clock.advance(1000)
      else if (kind === 'write' || kind === 'remove') {
        const { entry: old, staleSince } = model.find(space, key, now)
        const wasLive = old !== undefined && staleSince === undefined
        model.put(space, key, kind === 'write' ? entry : undefined)
        if (kind === 'write') unawaited.push(client.write(key, entry.text, fields))
        else unawaited.push(client.remove(key).then((result) => expect(result).toBe(wasLive)))
      } else if (kind === 'clear') {
        for (let inner = space; inner < SPACES.length; inner++) model.deletePrefix(inner, '')
        invalidate({ kind })
      } else if (kind === 'prefix') {
        model.deletePrefix(space, key)
        invalidate({ kind, prefix: key, onDeleted: () => undefined })
      } else if (kind === 'delete-tags' || kind === 'expire-tags') {
        for (const tag of tags) model.invalidateTag(space, tag, kind === 'expire-tags' ? now : undefined)
        invalidate({ kind, tags })
      } else if (kind === 'read') {
        const lookup = await client.read(key, 'load')
        const expected = model.find(space, key, now)
        const text = lookup.entry && Buffer.from(lookup.entry.payload).toString()
        expect([text, lookup.staleSince]).toEqual([expected.entry?.text, expected.staleSince])
        const since = { written: false, filled: false, invalidated: false, tags: new Set<string>() }
        const wasLive = expected.staleSince === undefined
        model.reads.push({ space, key, lookup, entry: expected.entry, wasLive, time: now, since, client: step.client })
      } else {
        const at = model.reads.findIndex((read) => read.client === step.client)
        if (at < 0) continue
        const [read] = model.reads.splice(at, 1) as [Read]
        const { since } = read
        const { space: own, call } = root.in(...SPACES[read.space]!)
        const stored = client.entry(entry.text, fields)
        if (kind === 'fill') {
          const result = await own.fill(read.key, stored, read.lookup, call)
          const isTagged = [...tags, ...(read.entry?.tags ?? [])].some((tag) => since.tags.has(tag))
          const isChanged = since.written || since.invalidated || isTagged
          // Once another load's value is gone, that load counts as a write.
          const isUndecided = since.filled && model.find(read.space, read.key, now).entry === undefined
          if (isChanged || !isUndecided) expect(result === 'stored').toBe(!isChanged)
          const isOvertaken = since.filled && model.beganAt(read.space, read.key) >= read.time
          if (result === 'stored' && !isOvertaken) model.put(read.space, read.key, { ...entry, beganAt: read.time })
          outcomes.add(`fill ${result}`)
        } else {
          const current = model.find(read.space, read.key, now)
          const isSame = current.entry === read.entry && (current.staleSince === undefined) === read.wasLive
          const result = await own.replace(read.key, stored, read.lookup, call)
          // A key that was written and then cleared looks unchanged, because it's absent again.
          const isUndecided = isSame && since.invalidated && read.entry === undefined
          if (!isUndecided) expect(result).toBe(isSame && !since.written && !since.filled)
          if (result) model.put(read.space, read.key, entry)
          outcomes.add(`replace ${result}`)
        }
      }
      if (isAwaited) {
        await Promise.all(unawaited)
        unawaited = []
      }
    }
    await Promise.all(unawaited)
    await Promise.all(caches.map((cache) => cache.close()))
  })
  await fc.assert(law, { numRuns: 100 })
  expect([...outcomes].sort()).toEqual([
    'fill changed',
    'fill invalidated',
    'fill stored',
    'replace false',
    'replace true',
  ])
})
