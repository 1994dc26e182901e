/**
 * Counts the work of everyday calls on one server, because the benchmark varies too much between runs to reveal a small
 * slowdown. Timers aren't counted, because background checks set more of them per call on a slow machine.
 */
import { promiseHooks } from 'node:v8'
import type { Cache } from '@mtaio/core'
import { expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import type { CacheNode } from '../../../packages/distributed/src/embedded/index.js'

type Work = Record<'commands' | 'promises', number>

const HIT: Work = { commands: 1, promises: 8 }
const MISS: Work = { commands: 2, promises: 37 }
const WRITE: Work = { commands: 1, promises: 16 }
const CALLS = 20

/** While the hook is active, V8 creates an extra promise per `await`, including two in this file. */
async function workOf(node: CacheNode, call: () => Promise<unknown>): Promise<Work> {
  const commandsBefore = node.getStats().commands
  let promises = 0
  const stop = promiseHooks.onInit(() => promises++)
  try {
    await call()
  } finally {
    stop()
  }
  return { commands: node.getStats().commands - commandsBefore, promises }
}

const user = { id: 7, name: 'Ada' }
const load = async () => user
const tagged = { ttl: 600, tags: ['users', 'team:1'] }

it.each<[string, Work, (cache: Cache<unknown>, newKey: string) => Promise<unknown>]>([
  ['a hit', HIT, (cache) => cache.getOrSet('key', load)],
  ['a hit with tags', HIT, (cache) => cache.getOrSet('key', load, tagged)],
  ['a miss', MISS, (cache, newKey) => cache.getOrSet(newKey, load)],
  ['a miss with tags', MISS, (cache, newKey) => cache.getOrSet(newKey, load, tagged)],
  ['a write', WRITE, (cache) => cache.set('key', user)],
  ['a write with tags', WRITE, (cache) => cache.set('key', user, tagged)],
])('%s stays within its budget', async (_name, budget, call) => {
  const [node] = await startNodes(1)
  const cache = openCache([node], { operationTimeout: '1m' })
  const samples: Work[] = []
  for (let i = 0; i < CALLS; i++) samples.push(await workOf(node, () => call(cache, `key:${i}`)))
  for (const kind of ['commands', 'promises'] as const) {
    // Connecting and background checks add work to some calls, so only the lowest count is reliable.
    const lowest = Math.min(...samples.map((sample) => sample[kind]))
    const advice = `if your change needs more ${kind} per call, raise the budget in this file`
    expect.soft(lowest, advice).toBeLessThanOrEqual(budget[kind])
  }
})
