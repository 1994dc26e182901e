import { CacheConnectionError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { at, entryWith } from '../../../../test-support/records.js'
import { ScriptedNodes } from '../../../../test-support/scripted-nodes.js'
import { outcomeOf } from '../../../store/outcome.js'
import { encodeRecord } from '../../format/envelope.js'
import { KeySpace } from '../../format/keys.js'
import type { Fetch, Fetched } from '../../per-server/commands/fetch.js'
import { HEADER_BYTES } from './read-attempt.js'
import { readRecord } from './read-record.js'
import type { ReadRequest } from './read-request.js'

const space = new KeySpace('c')
const KEY = space.keyOf('k')
const shardDown = new CacheConnectionError('the shard is down', { code: 'CLUSTERDOWN' })

/** Starts a read of a cache's only server, and lets the test respond to its fetches in order. */
function read(options: Partial<ReadRequest>, isSlotted = false) {
  const { servers } = new ScriptedNodes(['a'], { isSlotted })
  const server = servers.all[0]!
  const waiting: Fetch[] = []
  server.read = (fetch) => void waiting.push(fetch)
  const found = readRecord(servers, { space, name: 'k', key: KEY, ...options }, servers.call())
  /** Responds as a server that has the record, but none of its markers. */
  const answer = (record: Uint8Array, failure?: Fetched['failure']): Fetch => {
    const fetch = waiting.shift()!
    const markers = new Map([...fetch.markerKeys, ...(failure ? [] : fetch.moreKeys)].map((key) => [key, null]))
    fetch.onFetched(server, {
      bytes: record.subarray(0, fetch.headerBytes || undefined),
      markers,
      isAtomic: true,
      failure,
    })
    return fetch
  }
  return { found, answer, waiting }
}

const recordWith = (tags: string[]) => encodeRecord(entryWith({ tags }), at(1), space.placeOf(KEY))

it('a header-only read fetches more bytes if the header is longer than expected', async () => {
  const tags = ['t'.repeat(HEADER_BYTES)]
  const { found, answer } = read({ isHeaderOnly: true, tags })
  expect(answer(recordWith(tags)).headerBytes).toBe(HEADER_BYTES)
  expect(answer(recordWith(tags)).headerBytes).toBeGreaterThan(recordWith(tags).length)
  expect((await found).record?.tags).toEqual(tags)
})

it("a read that must know retries with the record's own tags if another tag's shard is down", async () => {
  const { found, answer } = read({ mustKnow: true, tags: ['old'] }, true)
  answer(recordWith(['new']), shardDown)
  expect(answer(recordWith(['new'])).moreKeys).toEqual([expect.stringContaining('new')])
  expect((await found).record?.tags).toEqual(['new'])
})

it("a read that must know rejects as not applied if the shard of its record's tag is down", async () => {
  const { found, answer, waiting } = read({ mustKnow: true, tags: ['tag'] }, true)
  answer(recordWith(['tag']), shardDown)
  const error = await found.catch((error) => error)
  expect([error.cause, outcomeOf(error), waiting]).toEqual([shardDown, 'refused', []])
})
