/** Tests infinite callback loops. Each runs in its own process, because it's only stopped after 100,000 callbacks. */
import { describe, expect, it } from 'vitest'
import { runWithCore } from '../../../../packages/core/test-support/core-process.js'

describe('onEvicted', () => {
  it.each([
    ['synchronous', '(key, value) => { cache.sync.set(key, value) }'],
    ['asynchronous', 'async (key, value) => { await cache.set(key, value) }'],
    ['after an await', 'async (key, value) => { await null; await cache.set(key, value) }'],
    ['into a cache that stores back', 'async (key, value) => { await other.set(key, value) }'],
  ])(
    'is stopped with a warning if it endlessly reinserts evicted entries, so timers still run: %s',
    async (_, onEvicted) => {
      const { code, stdout, stderr } = await runWithCore(`
      const cache = new TTLCache({ maxSize: 1, onEvicted: ${onEvicted} })
      const other = new TTLCache({ maxSize: 1, onEvicted: async (key, value) => { await cache.set(key, value) } })
      await other.set('c', 3)
      await cache.set('a', 1)
      await cache.set('b', 2)
      setTimeout(() => { console.log('turned', cache.size); process.exit(0) }, 20)
    `)
      expect({ code, stdout }).toEqual({ code: 0, stdout: 'turned 1\n' })
      expect(stderr).toMatch(/callback/i)
    },
  )
})
