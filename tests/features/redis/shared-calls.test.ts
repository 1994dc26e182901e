/** One tick's increments share a script call, and so do its small commits. Each still succeeds or fails alone. */
import { type Cache, withLock } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { describe, expect, it } from 'vitest'
import { logCommands } from '#kit/clients/command-log.js'
import { openCache } from '#kit/clients/open-cache.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { interceptCommands, loseReplies, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import { inScenario, ONE_SERVER, TWO_REPLICAS } from '#kit/simulated/scenario.js'
import { INCREMENT } from '../../../packages/distributed/src/redis/format/scripts.js'
import { ReplyError } from '../../../packages/distributed/src/redis/transport/protocol/reply.js'

type Call = (cache: Cache<any>, key: string) => Promise<unknown>

const keysUpTo = (count: number): string[] => Array.from({ length: count }, (_, i) => `key${i}`)
const KEYS = keysUpTo(30)
const SCRIPT_CALLS = /^EVAL.* mtaio:key/

const increment: Call = (cache, key) => cache.increment(key)
const add: Call = (cache, key) => cache.add(key, 1)
const commit: Call = (cache, key) => cache.transaction(async (tx) => tx.set(key, ((await tx.get(key)) ?? 0) + 1))
/** Each of these leaves 1 in a key that was missing. */
const CALLS = Object.entries({ increment, add, 'one-key commit': commit })

/** Makes the call for all keys in one tick. Returns `'ok'` or the error's code for each. */
async function outcomesOf(cache: Cache<any>, call: Call, keys = KEYS): Promise<string[]> {
  const results = await Promise.allSettled(keys.map((key) => call(cache, key)))
  return results.map((result) => (result.status === 'fulfilled' ? 'ok' : result.reason.code))
}
const valuesOf = (cache: Cache<any>, keys = KEYS) => Promise.all(keys.map((key) => cache.get(key)))
const allBut = (exception: string, its: unknown, others: unknown) =>
  KEYS.map((key) => (key === exception ? its : others))

/**
 * Unlike the simulated network, a socket delivers a tick's commands together and in order. The clock stands still,
 * because calls only share a batch if their deadlines are close.
 */
async function connectAndLog() {
  const [node] = await startNodes(1)
  const log = await logCommands(node!)
  const cache = openCache([log], { clock: new ManualClock() })
  await cache.set('connect', 1)
  const keysPerCall = () =>
    log.commands
      .filter(([name]) => name!.startsWith('EVAL'))
      .map((words) => words.flatMap((word) => /^mtaio.*:(key\d+)$/.exec(word)?.[1] ?? []))
      .filter((keys) => keys.length > 0)
  return { cache, keysPerCall }
}

describe('script calls per tick', () => {
  it.each(CALLS)('30 calls of %s take one', async (_, call) => {
    const { cache, keysPerCall } = await connectAndLog()
    await outcomesOf(cache, call)
    expect([keysPerCall().length, await valuesOf(cache)]).toEqual([1, KEYS.map(() => 1)])
  })

  it('30 locks take one to acquire, and one to release', async () => {
    const { cache, keysPerCall } = await connectAndLog()
    expect(await Promise.all(KEYS.map((key) => withLock(cache, key, async () => key)))).toEqual(KEYS)
    expect(keysPerCall()).toHaveLength(2)
  })

  it('a call has at most 256 entry keys, even if each commit checks several', () =>
    inScenario(ONE_SERVER, async ({ node, cache }) => {
      const scripts = recordCommands(node, SCRIPT_CALLS)
      const readAndWrite: Call = (_, key) =>
        cache.transaction(async (tx) => {
          await Promise.all([tx.get(`${key}a`), tx.get(`${key}b`)])
          await tx.set(key, 1)
        })
      expect(new Set(await outcomesOf(cache, readAndWrite, keysUpTo(400)))).toEqual(new Set(['ok']))
      const largest = Math.max(...scripts.map((line) => line.match(/ mtaio:key/g)!.length))
      expect(largest).toBeGreaterThan(128)
      expect(largest).toBeLessThanOrEqual(256)
    }))

  it("increments don't break up a batch of reads on two replicas", () =>
    inScenario(TWO_REPLICAS, async ({ testbed, cache }) => {
      await cache.setMany(KEYS.map((key) => [`read ${key}`, 1]))
      await outcomesOf(cache, increment)
      const reads = testbed.nodes.map((node) => recordCommands(node, /^MGET.*mtaio:read/))
      await Promise.all(KEYS.flatMap((key) => [cache.get(`read ${key}`), cache.increment(key)]))
      expect(Math.max(...reads.map((lines) => lines.length))).toBe(1)
    }))
})

