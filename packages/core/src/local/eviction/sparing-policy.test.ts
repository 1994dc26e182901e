/** Tests that a full in-memory cache evicts the entries of `originals` namespaces last. */
import { POLICIES, type PolicyName } from '@mtaio/policies'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { memoryLimit, type SyncCache, TTLCache, type TTLCacheOptions } from '../../index.js'
import { openOriginals } from '../../interop/originals.js'
import { ManualClock } from '../../testing/index.js'
import { dump } from '../tools/dump.js'

const ORIGINALS = { originals: true }

function fill(cache: SyncCache, count: number, options: { weight?: number; ttl?: number } = {}, prefix = 'key'): void {
  for (let id = 0; id < count; id++) cache.set(`${prefix} ${id}`, id, options)
}

describe.each(Object.keys(POLICIES) as PolicyName[])('with the %s eviction policy', (evictionPolicy) => {
  function withSessions(options: TTLCacheOptions) {
    const cache = new TTLCache({ ...options, evictionPolicy })
    const [pages, sessions] = [cache.sync, cache.sync.namespace('sessions', ORIGINALS)]
    fill(sessions, 100)
    return { cache, pages, sessions }
  }

  describe.each([
    ['maxSize', { maxSize: 1000 }],
    ['memoryLimit', memoryLimit('100kb')],
  ])('and %s', (_, limit) => {
    it('pages evict no session', () => {
      const { pages, sessions } = withSessions(limit)
      fill(pages, 5000)
      expect(sessions.size).toBe(100)
      expect(pages.getStats().items).toSatisfy((items: number) => items > 800 && items <= 900)
    })

    it('a flood of counters evicts no session, and leaves room for pages', () => {
      const { pages, sessions } = withSessions(limit)
      const counters = pages.namespace('counters', ORIGINALS)
      for (let id = 0; id < 5000; id++) {
        counters.increment(`ip ${id}`)
        pages.set(`page ${id}`, id)
      }
      expect([sessions.size, counters.get('ip 4999')]).toEqual([100, 1])
      expect(pages.getStats().items).toSatisfy((items: number) => items > 85 && items <= 100)
    })
  })

  it("a page that doesn't fit beside the sessions evicts nothing but its previous value", () => {
    const { pages, sessions } = withSessions({ maxWeight: 200 })
    fill(pages, 50)
    pages.set('new', 'large', { weight: 101 })
    pages.set('key 0', 'large', { weight: 101 })
    expect([sessions.size, pages.getStats().items, pages.has('new'), pages.has('key 0')]).toEqual([
      100,
      49,
      false,
      false,
    ])
  })

  it("a transaction whose pages don't fit beside the sessions is rejected", () => {
    const { pages, sessions } = withSessions({ maxSize: 200 })
    const commit = (count: number) => pages.transaction((txn) => fill(txn as never, count))
    expect(() => commit(101)).toThrow(expect.objectContaining({ code: 'TOO_LARGE' }))
    commit(100)
    expect([sessions.size, pages.size]).toEqual([100, 200])
  })

  it('zero-weight pages and sessions cost no session its place', () => {
    const { pages, sessions } = withSessions({ maxSize: 300, maxWeight: 200 })
    pages.set('free', 1, { weight: 0 })
    sessions.set('free', 1, { weight: 0 })
    fill(pages, 1000)
    fill(pages, 1000, { weight: 0 }, 'free')
    expect([sessions.size, pages.size]).toEqual([101, 300])
  })

  it('sessions stay spared after the store has freed its unused slots', () => {
    const clock = new ManualClock()
    const { pages, sessions } = withSessions({ maxSize: 5000, clock })
    fill(pages, 4900, { ttl: 1 })
    for (let second = 0; second < 5; second++) clock.advance(1000)
    expect(pages.size).toBe(100)
    fill(pages, 10_000)
    expect(sessions.size).toBe(100)
  })

  it('follows the model after random operations', async () => {
    const step = fc.record({
      call: fc.constantFrom('set', 'set', 'set', 'set', 'add', 'add', 'get', 'get', 'delete', 'commit', 'rare'),
      space: fc.constantFrom('pages', 'pages', 'sessions', 'counters', 'counters', 'claims'),
      key: fc.nat(29),
      weight: fc.nat(4),
    })
    const limits = fc.record({ maxSize: fc.integer({ min: 4, max: 40 }), maxWeight: fc.integer({ min: 4, max: 60 }) })
    const property = fc.property(limits, fc.array(step, { minLength: 200, maxLength: 400 }), (first, steps) => {
      const model = new Model(evictionPolicy, first)
      for (const { call, space, key, weight } of steps) {
        if (call === 'set' || call === 'add') model.write(space === 'claims' ? 'add' : call, space, `${key}`, weight)
        else if (call === 'commit') model.commit(space, [`${key}`, `${key + 1}`], weight)
        else if (call !== 'rare') model[call](space, `${key}`)
        else if (weight === 0) model.clear(space)
        else if (weight === 1) model.resize({ maxSize: 4 + key, maxWeight: 60 - key })
        model.check()
      }
    })
    await fc.assert(property, { numRuns: 15 })
  })
})

