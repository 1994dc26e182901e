/** A reply of the wrong shape, such as one from a faulty proxy, must fail the call instead of passing for a result. */
import { describe, expect, it } from 'vitest'
import { interceptCommands } from '#kit/simulated/commands.js'
import { inScenario, ONE_SERVER, REDIS_CLUSTER } from '#kit/simulated/scenario.js'
import { type Reply, ReplyError } from '../../../packages/distributed/src/redis/transport/protocol/reply.js'

/** A write to the root namespace gets one result and one marker. */
const SCRIPT_REPLIES: [string, Reply][] = [
  ['nil', null],
  ['a status', 'OK'],
  ['too short a list', [1]],
  ['an unknown result code', [99, null]],
  ['a truncated version', [Buffer.alloc(5), null]],
  ['a number in place of a marker', [1, 1]],
]

it.each(SCRIPT_REPLIES)('set and increment reject if their script returns %s', (_, reply) =>
  inScenario(ONE_SERVER, async ({ node, cache }) => {
    interceptCommands(node, /^EVALSHA/, () => reply, { times: 2 })
    await expect(cache.increment('counter')).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME' })
    await expect(cache.set('key', 1)).rejects.toMatchObject({ code: 'PROTOCOL' })
  }),
)

describe.each([ONE_SERVER, REDIS_CLUSTER])('on $name, has()', (deployment) => {
  it.each([/^GETRANGE/, /^MGET/])('rejects if %s returns a number', (pattern) =>
    inScenario(deployment, async ({ node, cache }) => {
      await cache.set('key', 1)
      interceptCommands(node, pattern, () => 5)
      await expect(cache.has('key')).rejects.toMatchObject({ code: 'PROTOCOL' })
    }),
  )

  it.each([
    ['nil, as on Kvrocks', null],
    ['WRONGTYPE', new ReplyError('WRONGTYPE Operation against a key holding the wrong kind of value')],
  ])('is false if GETRANGE returns %s', (_, reply) =>
    inScenario(deployment, async ({ node, cache, events }) => {
      interceptCommands(node, /^GETRANGE/, () => reply)
      expect(await cache.has('key')).toBe(false)
      expect(events.errors).toEqual([])
    }),
  )
})
