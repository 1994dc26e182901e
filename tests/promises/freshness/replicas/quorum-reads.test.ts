/** Which replicas a read asks, and how long it waits for them. */
import { expect, it } from 'vitest'
import {
  delayCommands,
  interceptCommands,
  loseReplies,
  recordCommands,
  rejectCommands,
} from '#kit/simulated/commands.js'
import { failOnlyAtDeadlines, KEY_READS, MAJORITY, NOTE_POLLS, onStandalone } from '#kit/simulated/standalone.js'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'

it('a hit reads one replica, and a miss reads both but no fallback server', () =>
  onStandalone({ servers: 3 }, async ({ cache, first, second, third }) => {
    const reads = [first, second, third].map((node) => recordCommands(node, /mtaio:\{?key/))
    expect(await cache.get('key')).toBe('old')
    expect(reads.map(({ length }) => length)).toEqual([1, 0, 0])
    expect(await cache.get('{key}absent')).toBeUndefined()
    expect(reads.map(({ length }) => length)).toEqual([2, 1, 0])
  }))

it('a tombstone on the first replica ends the read', () =>
  onStandalone({ servers: 2 }, async ({ cache, second }) => {
    await cache.delete('key')
    const reads = recordCommands(second, KEY_READS)
    expect(await cache.get('key')).toBeUndefined()
    expect(reads).toEqual([])
  }))

it('a majority read asks two of three replicas', () =>
  onStandalone(MAJORITY, async ({ first, second, third, open }) => {
    const reads = [first, second, third].map((node) => recordCommands(node, KEY_READS))
    expect(await open().get('key')).toBe('old')
    expect(reads.map(({ length }) => length)).toEqual([1, 1, 0])
  }))

it('a read fetches known tags with the record, and unknown ones in a second round trip', () =>
  onStandalone({ servers: 1 }, async ({ first, open }) => {
    const other = open()
    await other.start()
    const reads = recordCommands(first, /mtaio:key|tag:tag/)
    expect([await other.get('key'), reads.length]).toEqual(['old', 2])
    expect([await other.get('key'), reads.length]).toEqual(['old', 3])
  }))

it('a read asks the second replica after 50 ms if the first one hangs', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first }) => {
    first.process.stop()
    const reading = cache.get('key')
    expect(await testbed.durationOf(reading)).toBeLessThan(60)
    expect(await reading).toBe('old')
  }))

it('a read waits for a slow replica if the other one lacks the key', () =>
  onStandalone({ servers: 2 }, async ({ cache, first, second }) => {
    second.execute(['DEL', 'mtaio:key'])
    delayCommands(first, KEY_READS, 200)
    expect(await cache.get('key')).toBe('old')
  }))

it("a miss stops waiting for a hanging replica once it's marked as down", () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, events, second, keepBusy }) => {
    failOnlyAtDeadlines(testbed)
    second.process.stop()
    void keepBusy(cache, 1000)
    expect(await testbed.durationOf(cache.get('{key}absent'))).toBeLessThan(600)
    expect(events.nodes).toEqual([`${second.id} down`])
  }))

it('a read retries a dropped connection before it reports a miss', () =>
  onStandalone({ servers: 2 }, async ({ cache, first, second }) => {
    second.execute(['DEL', 'mtaio:key'])
    loseReplies(first, KEY_READS, { by: 'hang-up', times: 1 })
    expect(await cache.get('key')).toBe('old')
  }))

it('a read reports a miss after one retry if a replica keeps dropping its connection', () =>
  onStandalone({ servers: 2 }, async ({ cache, first, second }) => {
    second.execute(['DEL', 'mtaio:key'])
    const dropped = loseReplies(first, KEY_READS, { by: 'hang-up' })
    expect([await cache.get('key'), dropped.count]).toEqual([undefined, 2])
  }))

it("a sloppy quorum returns one replica's value without retrying the replica that failed", () =>
  onStandalone({ servers: 2, readQuorum: 2 }, async ({ cache, first }) => {
    const dropped = loseReplies(first, KEY_READS, { by: 'hang-up' })
    expect([await cache.get('key'), dropped.count]).toEqual(['old', 1])
  }))

it('a read retries a dropped connection instead of waiting for a replica that hangs', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, keepBusy }) => {
    failOnlyAtDeadlines(testbed)
    first.process.stop()
    await keepBusy(cache, 1000)
    loseReplies(second, KEY_READS, { by: 'hang-up', times: 1 })
    const reading = cache.get('key')
    expect(await testbed.durationOf(reading)).toBeLessThan(200)
    expect(await reading).toBe('old')
  }))

it.each(['fails', 'hangs'])(
  "a read moves to the other replica if the first one %s before it returns the tag's marker",
  (how) =>
    onStandalone({ servers: 2 }, async ({ testbed, first, open, keepBusy }) => {
      failOnlyAtDeadlines(testbed)
      const other = open()
      await other.get('traffic')
      interceptCommands(first, KEY_READS, (command, execute) => {
        if (how === 'fails') first.goDown()
        else first.process.stop()
        return execute(command)
      })
      const reading = other.get('key')
      void keepBusy(other, 1000)
      expect(await testbed.durationOf(reading)).toBeLessThan(600)
      expect(await reading).toBe('old')
    }),
)

