/** How long a write waits for its replicas, and what happens to those that don't store it. */

import type { Cache } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { ALL_BYSTANDERS, countBystanders } from '#kit/simulated/bystanders.js'
import { delayCommands, loseReplies, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import { queuedWrites } from '#kit/simulated/queued-writes.js'
import { beginLoad } from '#kit/simulated/scenario.js'
import {
  failOnlyAtDeadlines,
  KEY_READS,
  KEY_WRITES,
  type Layout,
  MAJORITY,
  manyEntries,
  NOTE_WRITES,
  notesOn,
  onStandalone,
  recordOn,
  type SimulatedCache,
  type Standalone,
} from '#kit/simulated/standalone.js'

it('a write sends one command to each replica, and nothing to other servers', () =>
  onStandalone({ servers: 3 }, async ({ testbed, cache, first, second, third }) => {
    const commands = [first, second, third].map((node) => recordCommands(node))
    await cache.set('key', 'new')
    await testbed.sleep(10_000)
    expect(commands.map(({ length }) => length)).toEqual([1, 1, 0])
  }))

it('a write is retried only on the replica whose connection dropped', () =>
  onStandalone({ servers: 2 }, async ({ cache, events, first, second }) => {
    loseReplies(second, KEY_WRITES, { by: 'hang-up', times: 1 })
    const writes = [first, second].map((node) => recordCommands(node, KEY_WRITES))
    await cache.set('key', 'new')
    expect(writes.map(({ length }) => length)).toEqual([1, 2])
    expect([queuedWrites(cache, second), notesOn(first), events.codes]).toEqual([0, [], []])
  }))

it("a replica that's down gets no writes, and catches up without any reads once it's back", () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, events, first, openOnly }) => {
    const outage = rejectCommands(first, /./, 'LOADING Redis is loading the dataset in memory')
    await cache.get('key')
    const writes = recordCommands(first, KEY_WRITES)
    await cache.set('key', 'new')
    await cache.setMany(manyEntries(5))
    await cache.delete('entry 0')
    expect([writes, queuedWrites(cache, first)]).toEqual([[], 6])

    outage.stop()
    await testbed.sleep(3000)
    expect([recordOn(first), recordOn(first, 'entry 0'), recordOn(first, 'entry 4')]).toEqual([
      'new',
      '<tombstone>',
      'value',
    ])
    expect([queuedWrites(cache, first), events.codes]).toEqual([0, []])
    expect(await countBystanders(openOnly(first))).toEqual(ALL_BYSTANDERS)
  }))

it('a replica gets the values that it missed after each of several outages', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first }) => {
    for (const value of ['new', 'newer']) {
      first.goDown()
      await cache.set('key', value)
      first.comeBack()
      await testbed.sleep(3000)
      expect(recordOn(first)).toBe(value)
    }
  }))

it('the copy of a missed value gets three attempts, and is then left to read repair', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, open }) => {
    first.goDown()
    await cache.set('key', 'missed value')
    const copies = rejectCommands(
      first,
      (command) => command.some((part) => Buffer.from(part).includes('missed value')),
      'READONLY not a master',
    )
    first.comeBack()
    await testbed.sleep(30_000)
    expect([copies.count, recordOn(first)]).toEqual([3, '<gap>'])
    copies.stop()
    expect(await open().get('key')).toBe('missed value')
  }))

it('a full replica loses its stale value without gaining tombstones, and is reported once', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, events, first, open }) => {
    first.refusal = 'OOM'
    await cache.set('key', 'a value that needs far more memory than the old one')
    await cache.set('added', 'value')
    await testbed.sleep(3000)
    expect([recordOn(first), recordOn(first, 'added'), events.codes]).toEqual(['<none>', '<none>', ['OOM']])
    expect(await open().get('added')).toBe('value')
  }))

it("a write doesn't wait for a read-only replica, but reports it", () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, events, first, open }) => {
    rejectCommands(first, /^EVAL/, 'READONLY not a master')
    expect(await testbed.durationOf(cache.set('key', 'new'))).toBeLessThan(50)
    expect([events.codes, events.nodes]).toEqual([['READONLY'], []])
    expect(await open().get('key')).toBe('new')
  }))

