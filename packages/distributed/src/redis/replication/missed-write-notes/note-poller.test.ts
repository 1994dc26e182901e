import { systemClock } from '@mtaio/core/engine'
import { describe, expect, it } from 'vitest'
import { STAMPS_AT } from '../../format/envelope.js'
import { type MissedWriteNote, noteKeyOf } from '../../format/note.js'
import type { SharedClock } from '../../per-server/clock/shared-clock.js'
import { Timers } from '../../per-server/clock/timers.js'
import { Latency } from '../../per-server/health/latency.js'
import type { Server } from '../../per-server/server.js'
import { NotePoller } from './note-poller.js'

const START = 1_000_000

/** Whether a client that reads a note at this time notifies its near cache that a server is behind. */
async function isNewsAt(now: number, times: Pick<MissedWriteNote, 'at' | 'since'>): Promise<boolean> {
  const note: MissedWriteNote = { writer: 1, servers: ['a'], until: times.at, ...times }
  const reply = Buffer.concat([Buffer.alloc(STAMPS_AT), Buffer.from(JSON.stringify([note]))])
  const internalKeys = { get: async (key: string) => ({ reply: key === noteKeyOf('mtaio', 1) ? reply : null }) }
  const server = { isUp: true, internalKeys, restartCheck: { isDone: true, connection: 1 } }
  const notes = new NotePoller({
    lists: { read: async () => undefined },
    all: ['a', 'b'].map((id) => ({ ...server, id, latency: new Latency() }) as unknown as Server),
    time: { now: () => now, clientId: 2 } as unknown as SharedClock,
    timers: new Timers(systemClock),
    deps: { root: 'mtaio', clock: systemClock },
  })
  return new Promise((resolve) => {
    notes.listeners.add(resolve)
    notes.refresh()
  })
}

describe('near caches are told that a server is behind, depending on renewals of the missed-write note:', () => {
  it.each([
    ['not before the first renewal', false, 900, 0, 0],
    ['if the renewal still owes the first change', true, 1100, 1000, 0],
    ['not if the renewal only owes recent changes', false, 1100, 1000, 900],
    ['if the renewal does not come', true, 1500, 0, 0],
  ])('%s', async (_, isNews, now, at, since) => {
    expect(await isNewsAt(START + now, { at: START + at, since: START + since })).toBe(isNews)
  })
})
