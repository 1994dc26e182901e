import { expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { startNodes } from '#kit/servers/started-nodes.js'

it.each([
  ['keeps the entry in an originals namespace', true, 'old'],
  ['deletes the entry in a regular namespace', false, undefined],
] as const)('a commit that gets no response rejects with UNKNOWN_OUTCOME and %s', async (_, originals, expected) => {
  const [node] = await startNodes(1)
  const line = await FaultProxy.open(node.port)
  const [cache, other] = [line, node].map((server) => openCache([server], { operationTimeout: 20 }))
  cache.on('error', () => {})
  const users = cache.namespace('users', { originals })
  await users.setMany({ changed: 'old', bystander: 'old' })
  const txn = users.with({ timeout: '2s' }).transaction()
  await txn.set('changed', `${await txn.get('changed')} and new`)

  const cut = { what: 'cut' } as const
  line.begin(cut)
  await expect(txn.commit()).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME' })
  line.end(cut)

  // The writer reads first, because its read waits for any deletion that it has queued.
  for (const client of [users, other.namespace('users')]) {
    expect([await client.get('changed'), await client.get('bystander')]).toEqual([expected, 'old'])
  }
})
