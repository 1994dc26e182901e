import { expect, it } from 'vitest'
import { asCacheError } from './errors.js'

// Deno 2.9.6 throws these messages.
it.each([
  ['database is locked', 'BUSY'],
  ['database or disk is full', 'DISK_FULL'],
  ['attempt to write a readonly database', 'FILE_NOT_WRITABLE'],
  ['unable to open database file: /data/cache.db', 'FILE_NOT_WRITABLE'],
  ['file is not a database', 'FILE_DAMAGED'],
  ['no such table: entries', 'FILE_DAMAGED'],
  ['UNIQUE constraint failed: entries.name', 'FILE_DAMAGED'],
])("reports SQLite's '%s' as %s, even without a result code", (message, code) => {
  expect(asCacheError('cache.db', { code: 'ERR_SQLITE_ERROR', message }).code).toBe(code)
})

it("doesn't treat an unknown message as damage, which would let clear() replace the file", () => {
  expect(asCacheError('cache.db', { code: 'ERR_SQLITE_ERROR', message: 'out of memory' }).code).toBe('FILE_IO')
})