type Space = 'pages' | 'sessions' | 'counters' | 'claims'
type Limits = { maxSize: number; maxWeight: number }
type Entry = { space: Space; key: string; weight: number }

const weightOf = (entries: readonly Entry[]): number => entries.reduce((sum, { weight }) => sum + weight, 0)

/** Mirrors a cache in an array, least recently used first, and checks that the rules allow each of its evictions. */
class Model {
  readonly #cache: TTLCache<Entry>
  readonly #spaces: Record<Space, SyncCache<Entry>>
  #evicted: Entry[] = []
  #entries: Entry[] = []
  /** The namespaces whose entries have all come from `add` since they were last empty. */
  readonly #onlyAdded = new Set<Space>()

  constructor(
    evictionPolicy: PolicyName,
    private limits: Limits,
  ) {
    const onEvicted = (_key: string, entry: Entry) => void this.#evicted.push(entry)
    this.#cache = new TTLCache<Entry>({
      ...limits,
      evictionPolicy,
      onEvicted,
      evictionReasons: ['capacity'],
      clock: new ManualClock(),
    })
    const { sync } = this.#cache
    this.#spaces = {
      pages: sync.namespace('pages'),
      sessions: sync.namespace('sessions', ORIGINALS),
      counters: sync.namespace('counters', ORIGINALS),
      claims: sync.namespace('claims', ORIGINALS),
    }
  }

  get(space: Space, key: string): void {
    const entry = this.#take(space, key)
    expect(this.#spaces[space].get(key)).toBe(entry)
    if (entry) this.#entries.push(entry)
  }

  delete(space: Space, key: string): void {
    expect(this.#spaces[space].delete(key)).toBe(this.#take(space, key) !== undefined)
  }

  clear(space: Space): void {
    this.#spaces[space].clear()
    this.#entries = this.#entries.filter((entry) => entry.space !== space)
  }

  resize(limits: Limits): void {
    this.limits = limits
    this.#cache.resize(limits)
    this.#checkEvictions([])
  }

  write(method: 'set' | 'add', space: Space, key: string, weight: number): void {
    if (method === 'add') this.delete(space, key)
    const entry = { space, key, weight }
    const isUpdate = this.#take(space, key) !== undefined
    if (!isUpdate) this.#noteCreation(space, method)
    this.#spaces[space][method](key, entry, { weight })
    if (weight > this.#room(space, 'maxWeight')) return expect(this.#evicted.splice(0)).toEqual([entry])
    this.#entries.push(entry)
    this.#checkEvictions(isUpdate || space === 'pages' ? [] : [entry])
  }

  commit(space: Space, keys: readonly string[], weight: number): void {
    const written = keys.map((key) => ({ space, key, weight }))
    const commit = () =>
      this.#spaces[space].transaction((txn) => {
        for (const entry of written) txn.set(entry.key, entry, { weight })
      })
    const fits = weightOf(written) <= this.#room(space, 'maxWeight')
    if (!fits || keys.length > Math.ceil(this.#room(space, 'maxSize'))) return expect(commit).toThrow(/do not fit/)
    commit()
    for (const entry of written) {
      if (!this.#take(space, entry.key)) this.#noteCreation(space, 'set')
      this.#entries.push(entry)
    }
    this.#checkEvictions(written)
  }

  check(): void {
    expect([this.#isOver('maxSize'), this.#isOver('maxWeight')]).toEqual([false, false])
    const stored = new Set(dump(this.#cache).entries.map(({ value }) => value))
    expect([this.#cache.size, stored.size]).toEqual([this.#entries.length, this.#entries.length])
    expect(this.#entries.every((entry) => stored.has(entry))).toBe(true)
  }

  /** @param kept - The entries that the call must not evict. */
  #checkEvictions(kept: readonly Entry[]): void {
    for (const victim of this.#evicted.splice(0)) {
      const limit = this.#isOver('maxSize') ? 'maxSize' : 'maxWeight'
      expect(this.#isOver(limit)).toBe(true)
      const candidates = this.#entries.filter((entry) => !kept.includes(entry) && amountOf([entry], limit) > 0)
      expect(candidates).toContain(victim)
      const originals = candidates.filter(({ space }) => space !== 'pages')
      const exceedsShare = amountOf(originals, limit) > 0.9 * this.limits[limit]
      expect(victim.space !== 'pages').toBe(exceedsShare || originals.length === candidates.length)
      if (victim.space !== 'pages') {
        const claims = originals.filter(({ space }) => this.#onlyAdded.has(space))
        const exposed = amountOf(claims, limit) > amountOf(originals, limit) / 2 ? claims : originals
        const queues = [...Map.groupBy(exposed, ({ space, weight }) => `${space} ${weight === 0}`).values()]
        const most = Math.max(...queues.map((queue) => amountOf(queue, limit)))
        expect(queues.filter((queue) => amountOf(queue, limit) === most).map(([oldest]) => oldest)).toContain(victim)
      }
      this.#take(victim.space, victim.key)
    }
  }

  #noteCreation(space: Space, method: 'set' | 'add'): void {
    if (method === 'set') this.#onlyAdded.delete(space)
    else if (!this.#entries.some((entry) => entry.space === space)) this.#onlyAdded.add(space)
  }

  #room(space: Space, limit: keyof Limits): number {
    const spared = this.#entries.filter((entry) => space === 'pages' && entry.space !== 'pages')
    return this.limits[limit] - Math.min(amountOf(spared, limit), 0.9 * this.limits[limit])
  }

  #isOver(limit: keyof Limits): boolean {
    return amountOf(this.#entries, limit) > this.limits[limit]
  }

  #take(space: Space, key: string): Entry | undefined {
    const index = this.#entries.findIndex((entry) => entry.space === space && entry.key === key)
    return index < 0 ? undefined : this.#entries.splice(index, 1)[0]
  }
}

function amountOf(entries: readonly Entry[], limit: keyof Limits): number {
  return limit === 'maxSize' ? entries.length : weightOf(entries)
}

it('spares nested namespaces, and entries that were stored before the namespace was opened for originals', () => {
  const { sync } = new TTLCache({ maxSize: 100 })
  const sessions = sync.namespace('sessions')
  fill(sessions, 10)
  fill(sessions.namespace('earlier'), 10)
  sync.namespace('sessions', ORIGINALS)
  fill(sessions.namespace('later'), 10)
  fill(sync, 1000)
  expect(sessions.size).toBe(30)
})

it("spares an adapter's entries even if a subclass drops the originals option", async () => {
  class Wrapped extends TTLCache {
    override namespace(name: string) {
      return super.namespace(name)
    }
  }
  const cache = new Wrapped({ maxSize: 10 })
  const sessions = openOriginals(cache, 'session')
  await sessions.set('ada', 1)
  fill(cache.sync, 100)
  expect(await sessions.get('ada')).toBe(1)
})

it('gives the room of cleared sessions to pages immediately', () => {
  const { sync } = new TTLCache({ maxWeight: 100 })
  const sessions = sync.namespace('sessions', ORIGINALS)
  sync.set('small', 1)
  fill(sessions, 80)
  sessions.clear()
  sessions.set('ada', 1)
  sync.set('large', 1, { weight: 98 })
  expect([[...sync.keys()].sort(), sessions.size]).toEqual([['large', 'small'], 1])
  fill(sync, 1000)
  expect([sync.size, sessions.size]).toEqual([100, 1])
})

it('gives the room of expired counters to pages, even without background cleanup', () => {
  const clock = new ManualClock()
  const { sync } = new TTLCache({ maxSize: 100, clock })
  sync.stop()
  fill(sync.namespace('counters', ORIGINALS), 80, { ttl: 1 })
  clock.advance(1000)
  fill(sync, 100)
  expect(sync.getStats().items).toBe(100)
})
