/** Tests what ends the wait for a shared lock, and the lock's state after an outage, using a manual clock. */
import { getEventListeners } from 'node:events'
import { type Cache, withLock } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import type { SharedCache } from '@mtaio/distributed'
import { CacheConnectionError, CacheTransactionError } from '@mtaio/exceptions'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { openFile, tempPath } from '#kit/clients/cache-files.js'
import { type GatedCall, openGatedCache, turnsOfTheLoop } from '#kit/faults/gated-store.js'
import { holdLock } from '../../../packages/core/test-support/hold-lock.js'

const LONG = { ttl: '10m', timeout: '5m' }

const tryOnce = (cache: Cache): Promise<string> =>
  withLock(cache, 'k', () => 'ran', { timeout: 0 }).catch((error) => error.code)

/**
 * Opens two clients of one file. The first one's connection can be cut immediately, or at its next commit, which is
 * then dropped.
 */
function openClients(operationTimeout = '2s') {
  const random = vi.spyOn(Math, 'random').mockReturnValue(0.5)
  onTestFinished(() => random.mockRestore())
  const clock = new ManualClock()
  const path = tempPath()
  const link = { isCut: false, dropsCommit: false }
  const gate = ({ method, subject }: GatedCall): void => {
    if (link.isCut) throw new CacheConnectionError('the link is cut')
    // A commit that acquires a lock has read its key, unlike one that requests a turn.
    if (link.dropsCommit && method === 'commit' && (subject as Map<string, unknown>).size > 0) {
      Object.assign(link, { isCut: true, dropsCommit: false })
      throw new CacheTransactionError('the commit got no answer', { code: 'UNKNOWN_OUTCOME' })
    }
  }
  const { cache } = openGatedCache(gate, { clock, path, operationTimeout })
  cache.on('error', () => {})
  const pass = async (ms: number): Promise<void> => {
    for (let passed = 0; passed < ms; passed += 125) {
      clock.advance(125)
      await turnsOfTheLoop(10)
    }
  }
  return { cache, other: openFile(path, { clock }), link, pass }
}

describe('after an outage', () => {
  it.each(['2s', '15s', '5m'])(
    'a lock whose release failed is free within three seconds, with an operationTimeout of %s',
    async (limit) => {
      const { cache, other, link, pass } = openClients(limit)
      await cache.set('bystander', 1)
      const holder = await holdLock(cache, LONG)
      link.isCut = true
      await holder.finish()
      await pass(7000)
      expect(await tryOnce(other)).toBe('LOCKED')
      link.isCut = false
      await pass(3000)
      expect([await tryOnce(other), await other.get('bystander')]).toEqual(['ran', 1])
    },
  )

  it("cleaning up a failed acquisition doesn't release the lock that the same waiter has since acquired", async () => {
    const { cache, other, link, pass } = openClients()
    const first = await holdLock(other, LONG)
    const waiting = holdLock(cache, LONG)
    await pass(125)
    link.dropsCommit = true
    await first.finish()
    await pass(12_000)
    expect(link.isCut).toBe(true)
    link.isCut = false
    await pass(250)
    const second = await waiting
    await pass(4000)
    expect([await tryOnce(other), second.signal.aborted]).toEqual(['LOCKED', false])
    await second.finish()
  })
})

describe('withLock on a cache.with({ signal }) view', () => {
  type Derive = (cache: SharedCache, signal: AbortSignal) => Cache
  const VIEWS = Object.entries<Derive>({
    'the view': (cache, signal) => cache.namespace('jobs').with({ signal }),
    'a namespace of the view': (cache, signal) => cache.with({ signal }).namespace('jobs'),
    'a view of the view': (cache, signal) => cache.namespace('jobs').with({ signal }).with({ timeout: '1s' }),
    'a view that replaces the signal': (cache, signal) =>
      cache.namespace('jobs').with({ signal: AbortSignal.abort() }).with({ signal }),
  })

  describe.each([1, 20])('behind %i other waiters', (length) => {
    it.each(VIEWS)('stops waiting immediately when the signal aborts, when called on %s', async (_, derive) => {
      const { cache, other, pass } = openClients()
      const holder = await holdLock(other.namespace('jobs'), LONG)
      const ahead = Array.from({ length }, () => withLock(cache.namespace('jobs'), 'k', () => 'ran', LONG))
      const controller = new AbortController()
      const [work, onRejected] = [vi.fn(), vi.fn()]
      const options = { ...LONG, signal: new AbortController().signal }
      withLock(derive(cache, controller.signal), 'k', work, options).catch(onRejected)
      await pass(500)
      controller.abort('the request has ended')
      await turnsOfTheLoop(10)
      expect(onRejected.mock.calls).toEqual([['the request has ended']])

      await holder.finish()
      await pass(250)
      expect(await Promise.all(ahead)).toEqual(Array(length).fill('ran'))
      expect(work).not.toHaveBeenCalled()
    })
  })

  it("uses one abort listener for 20 waiters that outlast the view's timeout, and removes it afterward", async () => {
    const { cache, other, pass } = openClients()
    const { signal } = new AbortController()
    const view = cache.with({ signal, timeout: '200ms' })
    const holder = await holdLock(other, LONG)
    const calls = Array.from({ length: 20 }, () => withLock(view, 'k', () => 'ran', LONG))
    await pass(1000)
    expect(getEventListeners(signal, 'abort')).toHaveLength(1)
    await holder.finish()
    await pass(250)
    expect(await Promise.all(calls)).toEqual(Array(20).fill('ran'))
    await turnsOfTheLoop(10)
    expect(getEventListeners(signal, 'abort')).toEqual([])
  })

  it("doesn't abort a running holder when the signal aborts, and still retries a failed release", async () => {
    const { cache, other, link, pass } = openClients('15s')
    const controller = new AbortController()
    const holder = await holdLock(cache.with({ signal: controller.signal }), LONG)
    controller.abort()
    link.isCut = true
    expect([holder.signal.aborted, await holder.finish()]).toEqual([false, 'finished'])
    await pass(7000)
    link.isCut = false
    await pass(3000)
    expect(await tryOnce(other)).toBe('ran')
  })
})
