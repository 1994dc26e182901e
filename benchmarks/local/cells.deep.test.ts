import { describe, expect, it } from 'vitest'
import { ASYNC_CELLS, CALLS, EVICTING, firstMisses, SYNC_CELLS } from './cells.js'
import { CONTENDERS } from './contenders.js'
import { KEY_FORMS, preparedKeys } from './workload.js'

const setting = { entries: CALLS, ttlSeconds: 3600, seed: 1 }

describe('local benchmark operations', () => {
  it.each(Object.entries(CONTENDERS))('read back the stored values from %s', async (_, contender) => {
    const library = await contender.load()
    if (library.sync) {
      for (const [name, prepare] of Object.entries(SYNC_CELLS)) {
        if (contender.eviction === 'none' && EVICTING.has(name)) continue
        const pass = prepare({ ...setting, library, keys: 'mixed' })
        for (let at = 0; at < 8 * CALLS; at += CALLS) await pass(at)
      }
    }
    if (library.async) {
      for (const prepare of Object.values(ASYNC_CELLS)) {
        const pass = await prepare({ ...setting, library, keys: 'short' })
        for (let at = 0; at < 8 * CALLS; at += CALLS) await pass(at)
      }
    }
    if (library.loading) await firstMisses({ ...setting, library, keys: 'short' })()
  })

  it('throw if the cache loses entries', async () => {
    const lossy = { get: () => undefined, set: () => undefined }
    const pass = SYNC_CELLS['hit Zipf']({ ...setting, library: { sync: () => lossy }, keys: 'short' })
    expect(() => pass(0)).toThrow(TypeError)
  })
})

describe('generated benchmark keys', () => {
  it.each(KEY_FORMS)('are unique in the %s format', (form) => {
    const keys = preparedKeys(form, 0, 50_000)
    expect(new Set(keys).size).toBe(keys.length)
  })

  it.each(['url', 'sql'] as const)('have 100 characters and a common suffix in the %s format', (form) => {
    const keys = preparedKeys(form, 0, 50_000)
    expect(new Set(keys.map((key) => key.length))).toEqual(new Set([100]))
    expect(new Set(keys.map((key) => key.slice(-68))).size).toBe(1)
  })
})
