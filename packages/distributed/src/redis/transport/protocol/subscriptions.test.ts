import { describe, expect, it } from 'vitest'
import type { Command, Reply } from './reply.js'
import { Subscriptions } from './subscriptions.js'

/** Reads frames on a connection that has sent these commands. */
function connectionAfter(...commands: Command[]) {
  const replies: Reply[] = []
  const pushes: (readonly Reply[])[] = []
  const reader = new Subscriptions({
    waiting: () => commands[replies.length],
    onReply: (reply) => replies.push(reply),
    onPush: (push) => pushes.push(push),
  })
  return { reader, replies, pushes }
}

describe.each([
  ['RESP2', 'readReply'],
  ['RESP3', 'readPush'],
] as const)('in %s', (_, read) => {
  it('a command gets one reply, once all its channels are confirmed', () => {
    const { reader, replies, pushes } = connectionAfter(['SUBSCRIBE', 'a', 'b'], ['SUBSCRIBE', 'c'], ['UNSUBSCRIBE'])
    for (const [i, channel] of ['a', 'b', 'c'].entries()) reader[read](['subscribe', channel, i + 1])
    for (const [i, channel] of ['a', 'b', 'c'].entries()) reader[read](['unsubscribe', channel, 2 - i])
    expect(replies.map(String)).toEqual(['subscribe,b,2', 'subscribe,c,3', 'unsubscribe,c,0'])
    expect(pushes).toEqual([])
  })

  it("messages aren't mistaken for replies, even between two confirmations", () => {
    const { reader, replies, pushes } = connectionAfter(['SUBSCRIBE', 'a', 'b'])
    reader[read](['subscribe', 'a', 1])
    reader[read](['message', 'a', 'first'])
    reader[read](['subscribe', 'b', 2])
    reader[read](['pmessage', '*', 'b', 'second'])
    expect(replies).toEqual([['subscribe', 'b', 2]])
    expect(pushes.map((push) => push.at(-1))).toEqual(['first', 'second'])
  })
})

it('PING has its usual reply on a subscribed RESP2 connection', () => {
  const { reader, replies } = connectionAfter(['SUBSCRIBE', 'a'], ['PING'], ['PING', 'text'], ['PING'])
  for (const frame of [['subscribe', 'a', 1], ['pong', ''], ['pong', 'text'], null]) reader.readReply(frame)
  expect(replies.slice(1)).toEqual(['PONG', 'text', null])
})

it.each(['message', 'subscribe', 'pong'])(
  'an array that starts with %j is an ordinary reply without a subscription',
  (word) => {
    const { reader, replies } = connectionAfter(['MGET', 'a', 'b'])
    reader.readReply([word, 'value'])
    expect(replies).toEqual([[word, 'value']])
  },
)
