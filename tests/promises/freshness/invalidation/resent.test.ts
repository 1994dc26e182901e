/** An invalidation is sent again if its reply is lost. That reply may have said that some entries are newer. */
import { expect, it } from 'vitest'
import { onOneServer } from '#kit/simulated/one-server.js'
import { counterOf } from '../../../../packages/distributed/src/redis/format/version.js'

it.each(['hang-up', 'timeout'] as const)('deleteByTag removes a future-dated entry despite a %s', (lostReply) =>
  onOneServer({}, async ({ cache, other, node }) => {
    await other.namespace('unrelated').clear()
    await other.set('k', 'old', { tags: ['t'] })
    let attempts = 0
    node.mishapOf = (command) =>
      String(command).includes('tag-deleted') && ++attempts === 1 ? { lostReply } : undefined
    await cache.deleteByTag('t')
    expect(attempts).toBeGreaterThan(1)
    expect(await other.get('k')).toBeUndefined()
  }),
)

it("deleteByTag overtakes an entry that ties with it, and doesn't mistake its own attempt for another client's", () =>
  onOneServer({}, async ({ client, cache, other }) => {
    await other.namespace('unrelated').clear()
    await other.set('seen', 1)
    await cache.get('seen')
    await other.set('k', 'old', { tags: ['t'] })
    await cache.deleteByTag('t')
    expect(await other.get('k')).toBeUndefined()
    // An ordinary retry would add just one to the counter, so a busy writer could tie with it again.
    expect(counterOf(client.set.time.nextVersion())).toBeGreaterThan(1000)
  }))

it('a resent clear keeps what another client stored after it took effect', () =>
  onOneServer({}, async ({ cache, other, node, sleep }) => {
    await other.set('session', 'old')
    let attempts = 0
    node.mishapOf = (command) => {
      if (!String(command).includes('//clear')) return undefined
      return ++attempts === 1 ? { lostReply: 'hang-up' } : { delay: 200 }
    }
    const clearing = cache.clear()
    await sleep(50)
    expect(await other.add('session', 'new')).toBe(true)
    await other.set('later', 'new')
    await clearing
    expect([await other.get('session'), await other.get('later'), attempts]).toEqual(['new', 'new', 2])
  }))
