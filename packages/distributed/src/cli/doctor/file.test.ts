import { expect, it } from 'vitest'
import { judgeSqlite } from './file.js'

it.each(['3.9.0', '3.44.5', '3.47.2', '3.50.4', '3.51.0', '3.51.2'])(
  'doctor warns about SQLite version %s',
  (version) => {
    expect(judgeSqlite(version)).toMatchObject([{ level: 'warning', message: expect.stringContaining(version) }])
  },
)

it.each(['3.44.6', '3.50.7', '3.51.3', '3.51.10', '3.53.2', '3.100.0'])(
  "doctor doesn't warn about SQLite version %s",
  (version) => {
    expect(judgeSqlite(version)).toEqual([])
  },
)
