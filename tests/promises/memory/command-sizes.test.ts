/** Calls of one tick share commands, but no command or reply may grow so large that it delays other clients. */

import type { Cache } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { delayCommands, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import { inScenario, ONE_SERVER } from '#kit/simulated/scenario.js'

const KIB = 1024
const numbered = (count: number, prefix = 'k'): string[] => Array.from({ length: count }, (_, i) => `${prefix}${i}`)
const entriesOf = (count: number, value: unknown) => new Map(numbered(count).map((key) => [key, value]))
/** Returns how many entries each command names. */
const sizesOf = (commands: string[]): number[] => commands.map((line) => line.split(' mtaio:k').length - 1)
const WRITE = /^EVALSHA .* mtaio:k/
const READ = /^MGET .* mtaio:k/

it('after an early batch of 32, a command holds up to 256 keys', () =>
  inScenario(ONE_SERVER, async ({ node, cache }) => {
    const [writes, reads] = [recordCommands(node, WRITE), recordCommands(node, READ)]
    await Promise.all(numbered(300).map((key) => cache.set(key, 1)))
    await Promise.all(numbered(300).map((key) => cache.get(key)))
    expect(new Set(sizesOf(writes))).toEqual(new Set([32, 256, 12]))
    expect(new Set(sizesOf(reads))).toEqual(new Set([32, 256, 12]))
  }))

it('an idle server gets the first 32 results of a batch load early, and the rest in one command', () =>
  inScenario(ONE_SERVER, async ({ node, cache }) => {
    const writes = recordCommands(node, WRITE)
    await cache.getOrSetMany(numbered(100), () => entriesOf(100, 1))
    expect(sizesOf(writes).sort()).toEqual([32, 68])
  }))

it('a write holds up to 256 KiB', () =>
  inScenario(ONE_SERVER, async ({ node, cache }) => {
    const writes = recordCommands(node, WRITE)
    await cache.setMany(entriesOf(10, 'x'.repeat(30 * KIB)))
    expect(sizesOf(writes).sort()).toEqual([2, 8])
  }))

it('a command holds up to 1,024 tags', () =>
  inScenario(ONE_SERVER, async ({ node, cache }) => {
    const [writes, reads] = [recordCommands(node, WRITE), recordCommands(node, READ)]
    await cache.setMany(entriesOf(18, 1), { tags: numbered(64, 'tag') })
    await cache.getMany(numbered(18))
    expect([sizesOf(writes).sort(), sizesOf(reads).sort()]).toEqual([
      [16, 2],
      [16, 2],
    ])
  }))

it("a call with a short timeout doesn't fail the other calls of its tick", () =>
  inScenario(ONE_SERVER, async ({ node, cache }) => {
    const reads = recordCommands(node, /^MGET .*k1/)
    delayCommands(node, READ, 40)
    const results = await Promise.allSettled([cache.with({ timeout: '20ms' }).get('k0'), cache.get('k1')])
    expect(results.map(({ status }) => status)).toEqual(['rejected', 'fulfilled'])
    expect(sizesOf(reads)).toEqual([1])
  }))

it('reads of different kinds and namespaces in one tick take one round trip, and fetch each value once', () =>
  inScenario(ONE_SERVER, async ({ node, cache }) => {
    const long = 'x'.repeat(2 * KIB)
    await cache.setMany({ k0: long, k1: long })
    await cache.namespace('n').set('tagged', 2, { tags: ['tag'] })
    const commands = recordCommands(node)
    const results = await Promise.all([
      cache.has('k0'),
      cache.get('k1'),
      cache.peek('k1'),
      cache.namespace('n').get('tagged'),
    ])
    expect(results).toEqual([true, long, long, 2])
    expect(commands.map((line) => line.split(' ')[0]).sort()).toEqual(['GETRANGE', 'MGET', 'MGET'])
    expect(sizesOf(commands.filter((line) => READ.test(line)))).toEqual([1])
  }))

it.each<[string, (cache: Cache, options: { tags: string[] }) => Promise<unknown>]>([
  ['set', (cache, options) => cache.set('key', 1, options)],
  ['add', (cache, options) => cache.add('key', 1, options)],
  ['a load', (cache, options) => cache.getOrSet('key', () => 1, options)],
  ['a commit', (cache, options) => cache.transaction((txn) => txn.set('key', 1, options))],
])('an entry that %s has tagged takes a second read only from a client that has never seen its tags', (_, write) =>
  inScenario(ONE_SERVER, async ({ node, cache, other, newClient }) => {
    const options = { tags: ['tag'] }
    await write(cache, options)
    const reads = recordCommands(node, /^MGET .*(mtaio:key|tag:tag)/)
    const readsOf = (call: Promise<unknown>) => call.then(() => reads.splice(0))
    expect(await readsOf(cache.get('key'))).toHaveLength(1)
    expect(await readsOf(newClient().getOrSet('key', () => 2, options))).toHaveLength(1)
    expect(await readsOf(other.get('key'))).toHaveLength(2)
    expect(await readsOf(other.get('key'))).toHaveLength(1)
    await cache.set('key', 'untagged')
    expect(await readsOf(cache.get('key'))).toEqual([expect.not.stringContaining('tag:tag')])
  }),
)

it("a large value is uploaded to a temporary key, but only once per connection if the server can't move it", () =>
  inScenario(ONE_SERVER, async ({ node, cache, other }) => {
    const large = 'x'.repeat(40 * KIB)
    const uploads = recordCommands(node, /^SET mtaio\+/)
    await cache.transaction((txn) => txn.set('committed', large))
    await cache.setMany({ small: 1, first: large })
    await cache.set('second', large)
    expect(uploads).toEqual([expect.stringMatching(/:first PX 5000$/)])
    expect([await other.get('first'), await other.get('second')]).toEqual([large, large])

    node.goDown()
    node.comeBack()
    await cache.get('small')
    rejectCommands(node, /^EVAL/, 'BUSY running a script', { times: 1 })
    await cache.set('third', large)
    // A temporary error says nothing about moving, so the retry uploads the value again.
    expect(uploads).toHaveLength(3)
  }))

describe('if the server rejects a batch of writes', () => {
  it('because of one entry, the others are still stored', () =>
    inScenario(ONE_SERVER, async ({ node, cache, other }) => {
      rejectCommands(node, /^EVALSHA .*k1/, 'ERR max key size exceeded')
      const results = await Promise.allSettled(numbered(3).map((key) => cache.set(key, 1)))
      expect(results.map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled'])
      expect([...(await other.getMany(numbered(3))).values()]).toEqual([1, undefined, 1])
    }))

  it.each(['NOPERM', 'MISCONF'])("with %s, they aren't sent again one by one", (code) =>
    inScenario(ONE_SERVER, async ({ node, cache }) => {
      const rejections = rejectCommands(node, WRITE, `${code} no writes`)
      await expect(cache.setMany(entriesOf(3, 1))).rejects.toThrow(code)
      expect(rejections.count).toBe(1)
    }),
  )
})

it("a full server doesn't accept a new value just because it shares a batch with an invalidation", () =>
  inScenario(ONE_SERVER, async ({ node, cache, other }) => {
    await cache.namespace('n').set('tagged', 'stale', { tags: ['tag'] })
    node.refusal = 'OOM'
    const [, set] = await Promise.allSettled([cache.namespace('n').deleteByTag('tag'), cache.set('key', 1)])
    expect(set).toMatchObject({ reason: { code: 'OOM' } })
    expect([await other.namespace('n').get('tagged'), await other.get('key')]).toEqual([undefined, undefined])
  }))

it('a server that is still busy gets no early batch', () =>
  inScenario(ONE_SERVER, async ({ testbed, node, cache }) => {
    delayCommands(node, /slow/, 20)
    const slow = cache.get('slow')
    await testbed.sleep(1)
    const reads = recordCommands(node, READ)
    await Promise.all([slow, ...numbered(40).map((key) => cache.get(key))])
    expect(sizesOf(reads)).toEqual([40])
  }))
