/**
 * Clients of different releases share notes and anti-entropy repair progress, so the fields of their JSON must never be
 * renamed. The fixtures are text, which keeps refactoring tools from renaming them along with the code.
 */

import { describe, expect, it, vi } from 'vitest'
import { logCommands } from '#kit/clients/command-log.js'
import { openCacheWithFixedIds } from '#kit/clients/open-cache.js'
import { serverSetOf } from '#kit/clients/server-set.js'
import { command } from '#kit/servers/redis-topologies.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import {
  createResolvedNote,
  isAbandonedAt,
  isRestartNote,
  mayBeStaleGivenNote,
  notesIn,
  restartNoteFor,
  withNote,
} from '../../../packages/distributed/src/redis/format/note.js'
import { changeDocument, contentOf } from '../../../packages/distributed/src/redis/per-server/documents/documents.js'
import { storeNote } from '../../../packages/distributed/src/redis/per-server/documents/store-note.js'

const ACTIVE = '{"writer":7,"at":5000,"servers":["server1"],"since":4000,"until":7000}'
const ABANDONED = '{"writer":7,"at":5000,"servers":["server1"],"since":4000,"until":4500,"isAbandoned":true}'
const RESOLVED_NOTE = '{"writer":7,"at":5000,"servers":[],"since":5000,"until":5000,"keptUntil":306000}'
const RESTART = '{"writer":8549714779,"at":5000,"servers":["server1"],"since":5000,"until":-1,"isAbandoned":true}'
/** Fields that a note may lack. */
const REACHED_ONE = '{"reachedOne":true}'
const CLOSED = '{"isClosed":true}'
const PROGRESS_KEY = 'mtaio#//{notes}catch-up'
const FAR_FUTURE = 9e12
const SOON = { timeout: 20_000, interval: 10 }

const parseNote = (json: string) => notesIn(JSON.parse(`[${json}]`))[0]!

type Client = Awaited<ReturnType<typeof startClient>>

async function startClient() {
  const nodes = await startNodes(2)
  const log = await logCommands(nodes[0]!)
  const cache = openCacheWithFixedIds([log, nodes[1]!], { operationTimeout: 20, writeQuorum: 2 })
  cache.on('error', () => undefined)
  const servers = serverSetOf(cache)
  const server = servers.all[0]!
  await Promise.all(servers.all.map((each) => each.restartCheck.run()))
  await cache.set('key', 'value')
  const read = async (key: string) => contentOf(await command(nodes[0]!, 'GET', key))
  const write = (key: string, json: string) =>
    changeDocument(server, key, () => ({ content: JSON.parse(json), ttl: 0 }))
  return { nodes, cache, servers, server, log, read, write }
}

describe('the stored JSON of missed-write notes', () => {
  it('marks a note as abandoned through its flag or its age', () => {
    expect(isAbandonedAt(parseNote(ACTIVE), 5000)).toBe(false)
    expect(isAbandonedAt(parseNote(ACTIVE), 9000)).toBe(true)
    expect(isAbandonedAt(parseNote(ABANDONED), 5000)).toBe(true)
  })

  it('determines which servers and write times a note covers', () => {
    const isDistrusted = (server: string, writtenAt: number) =>
      mayBeStaleGivenNote(
        parseNote(ABANDONED),
        { writtenAt, holders: [server], answered: [server], isQuorum: false, isDenied: false },
        5000,
      )
    expect(isDistrusted('server1', 4500)).toBe(true)
    expect(isDistrusted('server1', 4501)).toBe(false)
    expect(isDistrusted('server0', 4500)).toBe(false)
    expect([RESTART, ABANDONED].map(parseNote).map(isRestartNote)).toEqual([true, false])
  })

  it('determines how long a resolved note is kept', () => {
    const notesAt = (now: number) => withNote([parseNote(RESOLVED_NOTE)], parseNote(RESTART), now, () => 0)
    expect(notesAt(306_000)).toHaveLength(2)
    expect(notesAt(306_001)).toHaveLength(1)
  })

  it('matches the released format for resolved notes and restart notes', async () => {
    const { nodes, server, read } = await startClient()
    // While a server is down, the client can't resolve the restart note.
    await nodes[1]!.stop()
    await storeNote(server, createResolvedNote(parseNote(ACTIVE), 6000))
    expect(await read('mtaio#//{notes}7')).toEqual([JSON.parse(RESOLVED_NOTE)])
    await storeNote(server, restartNoteFor('server1', 5000))
    expect(await read('mtaio#//{notes}11')).toEqual([JSON.parse(RESTART)])
  })

  it('has the released fields after a server misses a write, and after the writer closes', async () => {
    const { nodes, read } = await startClient()
    await nodes[1]!.stop()
    const writer = openCacheWithFixedIds(nodes, { operationTimeout: 20, writeQuorum: 1 })
    writer.on('error', () => undefined)
    const id = serverSetOf(writer).time.clientId
    const storedFields = async () => ((await read(`mtaio#//{notes}${id % 16}`)) as object[]).map(fieldsOf)
    await writer.delete('key')
    await vi.waitFor(
      async () =>
        expect(await storedFields()).toContainEqual(fieldsOf({ ...JSON.parse(ACTIVE), ...JSON.parse(REACHED_ONE) })),
      SOON,
    )
    await writer.close().catch(() => undefined)
    expect(await storedFields()).toContainEqual(
      fieldsOf({ ...JSON.parse(ABANDONED), ...JSON.parse(REACHED_ONE), ...JSON.parse(CLOSED) }),
    )
  })
})

