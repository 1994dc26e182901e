/** tsx and Wrangler compile with esbuild's `keepNames`, which adds a static block to every class. */
import { TTLCache } from '@mtaio/core'
import { memoize } from '@mtaio/decorators'
import { CacheKeyError } from '@mtaio/exceptions'
import { transformSync } from 'esbuild'
import { describe, expect, it } from 'vitest'

describe.each([
  { target: 'esnext', minify: false },
  { target: 'esnext', minify: true },
  { target: 'es2020', minify: false },
])('a class that esbuild compiles with keepNames and %j', (options) => {
  function compiled(members: string) {
    const source = `const states = new WeakMap(); class Filter { ${members} }; give(Filter)`
    let type: any
    new Function('give', transformSync(source, { ...options, keepNames: true }).code)((given: unknown) => {
      type = given
    })
    return type
  }

  it('is cached by its public fields', async () => {
    const Filter = compiled('status; static open = "open"; constructor(status) { this.status = status }')
    const list = memoize(new TTLCache(), async (filter: any) => filter.status)
    const statuses = ['open', 'closed', 'open']
    for (const status of statuses) expect(await list(new Filter(status))).toBe(status)
    expect(list.getStats()).toMatchObject({ loads: 2, hits: 1 })
  })

  it.each([
    '#status; constructor(status) { this.#status = status }',
    'constructor(status) { states.set(this, status) }',
  ])('is refused if it has private state: %s', async (members) => {
    const list = memoize(new TTLCache(), async (_filter: unknown) => 'rows')
    await expect(list(new (compiled(members))('open'))).rejects.toThrow(CacheKeyError)
  })
})