describe.each(['before', 'after'])("a replica's error that arrives %s the quorum is reached", (when) => {
  it.each([
    ['NOPERM', ['NOPERM']],
    ['NOREPLICAS', ['NOREPLICAS']],
    ['TRYAGAIN', []],
    ['LOADING', []],
  ])("is an 'error' event only if it needs an operator: %s emits %j", (code, reported) =>
    onStandalone(MAJORITY, async ({ testbed, cache, events, first, third, open }) => {
      delayCommands(when === 'before' ? first : third, KEY_WRITES, 20)
      rejectCommands(third, KEY_WRITES, `${code} rejected`, { times: 1 })
      await cache.set('key', 'new')
      await testbed.sleep(100)
      expect([events.codes, await open().get('key')]).toEqual([reported, 'new'])
    }),
  )
})

it('a write to the only server is retried until a failover makes it writable', () =>
  onStandalone({ servers: 1 }, async ({ cache, first }) => {
    rejectCommands(first, KEY_WRITES, 'READONLY not a master', { times: 3 })
    await cache.set('key', 'new')
    expect(recordOn(first)).toBe('new')
  }))

it('with two servers, a write waits for a slow replica', () =>
  onStandalone({ servers: 2 }, async ({ cache, first, second }) => {
    delayCommands(second, KEY_WRITES, 300)
    await cache.set('key', 'new')
    expect([recordOn(second), notesOn(first)]).toEqual(['new', []])
  }))

it.each([
  { servers: 2, timeout: '2s', limit: 600 },
  { servers: 2, timeout: '50ms', limit: 45 },
  { servers: 3, timeout: '2s', limit: 100 },
] as const)(
  'with $servers servers and a timeout of $timeout, a hanging replica delays a write by less than $limit ms',
  ({ servers, timeout, limit }) =>
    onStandalone({ servers }, async ({ testbed, cache, first, open, keepBusy }) => {
      failOnlyAtDeadlines(testbed)
      testbed.network.cut('main', first.id, 'both')
      void keepBusy(cache, 1000)
      expect(await testbed.durationOf(cache.with({ timeout }).set('key', 'new'))).toBeLessThan(limit)
      expect(queuedWrites(cache, first)).toBe(1)
      expect(await open().get('key')).toBe('new')
    }),
)

it('a write that misses its quorum rejects, and no client reads the older value afterward', () =>
  onStandalone({ servers: 2, quorum: 'strict' }, async ({ testbed, client, cache, first, second, open }) => {
    first.goDown()
    await expect(cache.set('key', 'new')).rejects.toMatchObject({
      name: 'CacheQuorumError',
      required: 2,
      acknowledged: 1,
    })
    await testbed.sleep(100)
    expect(notesOn(second)).toMatchObject([{ servers: [first.id] }])
    client.process.die()
    first.comeBack()
    const reader = open()
    expect(await reader.get('key')).not.toBe('old')
    expect(await countBystanders(reader)).toEqual(ALL_BYSTANDERS)
  }))

it('a loaded value for an absent key leaves no note if a replica misses it, but a forced one does', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second }) => {
    first.goDown()
    await cache.getOrSet('absent', () => 'loaded')
    await testbed.sleep(100)
    expect([recordOn(second, 'absent'), notesOn(second)]).toEqual(['loaded', []])
    await cache.getOrSet('key', () => 'loaded', { force: true })
    expect(notesOn(second)).toMatchObject([{ servers: [first.id] }])
  }))

it.each(['faster', 'slower'])(
  "a loaded value is rolled back on the %s replica if only the other one saw its tag's deletion",
  (speed) =>
    onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, openOnly }) => {
      await cache.getOrSet(
        '{key}loaded',
        async () => {
          await openOnly(second).deleteByTag('tag')
          delayCommands(speed === 'faster' ? second : first, /^EVALSHA/, 20, { times: 1 })
          return 'stale'
        },
        { tags: ['tag'] },
      )
      await testbed.sleep(100)
      expect([await openOnly(first).get('{key}loaded'), recordOn(second, '{key}loaded')]).toEqual([undefined, '<none>'])
    }),
)

