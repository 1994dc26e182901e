import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  ABANDONED_AFTER,
  createResolvedNote,
  isResolvedNote,
  MIN_RECORD_RETENTION,
  type MissedWriteNote,
  mayBeStaleGivenNote,
  noteKeyOf,
  notesIn,
  RESOLVED_NOTE_TTL,
  type ReadSummary,
  restartNoteFor,
  withNote,
  writerBeside,
} from './note.js'

const NOW = 1_000_000
const noteOf = (more: Partial<MissedWriteNote> = {}): MissedWriteNote => ({
  writer: 1,
  at: NOW,
  servers: ['a'],
  since: NOW,
  until: NOW,
  ...more,
})
const add = (stored: readonly MissedWriteNote[], note: MissedWriteNote, now = NOW) =>
  withNote(stored, note, now, () => 99)

describe('missed-write notes stored under one key', () => {
  it("keep each writer's latest revision, and prefer a resolved note to the one that it resolves", () => {
    const [note, renewal] = [noteOf(), noteOf({ at: NOW + 1 })]
    const resolvedNote = createResolvedNote(note, NOW)
    expect(add([note], resolvedNote)).toEqual([resolvedNote])
    expect(add([resolvedNote], { ...note, isAbandoned: true })).toBeUndefined()
    expect(add([resolvedNote], renewal)).toEqual([renewal])
    expect(add([renewal], resolvedNote)).toBeUndefined()
  })

  it("are dropped with age only if they're resolved", () => {
    const [old, other] = [noteOf({ writer: 2 }), noteOf({ writer: 3 })]
    expect(add([createResolvedNote(noteOf(), NOW), old], other, NOW + RESOLVED_NOTE_TTL + 1)).toEqual([old, other])
  })

  it('merge into at most eight that cover every missed write, however many writers exit', async () => {
    const servers = fc.subarray(['a', 'b', 'c'], { minLength: 1 })
    await fc.assert(
      fc.property(fc.array(servers, { maxLength: 200, size: 'max' }), (sets) => {
        const left = sets.map((each, i) =>
          noteOf({ writer: i, servers: each, since: i, until: 2 * i, isAbandoned: true }),
        )
        let writers = 1000
        const stored = left.reduce<MissedWriteNote[]>((notes, note) => withNote(notes, note, NOW, () => writers++)!, [])
        expect(stored.length).toBeLessThanOrEqual(8)
        for (const { servers, since, until } of left) {
          const covers = (each: MissedWriteNote) =>
            String(each.servers) === String(servers) && each.since <= since && each.until >= until
          expect(stored.some(covers)).toBe(true)
        }
      }),
    )
  })

  it("use a writer ID that maps to the same key when they're merged", () => {
    for (const random of [0, 0.3, 0.999]) expect(noteKeyOf('c', writerBeside(77, random))).toBe(noteKeyOf('c', 77))
  })

  it("aren't merged if they're about a restart, or if their writer may still be running", () => {
    const exited = [2, 3, 4, 5, 6, 7].map((writer) => noteOf({ writer, at: NOW - ABANDONED_AFTER - 1 }))
    const kept = [restartNoteFor('a', NOW), noteOf({ writer: 8, at: NOW - ABANDONED_AFTER })]
    expect(add([...exited, ...kept], noteOf())).toEqual([expect.objectContaining({ writer: 99 }), ...kept, noteOf()])
  })

  it("aren't written again if they're unchanged", () => expect(add([noteOf()], noteOf())).toBeUndefined())

  it('are skipped when malformed', () => {
    expect(notesIn([null, 7, { servers: 'a' }, { ...noteOf(), until: 'x' }, noteOf()]).map(isResolvedNote)).toEqual([
      false,
    ])
    expect(notesIn('text')).toEqual([])
  })
})

describe('given a note that server a missed writes', () => {
  const LATER = NOW + MIN_RECORD_RETENTION
  const onlyOnA: ReadSummary = { writtenAt: 1, holders: ['a'], answered: ['a', 'b'], isQuorum: false, isDenied: false }

  it.each<[string, boolean, Partial<MissedWriteNote>, Partial<ReadSummary>, number]>([
    ['only a holds, once a tombstone may have gone', true, {}, {}, LATER],
    ['only a holds, while b would still show a tombstone', false, {}, {}, NOW],
    ['b lacks although it has missed nothing', true, {}, { isDenied: true }, NOW],
    ['was written at the time of the last missed change', true, { isAbandoned: true }, { writtenAt: NOW }, LATER],
    ['b still lacks after five seconds', true, {}, { isDenied: true, writtenAt: NOW }, NOW + 5000],
    ['b lacks, although its writer has exited', true, { isAbandoned: true }, { isDenied: true, writtenAt: NOW }, NOW],
    ['a whole strict quorum holds', false, { isAbandoned: true }, { answered: ['a'], isQuorum: true }, LATER],
    ['is still on its way to b', false, {}, { isDenied: true, writtenAt: NOW }, NOW],
    ['b holds, too', false, { isAbandoned: true }, { holders: ['a', 'b'] }, LATER],
    ['was written after the missed changes', false, { isAbandoned: true }, { writtenAt: NOW + 1 }, 2 * LATER],
    ['a alone was asked for, while the writer runs', false, {}, { answered: ['a'] }, LATER],
    ['a alone was asked for, after the writer has exited', true, { isAbandoned: true }, { answered: ['a'] }, NOW],
  ])('a value that %s (possibly stale: %s)', (_, expected, note, readSummary, now) => {
    expect(mayBeStaleGivenNote(noteOf(note), { ...onlyOnA, ...readSummary }, now)).toBe(expected)
  })
})
