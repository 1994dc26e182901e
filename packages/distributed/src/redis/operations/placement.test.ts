import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { finalise, murmur3 } from '../../store/hash.js'
import { Placement, placementKey } from './placement.js'

const KEYS = Array.from({ length: 100_000 }, (_, i) => `user:${i}`)

const cluster = (min: number) =>
  fc.uniqueArray(
    fc.oneof(
      fc.integer({ min: 5000, max: 5999 }).map((port) => `10.0.0.1:${port}`),
      fc.string({ minLength: 1, maxLength: 8 }),
    ),
    { minLength: min, maxLength: 8 },
  )
const keys = fc.array(fc.string({ unit: 'binary', minLength: 1 }), { minLength: 1, maxLength: 30 })

/** Counts how many of KEYS have each node as their first owner. */
function firsts(placement: Placement): Map<string, number> {
  const counts = new Map(placement.ids.map((id) => [id, 0]))
  for (const key of KEYS) {
    const [id] = placement.order(key, 1)
    counts.set(id!, counts.get(id!)! + 1)
  }
  return counts
}

/** A reference implementation that computes every score from the definition, then sorts. */
function orderByDefinition(ids: readonly string[], key: string): string[] {
  const hash = murmur3(placementKey(key), 0)
  const score = (id: string) => finalise(Math.imul(hash ^ murmur3(id, 0x6d746131), murmur3(id, 0x6e6f6465) | 1))
  return [...ids].sort((a, b) => score(b) - score(a) || (a < b ? -1 : 1))
}

describe('placementKey', () => {
  it.each([
    ['user:1', 'user:1'],
    ['{user:1}:cart', 'user:1'],
    ['cart:{user:1}', 'user:1'],
    ['a{b}{c}', 'b'],
    ['a{{b}}', '{b'],
    ['a{}{b}', 'a{}{b}'],
    ['a}b{c}', 'c'],
    ['a{b', 'a{b'],
    ['{', '{'],
    ['}', '}'],
    ['', ''],
  ])("maps %j to %j, following Redis Cluster's hash tag rules", (key, part) => {
    expect(placementKey(key)).toBe(part)
  })

  it('is idempotent', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: fc.constantFrom('{', '}', 'a') }), (key) => {
        expect(placementKey(placementKey(key))).toBe(placementKey(key))
      }),
    )
  })
})

describe('key placement', () => {
  it('ranks nodes like a reference implementation of rendezvous hashing', async () => {
    await fc.assert(
      fc.property(cluster(1), keys, (nodes, keys) => {
        const placement = new Placement(nodes)
        for (const key of keys) expect(placement.order(key)).toEqual(orderByDefinition(nodes, key))
      }),
    )
  })

  it('picks the top-ranked nodes as replicas, without duplicates', async () => {
    await fc.assert(
      fc.property(cluster(1), keys, fc.nat(10), (nodes, keys, count) => {
        const placement = new Placement(nodes)
        for (const key of keys) {
          const replicas = placement.order(key, count)
          expect(replicas).toEqual(placement.order(key).slice(0, count))
          expect(new Set(replicas).size).toBe(Math.min(count, nodes.length))
        }
      }),
    )
  })

  it('gives each list of replicas a unique ID, or -1 if there are too many combinations', async () => {
    await fc.assert(
      fc.property(cluster(1), keys, fc.integer({ min: 1, max: 4 }), (nodes, keys, count) => {
        const placement = new Placement(nodes)
        const chosen = new Map<number, string[]>()
        for (const key of keys) {
          const choice = placement.choiceFor(key, count)
          const replicas = placement.order(key, count)
          expect(choice).toBeLessThan(4096)
          if (nodes.length ** Math.min(count, nodes.length) <= 4096) expect(choice).toBeGreaterThanOrEqual(0)
          if (choice >= 0) expect(chosen.get(choice) ?? replicas).toEqual(replicas)
          if (choice >= 0) chosen.set(choice, replicas)
        }
        expect(new Set([...chosen.values()].map((each) => each.join())).size).toBe(chosen.size)
      }),
    )
    expect(new Placement(KEYS.slice(0, 100)).choiceFor('key', 2)).toBe(-1)
  })

  it("doesn't depend on the order in which nodes are listed", async () => {
    await fc.assert(
      fc.property(cluster(2), keys, (nodes, keys) => {
        const [one, other] = [new Placement(nodes), new Placement([...nodes].reverse())]
        for (const key of keys) expect(one.order(key)).toEqual(other.order(key))
      }),
    )
  })

  it("keeps the other nodes' relative order when a node is added or removed", async () => {
    await fc.assert(
      fc.property(cluster(2), keys, fc.nat(), (nodes, keys, pick) => {
        const gone = nodes[pick % nodes.length]!
        const [before, after] = [new Placement(nodes), new Placement(nodes.filter((node) => node !== gone))]
        for (const key of keys) {
          expect(before.order(key).filter((id) => id !== gone)).toEqual(after.order(key))
        }
      }),
    )
  })

  it('moves about a quarter of the keys when a fourth node is added, all to the new node', () => {
    const [three, four] = [new Placement(['a:1', 'b:1', 'c:1']), new Placement(['a:1', 'b:1', 'c:1', 'd:1'])]
    const destinations = new Set<string>()
    let moved = 0
    for (const key of KEYS) {
      const [from] = three.order(key, 1)
      const [to] = four.order(key, 1)
      if (from === to) continue
      destinations.add(to!)
      moved++
    }
    expect([...destinations]).toEqual(['d:1'])
    expect(moved / KEYS.length).toBeGreaterThan(0.24)
    expect(moved / KEYS.length).toBeLessThan(0.26)
  })

  it.each([
    ['ports of one host', ['localhost:5000', 'localhost:5001', 'localhost:5002']],
    ['hosts', ['cache-a.internal:6379', 'cache-b.internal:6379', 'cache-c.internal:6379']],
    ['letters', ['a', 'b', 'c']],
  ])('spreads keys over three nodes with none more than 3% above the mean (%s)', (_what, names) => {
    const counts = [...firsts(new Placement(names)).values()]
    expect(Math.max(...counts) / (KEYS.length / 3)).toBeLessThanOrEqual(1.03)
  })

  it("spreads a lost node's keys evenly over the remaining nodes", () => {
    const placement = new Placement(['a:1', 'b:1', 'c:1', 'd:1'])
    const heirs = new Map<string, number>()
    for (const key of KEYS) {
      const [first, second] = placement.order(key, 2)
      if (first === 'a:1') heirs.set(second!, (heirs.get(second!) ?? 0) + 1)
    }
    const counts = [...heirs.values()]
    expect(counts).toHaveLength(3)
    expect(Math.max(...counts) / Math.min(...counts)).toBeLessThan(1.06)
  })

  it('places keys with the same hash tag on the same nodes', () => {
    const placement = new Placement(['a:1', 'b:1', 'c:1', 'd:1', 'e:1'])
    expect(placement.order('{user:1}:cart')).toEqual(placement.order('orders of {user:1}'))
    expect(placement.order('{user:1}:cart')).toEqual(placement.order('user:1'))
  })

  it('assigns sample keys to the same nodes as earlier releases', () => {
    const placement = new Placement(['localhost:5000', 'localhost:5001', 'localhost:5002'])
    expect(
      ['user:1', 'user:2', 'user:3', 'ключ', '{tag}x'].map((key) =>
        placement
          .order(key)
          .map((id) => id.at(-1))
          .join(''),
      ),
    ).toEqual(['021', '120', '201', '201', '012'])
  })
})
