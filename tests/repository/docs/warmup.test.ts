/** Runs the warmup recipe in docs/production.md and the example of `dump` as they're printed. */
import { readFile, unlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { dump, memoryLimit, restore, TTLCache } from '@mtaio/core'
import { expect, it, vi } from 'vitest'
import { temporaryFolder } from '#kit/servers/redis-server.js'
import { blockWith, evaluate, exampleWith } from './printed.js'

class Entity {
  readonly createdAt = new Date(0)
  readonly secret = 'hidden'

  toJSON(): object {
    return { createdAt: this.createdAt }
  }
}
const RESPONSE = '{"createdAt":"1970-01-01T00:00:00.000Z"}'

interface App {
  responses: TTLCache<string>
  getProductJson(id: number): Promise<string>
  saveCache(): Promise<void>
}

function deployment() {
  const file = join(temporaryFolder(), 'dump.json')
  const findProduct = vi.fn(async () => new Entity())
  const error = vi.fn()
  const code = blockWith('production.md', 'restore(')
    .replace(/^import .*/gm, '')
    .replaceAll("'responses.json'", 'file')
  const imports = { readFile, unlink, writeFile, dump, memoryLimit, restore, TTLCache }
  const names = { ...imports, file, db: { findProduct }, console: { error } }
  const start = () => evaluate<App>(`${code}; return { responses, getProductJson, saveCache }`, names)
  return { start, file, findProduct, error }
}

it('the warmup recipe serves the same response after a restart, without a query or hidden fields', async () => {
  const { start, file, findProduct, error } = deployment()
  const first = await start()
  expect(await first.getProductJson(7)).toBe(RESPONSE)
  await first.saveCache()
  expect(await readFile(file, 'utf8')).not.toContain('hidden')
  expect(await (await start()).getProductJson(7)).toBe(RESPONSE)
  expect([findProduct.mock.calls.length, error.mock.calls]).toEqual([1, []])
})

it("the warmup recipe doesn't bring back a deleted entry after a crash", async () => {
  const { start } = deployment()
  const first = await start()
  await first.responses.set('k', 'deleted later')
  await first.saveCache()
  expect(await (await start()).responses.delete('k')).toBe(true)
  expect(await (await start()).responses.has('k')).toBe(false)
})

it('the warmup recipe starts with an empty cache if the file is truncated', async () => {
  const { start, file, error } = deployment()
  await writeFile(file, '{"version":1,"entr')
  expect([(await start()).responses.size, error.mock.calls.length]).toEqual([0, 1])
})

it('the warmup recipe evicts large responses', async () => {
  const { responses } = await deployment().start()
  const large = 'x'.repeat(5_000_000)
  for (let id = 0; id < 12; id++) await responses.set(`${id}`, large)
  expect(responses.size).toBeLessThan(12)
})

it('the TSDoc example for dump() restores the same response, without hidden fields', async () => {
  const restored = new TTLCache()
  await evaluate(exampleWith('core/src/local/dump.ts', 'restore('), {
    TTLCache,
    memoryLimit,
    dump,
    restore: (...[, from]: Parameters<typeof restore>) => restore(restored, from),
    db: { findUser: async () => new Entity() },
  })
  expect(await restored.get('user:7')).toBe(RESPONSE)
})