describe("anti-entropy repair's stored progress", () => {
  const unfinished = (walker: number, at: number) =>
    `{"notes":[${RESTART}],"servers":["server0"],"cursor":"12345","walker":${walker},"at":${at}}`

  /** Requests a resync, and waits until the client looks up its progress. */
  async function requestResync({ servers, log, write }: Client): Promise<void> {
    log.commands.length = 0
    await write('mtaio#//{notes}11', `[${RESTART}]`)
    await vi.waitFor(async () => {
      await servers.notes.pollNow()
      expect(log.commands.flat()).toContain(PROGRESS_KEY)
    }, SOON)
  }

  /** Returns each revision of the progress that the client has written. */
  function revisionsOf({ log }: Client): unknown[] {
    const records = log.commands.filter((words) => words.includes(PROGRESS_KEY)).map((words) => words.at(-1)!)
    return records.flatMap((record) => /\{"\w+":.*\}$/.exec(record) ?? []).map((json) => JSON.parse(json))
  }

  it('has the released JSON fields when a scan starts, renews its lock, and ends', async () => {
    const client = await startClient()
    const { time } = client.servers
    const start = Math.ceil(time.now())
    vi.spyOn(time, 'now').mockImplementation(() => start + 1000 * client.log.count('SCAN'))
    await requestResync(client)
    const common = `"notes":[${RESTART}],"cursor":"0","walker":${time.clientId}`
    const expected = JSON.parse(`[
      {${common},"servers":["server0"],"at":${start}},
      {${common},"servers":["server0"],"at":${start + 1000},"renewals":1},
      {${common},"servers":[],"at":${start + 1000},"run":${client.server.run}}
    ]`)
    await vi.waitFor(() => expect(revisionsOf(client)).toEqual(expect.arrayContaining(expected)), SOON)
  })

  it.each<[string, (ownId: number) => string]>([
    ['another client has released the lock', () => unfinished(7, 0)],
    ['the lock is its own', (ownId) => unfinished(ownId, FAR_FUTURE)],
  ])('lets a client resume the scan at the stored cursor if %s', async (_, progressOf) => {
    const client = await startClient()
    await client.write(PROGRESS_KEY, progressOf(client.servers.time.clientId))
    await requestResync(client)
    await vi.waitFor(() => expect(client.log.count('SCAN')).toBeGreaterThan(0), SOON)
    expect(client.log.commands.find(([name]) => name === 'SCAN')![1]).toBe('12345')
    expect(revisionsOf(client)[0]).toMatchObject(JSON.parse(`{"notes":[${RESTART}],"servers":["server0"]}`))
  })

  it("isn't modified while another client holds the lock", async () => {
    const client = await startClient()
    await client.write(PROGRESS_KEY, unfinished(7, FAR_FUTURE))
    await requestResync(client)
    await client.cache.close()
    expect(await client.read(PROGRESS_KEY)).toEqual(JSON.parse(unfinished(7, FAR_FUTURE)))
  })
})

function fieldsOf(document: object): string[] {
  return Object.keys(document).sort()
}
