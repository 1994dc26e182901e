import { CacheQuorumError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { asVisitor, openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { startNodes } from '#kit/servers/started-nodes.js'

it('an invalidation that misses its quorum is queued for retry only on the server that missed it', async () => {
  const [first, second] = await startNodes(2)
  const line = await FaultProxy.open(second.port)
  // The `timeout` of `with` has a timer of its own, which can end the call before its last attempt has missed the quorum.
  const cache = openCache([first, line], { operationTimeout: 3, writeQuorum: 2, quorum: 'strict' })
  cache.on('error', () => {})
  const queued = () =>
    [first, line].map(({ port }) => cache.getStats().nodes.find(({ node }) => node === `127.0.0.1:${port}`)?.hints)
  const patient = cache.with({ timeout: 20 })
  await patient.set('user', 'old', { tags: ['users'] })
  await patient.set('bystander', 'old')

  const cut = { what: 'cut' } as const
  line.begin(cut)
  await expect(cache.deleteByTag('users')).rejects.toThrow(CacheQuorumError)
  // A queued invalidation would hold back reads from the one server that is left.
  expect(queued()).toEqual([0, 1])
  line.end(cut)

  await expect.poll(queued, { timeout: 20_000 }).toEqual([0, 0])
  const other = asVisitor(openCache([second], { operationTimeout: 20 }))
  other.on('error', () => {})
  expect([await other.get('user'), await other.get('bystander')]).toEqual([undefined, 'old'])
})
