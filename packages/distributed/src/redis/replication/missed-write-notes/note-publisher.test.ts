import { systemClock } from '@mtaio/core/engine'
import { expect, it } from 'vitest'
import { Latency } from '../../per-server/health/latency.js'
import type { Server } from '../../per-server/server.js'
import { NotePublisher } from './note-publisher.js'

function serverWith(roundTrip: number): Server {
  const latency = new Latency()
  latency.record(roundTrip)
  return { latency } as Server
}

it.each([
  [1, 40, false],
  [1, 120, true],
  [110, 120, false],
  [1000, 1040, false],
])(
  "when one replica's latency is %i ms and a pending replica's is %i ms, the latter is late: %s",
  (fasterServer, straggler, isLate) => {
    const note = new NotePublisher({ deps: { clock: systemClock } } as ConstructorParameters<typeof NotePublisher>[0])
    expect(note.isLate(serverWith(straggler), serverWith(fasterServer))).toBe(isLate)
  },
)