it.each<[string, (cache: SimulatedCache) => Promise<unknown>, string | undefined]>([
  ['set', (cache) => cache.set('key', 'delayed'), 'delayed'],
  ['delete', (cache) => cache.delete('key'), undefined],
  ['deleteByTag', (cache) => cache.deleteByTag('tag'), undefined],
])('%s replaces a record that another client wrote while the command was on its way', (_, change, expected) =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, open }) => {
    const other = open()
    await other.get('key')
    for (const node of testbed.nodes) delayCommands(node, /^EVALSHA/, 40, { times: 1 })
    const changing = change(cache)
    await testbed.sleep(20)
    await other.set('key', 'overtaking', { tags: ['tag'] })
    await changing
    expect(await other.get('key')).toBe(expected)
  }),
)

it.each<[string, Layout]>([
  ['within', { servers: 2 }],
  ['after', { servers: 2, writeQuorum: 1 }],
])('touch restores the entry on a replica that has evicted it and responds %s the quorum', (_, layout) =>
  onStandalone(layout, async ({ testbed, cache, second }) => {
    const large = 'x'.repeat(1000)
    await cache.set('key', large)
    second.execute(['DEL', 'mtaio:key'])
    delayCommands(second, KEY_WRITES, 200, { times: 1 })
    expect(await cache.touch('key', '2d')).toBe(true)
    await testbed.sleep(1000)
    expect(recordOn(second)).toBe(large)
    expect(Number(second.execute(['PTTL', 'mtaio:key'])) / 3_600_000).toBeCloseTo(48)
  }),
)

describe('a replica that responds after the quorum', () => {
  it('is awaited briefly, so that no note is needed', () =>
    onStandalone(MAJORITY, async ({ testbed, cache, first, third }) => {
      delayCommands(third, KEY_WRITES, 20)
      const notes = recordCommands(first, NOTE_WRITES)
      expect(await testbed.durationOf(cache.set('key', 'new'))).toBeLessThan(30)
      expect([recordOn(third), notes]).toEqual(['new', []])
    }))

  it('delays only the first write by 50 ms, and is named in a note until it has responded', () =>
    onStandalone(MAJORITY, async ({ testbed, cache, first, third }) => {
      delayCommands(third, KEY_WRITES, 300)
      expect(await testbed.durationOf(cache.set('key', 'new'))).toBeLessThan(80)
      expect(await testbed.durationOf(cache.set('key', 'newer'))).toBeLessThan(10)
      expect([notesOn(first), queuedWrites(cache, third)]).toMatchObject([[{ servers: [third.id] }], 0])
      await testbed.sleep(2000)
      expect([notesOn(first), recordOn(third)]).toEqual([[], 'newer'])
    }))

  it('gets the write from the retry queue if its command is lost', () =>
    onStandalone(MAJORITY, async ({ testbed, cache, first, third }) => {
      delayCommands(third, KEY_WRITES, Number.POSITIVE_INFINITY, { times: 1 })
      await cache.set('key', 'new')
      await testbed.sleep(3000)
      expect([notesOn(first), recordOn(third)]).toEqual([[], 'new'])
    }))

  it('makes a delete start over if it has a newer record', () =>
    onStandalone(MAJORITY, async ({ testbed, cache, third, openOnly }) => {
      const other = openOnly(third)
      await other.start()
      delayCommands(third, KEY_WRITES, 40, { times: 1 })
      const deleting = cache.delete('key')
      await testbed.sleep(20)
      await other.set('key', 'overtaking')
      await deleting
      expect(recordOn(third)).toBe('<tombstone>')
    }))

  it('is awaited by close(), so that no other client has to scan it', () =>
    onStandalone(MAJORITY, async ({ testbed, cache, third }) => {
      delayCommands(third, KEY_WRITES, 200)
      await cache.set('key', 'new')
      await cache.close()
      expect([recordOn(third), testbed.nodes.flatMap(notesOn)]).toEqual(['new', []])
    }))

  it('is noted as briefly behind, not as one long outage, if it always lags', () =>
    onStandalone(MAJORITY, async ({ testbed, cache, first, third }) => {
      delayCommands(third, KEY_WRITES, 200)
      for (let i = 0; i < 25; i++) await Promise.all([cache.set('key', `${i}`), testbed.sleep(100)])
      const [note] = notesOn(first)
      expect(note!.at - note!.since).toBeLessThanOrEqual(200)
    }))
})

