import { expect, it } from 'vitest'
import { filePathOf } from './file-path.js'

it('the error for an empty SQLite path shows examples of valid paths', () => {
  expect(() => filePathOf('')).toThrow("write './cache.db', 'file:./cache.db' or 'file:///var/cache/app.db'")
})