it('has() finds an entry whose header is longer than the first partial read', () =>
  onStandalone({ servers: 2 }, async ({ cache, first }) => {
    await cache.set('key', 'x'.repeat(5000), { tags: ['long tag '.repeat(20), 'other tag '.repeat(20)] })
    const reads = recordCommands(first, KEY_READS)
    expect(await cache.has('key')).toBe(true)
    expect(reads).toEqual(['GETRANGE mtaio:key 0 255', 'GETRANGE mtaio:key 0 4095'])
  }))

it('a foreign value is ignored on one replica, and reported if no replica has a record', () =>
  onStandalone({ servers: 2 }, async ({ cache, first }) => {
    first.execute(['SET', 'mtaio:key', 'foreign'])
    first.execute(['SET', 'mtaio:other', 'foreign'])
    expect(await cache.get('key')).toBe('old')
    await expect(cache.get('other')).rejects.toMatchObject({ name: 'CacheSerializationError', node: first.id })
  }))

it('a strict read rejects with the counts and the cause if only one replica responds', () =>
  onStandalone(MAJORITY, async ({ testbed, cache, first, second }) => {
    first.goDown()
    second.goDown()
    await expect(cache.get('key')).rejects.toMatchObject({
      name: 'CacheQuorumError',
      required: 2,
      acknowledged: 1,
      message: expect.stringMatching(/^1 of 2 replicas answered a read; the first error: .* refuses connections/),
    })
    second.comeBack()
    await testbed.sleep(2000)
    expect(await cache.get('key')).toBe('old')
  }))

it("a strict read doesn't count replicas whose notes it can't read", () =>
  onStandalone(MAJORITY, async ({ first, second, third, open }) => {
    rejectCommands(first, NOTE_POLLS, 'ERR try later')
    const reads = recordCommands(third, KEY_READS)
    expect([await open().get('key'), reads.length]).toEqual(['old', 1])
    rejectCommands(second, NOTE_POLLS, 'ERR try later')
    await expect(open().get('key')).rejects.toThrow('has not yet reported whether other servers have missed changes')
  }))

it("a strict read works for a user who isn't permitted to read notes", () =>
  onStandalone(MAJORITY, async ({ testbed, open }) => {
    for (const node of testbed.nodes) rejectCommands(node, NOTE_POLLS, 'NOPERM no permission')
    expect(await open().get('key')).toBe('old')
  }))

it("a read that every server rejects reports each cause, and isn't retried", () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second }) => {
    const faults = testbed.nodes.map((node) => rejectCommands(node, KEY_READS, 'NOPERM no permission'))
    const error = await cache.get('key').catch((cause) => cause)
    expect(error).toMatchObject({
      name: 'CacheConnectionError',
      code: 'NOPERM',
      message: expect.stringMatching(/^none of 2 nodes could answer/),
    })
    expect([error.node, ...error.causes.keys()]).toEqual([undefined, first.id, second.id])
    expect(faults.map(({ count }) => count)).toEqual([1, 1])
  }))

it("a read waits out an outage that's shorter than its timeout, with pauses between attempts", () =>
  onStandalone({ servers: 1 }, async ({ testbed, cache, first }) => {
    const loading = rejectCommands(first, /./, 'LOADING Redis is loading the dataset in memory')
    const reads = recordCommands(first, KEY_READS)
    testbed.time.schedule(() => loading.stop(), 1000)
    expect(await cache.get('key')).toBe('old')
    expect(reads.length).toBeLessThan(30)
  }))

it('a sloppy quorum waits for a replica that has just reconnected, because it may have a newer value', () =>
  onStandalone({ servers: 2, readQuorum: 2 }, async ({ cache, second, openOnly }) => {
    await openOnly(second).set('key', 'new')
    second.goDown()
    second.comeBack()
    delayCommands(second, /^INFO/, 100)
    expect(await cache.get('key')).toBe('new')
  }))

it("a response that arrives while markers are being fetched doesn't repeat that fetch", () =>
  onStandalone({ servers: 2 }, async ({ first, second, open }) => {
    const other = open()
    await other.get('absent')
    delayCommands(first, KEY_READS, 70)
    const fetches = delayCommands(second, /tag:tag/, 40)
    expect([await other.get('key'), fetches.count]).toEqual(['old', 1])
  }))

it('a response that arrives after the read has ended causes no further commands', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first }) => {
    first.execute(['DEL', 'mtaio:key'])
    delayCommands(first, KEY_READS, 100)
    expect(await cache.get('key')).toBe('old')
    const commands = testbed.nodes.map((node) => recordCommands(node, /mtaio:key/))
    await testbed.sleep(500)
    expect(commands.flat()).toHaveLength(1)
  }))

it('getOrSet calls its loader without waiting while the Redis Cluster shard of its key is down', () =>
  inVirtualTime({ servers: 1, isSlotted: true }, async (testbed) => {
    const { cache } = testbed.client('reader')
    await cache.start()
    rejectCommands(testbed.node('n1:1'), KEY_READS, 'CLUSTERDOWN Hash slot not served')
    const began = testbed.time.now
    expect(await cache.getOrSet('key', () => 'loaded')).toBe('loaded')
    expect(testbed.time.now - began).toBeLessThan(100)
  }))