it('a background refresh leaves a note if a replica misses it', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second }) => {
    await cache.set('key', 'old', 60)
    await testbed.sleep(40_000)
    first.goDown()
    expect(await cache.getOrSet('key', () => 'refreshed', { ttl: 60, refreshAhead: 50 })).toBe('old')
    await testbed.sleep(100)
    expect([recordOn(second), notesOn(second)]).toMatchObject(['refreshed', [{ servers: [first.id] }]])
  }))

it('a rejected load is rolled back on a replica whose response was lost', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, openOnly }) => {
    await cache.getOrSet(
      '{key}loaded',
      async () => {
        await openOnly(second).deleteByTag('tag')
        loseReplies(first, /^EVALSHA/, { times: 1 })
        return 'stale'
      },
      { tags: ['tag'] },
    )
    await testbed.sleep(1000)
    expect(await openOnly(first).get('{key}loaded')).toBeUndefined()
  }))

it("a delayed write can't undo a delete after a load has replaced the tombstone and been rolled back", () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, openOnly }) => {
    const writer = testbed.client('writer')
    await writer.cache.start()
    delayCommands(first, KEY_WRITES, 300, { times: 1 })
    void writer.cache.set('key', 'delayed')
    await testbed.sleep(20)
    // A live writer would retry with a higher version.
    writer.process.die()
    await cache.delete('key')
    const load = await beginLoad(cache, 'key', { tags: ['tag'] })
    await openOnly(second).deleteByTag('tag')
    // A real connection keeps the value, its removal, and the new tombstone in order.
    let writes = 0
    first.mishapOf = () => ({ delay: 5 * writes++ })
    await load.finish('stale')
    await testbed.sleep(500)
    expect([await openOnly(first).get('key'), recordOn(first)]).toEqual([undefined, '<tombstone>'])
  }))

it.each<[string, (cache: SimulatedCache) => Promise<unknown>, string | undefined]>([
  ['take', (cache) => cache.take('key'), undefined],
  ['delete', (cache) => cache.delete('key'), undefined],
  ['set', (cache) => cache.set('key', 'new'), 'new'],
])('just after a clear, %s beats a load that reaches one replica before it', (_, change, expected) =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, open }) => {
    const other = open()
    await other.start()
    await cache.delete('key')
    await cache.namespace('unrelated').clear()
    await cache.deleteByTag('tag')
    const load = await beginLoad(cache, 'key', { tags: ['tag'] })
    delayCommands(second, KEY_WRITES, 90, { times: 1 })
    const changing = change(other)
    await testbed.sleep(20)
    // A read repair must arrive after the loaded value, but before its rollback.
    delayCommands(second, KEY_READS, 15)
    delayCommands(second, ([name]) => name === 'EVALSHA' && recordOn(second) === 'stale', 30)
    await Promise.all([load.finish('stale'), changing])
    await testbed.sleep(1000)
    expect([recordOn(first), recordOn(second)]).toEqual(Array(2).fill(expected ?? '<tombstone>'))
  }),
)

it("two clients' loads don't roll each other back if they reach the replicas in opposite orders", () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, open }) => {
    const other = open()
    await other.get('key')
    delayCommands(second, /^EVALSHA.*loaded/, 40, { times: 1 })
    await Promise.all(
      [cache, other].map((each, i) =>
        each.getOrSet('{key}loaded', () => testbed.sleep(10 + 10 * i).then(() => `load ${i}`)),
      ),
    )
    await testbed.sleep(100)
    expect(recordOn(first, '{key}loaded')).toMatch(/^load/)
    expect(recordOn(second, '{key}loaded')).toMatch(/^load/)
  }))

