import type { CacheError } from '@mtaio/exceptions'
import {
  isResolvedNote,
  type MissedWriteNote,
  noteKeyOf,
  notesIn,
  RESOLVED_NOTE_TTL,
  withNote,
  writerBeside,
} from '../../format/note.js'
import type { Server } from '../server.js'
import { changeDocument } from './documents.js'

/**
 * Stores a *note*, which tells other clients that a server has missed writes, or a revision that marks the note as
 * resolved. Does nothing if the same or a later revision is already stored. Resolves to an error on failure.
 */
export function storeNote(server: Server, note: MissedWriteNote): Promise<CacheError | undefined> {
  const { root, time, random } = server.deps
  return changeDocument(server, noteKeyOf(root, note.writer), (content) => {
    const notes = withNote(notesIn(content), note, time.now(), () => writerBeside(note.writer, random()))
    return notes && { content: notes, ttl: notes.every(isResolvedNote) ? RESOLVED_NOTE_TTL : 0 }
  })
}
