/** A `cachePut` follows a database write, so a full server must neither fail it nor keep the old row. */
import type { Cache } from '@mtaio/core'
import { cachePut, memoize } from '@mtaio/decorators'
import { describe, expect, it } from 'vitest'
import { inScenario, ONE_SERVER, REDIS_CLUSTER, TWO_REPLICAS } from '#kit/simulated/scenario.js'

function findIn(cache: Cache, load: () => unknown, options: object = {}) {
  return memoize(cache, async (_id: unknown) => load(), { namespace: 'find', ttl: 60, keyThis: null, ...options })
}

function saveIn(cache: Cache) {
  return cachePut(cache, { namespace: 'find', key: (id: unknown) => id })(async (_id: unknown) => 'new')
}

describe.each([ONE_SERVER, TWO_REPLICAS, REDIS_CLUSTER])('on $name without free memory', (deployment) => {
  it.each([
    ['fresh', 0],
    ['stale', 70_000],
  ])('a cachePut removes a %s result, resolves, and emits the error', (_, age) =>
    inScenario(deployment, async ({ testbed, cache, other, events }) => {
      const find = findIn(cache, () => 'old', { staleIfError: 600 })
      await find('7')
      await testbed.sleep(age + 100)
      for (const node of testbed.nodes) node.refusal = 'OOM'
      expect(await saveIn(cache)('7')).toBe('new')
      expect(events.codes).toContain('OOM')
      const failing = findIn(other, () => Promise.reject(new Error('no database')), { staleIfError: 600 })
      await expect(failing('7')).rejects.toThrow('no database')
    }),
  )
})

it("a cachePut of an uncached key rejects on full replicas, which can't stop other clients' loads", () =>
  inScenario(TWO_REPLICAS, async ({ testbed, cache }) => {
    findIn(cache, () => 'old')
    for (const node of testbed.nodes) node.refusal = 'OOM'
    await expect(saveIn(cache)('7')).rejects.toMatchObject({ code: 'OOM' })
    expect(testbed.nodes.flatMap((node) => node.addedTombstones)).toEqual([])
  }))

it('a cachePut rejects if a full server fails before the old result is removed', () =>
  inScenario(ONE_SERVER, async ({ node, cache, other, disconnect, recover }) => {
    await findIn(cache, () => 'old')('7')
    node.refusal = 'OOM'
    node.intercept = (command, execute) => {
      if (command.some((part) => String(part).includes('prefix'))) disconnect()
      return execute(command)
    }
    await expect(saveIn(cache)('7')).rejects.toThrow()
    expect(await other.get('find:7')).toBe('old')
    node.intercept = undefined
    await recover()
    expect(await other.get('find:7')).toBeUndefined()
  }))
