/** The defaults and limits of the replication options. */
import { expect, it } from 'vitest'
import { isStrictMajority, type QuorumOptions, quorumsFor, resolveQuorums } from './quorums.js'

it.each<[number, QuorumOptions, object]>([
  [1, {}, { replicationFactor: 1, read: 1, write: 1, isStrict: false }],
  [5, {}, { replicationFactor: 2, read: 1, write: 2, isStrict: false }],
  [
    3,
    { replicationFactor: '3', readQuorum: 2, quorum: 'strict' },
    { replicationFactor: 3, read: 2, write: 2, isStrict: true },
  ],
])('%i servers with the options %j use %j', (servers, options, expected) => {
  expect(resolveQuorums(servers, options)).toEqual(expected)
})

it.each<[object, string]>([
  [{ replicationFactor: 4 }, 'replicationFactor must be at most 3, the number of nodes, not 4'],
  [{ readQuorum: 3 }, 'readQuorum must be at most 2, the number of servers that hold each key'],
  [{ writeQuorum: 3 }, 'writeQuorum must be at most 2'],
  [{ quorum: 'all' }, "quorum must be 'sloppy' or 'strict'"],
])('rejects %j with three servers', (options, message) => {
  expect(() => resolveQuorums(3, options)).toThrow(message)
})

it("a call's consistency overrides both quorums, and makes them strict unless it's 'one'", () => {
  const quorums = resolveQuorums(4, { replicationFactor: 4 })
  expect(quorumsFor(quorums, 'one')).toMatchObject({ read: 1, write: 1, isStrict: false })
  expect(quorumsFor(quorums, 'quorum')).toMatchObject({ read: 3, write: 3, isStrict: true })
  expect(quorumsFor(quorums, 'all')).toMatchObject({ read: 4, write: 4, isStrict: true })
  expect(() => quorumsFor(quorums, 'most' as never)).toThrow("consistency must be 'one', 'quorum' or 'all'")
})

it('quorums are a strict majority only if they are strict and overlap', () => {
  expect(isStrictMajority({ replicationFactor: 3, read: 2, write: 2, isStrict: true })).toBe(true)
  expect(isStrictMajority({ replicationFactor: 3, read: 1, write: 2, isStrict: true })).toBe(false)
  expect(isStrictMajority({ replicationFactor: 3, read: 2, write: 2, isStrict: false })).toBe(false)
})