it('unawaited increments and writes reach the server in call order', async () => {
  const { cache, keysPerCall } = await connectAndLog()
  await Promise.all([
    cache.increment('key1'),
    cache.increment('key2'),
    cache.set('key3', 1),
    cache.increment('key4'),
    cache.set('key5', 1),
  ])
  expect(keysPerCall()).toEqual([['key1', 'key2'], ['key3'], ['key4'], ['key5']])
})

describe('in a shared call,', () => {
  it('a conflict fails only its own commit', () =>
    inScenario(ONE_SERVER, async ({ cache, other }) => {
      const transactions = KEYS.map(() => cache.transaction())
      await Promise.all(transactions.map((tx, i) => tx.get(`read ${KEYS[i]}`).then(() => tx.set(KEYS[i]!, 1))))
      await other.set('read key7', 'changed')
      const outcomes = await outcomesOf(cache, (_, key) => transactions[KEYS.indexOf(key)]!.commit())
      expect([outcomes, await valuesOf(other)]).toEqual([
        allBut('key7', 'CONFLICT', 'ok'),
        allBut('key7', undefined, 1),
      ])
    }))

  it("a value that isn't a number fails only its own increment", () =>
    inScenario(ONE_SERVER, async ({ cache, other }) => {
      await other.set('key7', 'text')
      expect((await outcomesOf(cache, increment)).map((code) => code === 'ok')).toEqual(allBut('key7', false, true))
      expect(await valuesOf(other)).toEqual(allBut('key7', 'text', 1))
    }))

  it.each(CALLS)("a key that's too long for a hosted service fails only its own %s", (_, call) =>
    inScenario(ONE_SERVER, async ({ node, cache, other }) => {
      const limit = rejectCommands(node, /^EVAL.* mtaio:key7\b/, 'ERR max key size exceeded')
      expect(await outcomesOf(cache, call)).toEqual(allBut('key7', 'ERR', 'ok'))
      limit.stop()
      expect(await valuesOf(other)).toEqual(allBut('key7', undefined, 1))
    }),
  )

  it("increments aren't resent if a permission is found to be missing after the script has written", () =>
    inScenario(ONE_SERVER, async ({ node, cache, other }) => {
      const failLate = interceptCommands(node, SCRIPT_CALLS, (each, execute) => {
        execute(each)
        return new ReplyError('NOPERM No permissions to access a key script: 1a2b, on @user_script:99.')
      })
      await outcomesOf(cache, increment)
      failLate.stop()
      expect(await valuesOf(other)).toEqual(KEYS.map(() => 1))
    }))

  it('increments count once, and report UNKNOWN_OUTCOME, if the reply is lost', () =>
    inScenario(ONE_SERVER, async ({ node, cache, other }) => {
      loseReplies(node, ([, digest]) => digest === INCREMENT.sha1, { by: 'hang-up', times: 1 })
      expect(await outcomesOf(cache, increment)).toEqual(KEYS.map(() => 'UNKNOWN_OUTCOME'))
      expect(await valuesOf(other)).toEqual(KEYS.map(() => 1))
    }))
})

describe.runIf(requireRedis())('in a shared call on a real server,', () => {
  async function start() {
    const server = await startRedisServer()
    const cache = openCache([server], { clock: new ManualClock() })
    await cache.set('unrelated', 'kept')
    return { server, cache }
  }

  it.each(CALLS)('a key that the ACL protects fails only its own %s', async (_, call) => {
    const { server, cache } = await start()
    const allowed = ['~mtaio[^:]*', ...KEYS.filter((key) => key !== 'key7').map((key) => `~mtaio:${key}`), '%R~*']
    await command(server, 'ACL', 'SETUSER', 'default', 'resetkeys', ...allowed)
    expect(await outcomesOf(cache, call)).toEqual(allBut('key7', 'NOPERM', 'ok'))
    expect([await valuesOf(cache), await cache.get('unrelated')]).toEqual([allBut('key7', undefined, 1), 'kept'])
  })

  it.each([
    ['increment', increment],
    ['one-key commit', commit],
  ])("a full server accepts each %s of an existing number, but doesn't get new keys that way", async (_, call) => {
    const { server, cache } = await start()
    const isOld = (i: number): boolean => i % 2 === 1
    await outcomesOf(
      cache,
      call,
      KEYS.filter((_, i) => isOld(i)),
    )
    await command(server, 'CONFIG', 'SET', 'maxmemory', '1')
    expect(await outcomesOf(cache, call)).toEqual(KEYS.map((_, i) => (isOld(i) ? 'ok' : 'OOM')))
    expect(await valuesOf(cache)).toEqual(KEYS.map((_, i) => (isOld(i) ? 2 : undefined)))
    expect(await cache.get('unrelated')).toBe('kept')
  })
})
