/** Runs the TSDoc example of `dump` as it's printed. */
import { dump, memoryLimit, restore, TTLCache } from '@mtaio/core'
import { expect, it } from 'vitest'
import { evaluate, exampleWith } from '../printed.js'

class Entity {
  readonly createdAt = new Date(0)
  readonly secret = 'hidden'

  toJSON(): object {
    return { createdAt: this.createdAt }
  }
}
const RESPONSE = '{"createdAt":"1970-01-01T00:00:00.000Z"}'

it('the TSDoc example for dump() restores the same response, without hidden fields', async () => {
  const restored = new TTLCache()
  await evaluate(exampleWith('core/src/local/tools/dump.ts', 'restore('), {
    TTLCache,
    memoryLimit,
    dump,
    restore: (...[, from]: Parameters<typeof restore>) => restore(restored, from),
    db: { findUser: async () => new Entity() },
  })
  expect(await restored.get('user:7')).toBe(RESPONSE)
})