it('a set needs one retry to replace a record from a client whose clock is far ahead', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, open }) => {
    const forbidden = testbed.nodes.map((node) => rejectCommands(node, /^TIME/, 'NOPERM no permission'))
    await testbed.client('ahead', {}, { skew: 900 }).cache.set('key', 'ahead')
    for (const fault of forbidden) fault.stop()
    const writes = recordCommands(first, KEY_WRITES)
    await cache.set('key', 'new')
    expect([writes.length, await open().get('key')]).toEqual([2, 'new'])
  }))

describe('while a client next to the server keeps writing a key', () => {
  /** Repeats `write` on that client until a call from 40 ms away has ended. */
  async function outrun(
    { testbed, open }: Standalone,
    write: (near: SimulatedCache) => Promise<unknown>,
    call: () => Promise<unknown>,
  ): Promise<void> {
    const near = open('near')
    await write(near)
    testbed.network.conditions = { ...testbed.network.conditions, latency: 40, nearClient: 'near' }
    let isOver = false
    const calling = call().finally(() => {
      isOver = true
    })
    while (!isOver) await Promise.all([write(near), testbed.sleep(20)])
    await calling
  }

  it('a distant set ends after five versions, as if it had been overwritten', () =>
    onStandalone({ servers: 1 }, async (setup) => {
      const { cache, first } = setup
      const attempts = recordCommands(first, (command) => command.some((part) => Buffer.from(part).includes('distant')))
      await outrun(
        setup,
        (near) => near.set('key', 'near'),
        () => cache.set('key', 'distant'),
      )
      expect([attempts.length, recordOn(first)]).toEqual([5, 'near'])
    }))

  it.each([
    ['delete', { servers: 1 }],
    ['clear', { servers: 1, losesBystanders: 'it clears the whole cache' }],
  ])('a distant %s still resets the counter', (method, layout) =>
    onStandalone(layout, async (setup) => {
      const { cache } = setup
      const increment = (each: SimulatedCache, by = 1) => (each as unknown as Cache<number>).increment('count', by)
      await increment(cache, 1000)
      await outrun(setup, increment, () => (method === 'delete' ? cache.delete('count') : cache.clear()))
      expect(await increment(cache)).toBeLessThan(1000)
    }),
  )
})

it("a write doesn't wait for a replica that's usually much slower than the quorum", () =>
  onStandalone(MAJORITY, async ({ testbed, third, open, keepBusy }) => {
    delayCommands(third, /./, 150)
    const other = open()
    await keepBusy(other, 2000)
    expect(await testbed.durationOf(other.set('key', 'new'))).toBeLessThan(30)
  }))

it('deleteByTag starts over if a replica beyond the quorum has a newer entry with the tag', () =>
  onStandalone(MAJORITY, async ({ testbed, cache, third, openOnly }) => {
    const other = openOnly(third)
    await other.start()
    delayCommands(third, /^EVALSHA.*tag:tag/, 40, { times: 1 })
    const deleting = cache.deleteByTag('tag')
    await testbed.sleep(20)
    await other.set('key', 'overtaking', { tags: ['tag'] })
    await deleting
    expect(await other.get('key')).toBeUndefined()
  }))

it.each([
  ['has seen', false],
  ['has missed', true],
])("a client's own set after clear() survives a failover to a replica that %s the clear", (_, missesClear) =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, open }) => {
    const users = cache.namespace('users')
    await users.setMany({ key: 'old', cleared: 'old' })
    if (missesClear) second.goDown()
    await users.clear()
    first.goDown()
    second.comeBack()
    await users.set('key', 'new')
    first.comeBack()
    await testbed.sleep(5000)
    const reader = open().namespace('users')
    expect([await reader.get('key'), await reader.get('cleared')]).toEqual(['new', undefined])
  }),
)
