import { expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { startNodes } from '#kit/servers/started-nodes.js'

it("deleted entries don't reappear when a replica missed the delete and the writer has exited", async () => {
  const [first, second] = await startNodes(2)
  const line = await FaultProxy.open(first!.port)
  const keys = Array.from({ length: 30 }, (_, index) => `key ${index}`)
  const writer = openCache([line, second!], { operationTimeout: 20 })
  await writer.setMany([...keys, 'kept'].map((key) => [key, 'old'] as const))
  const cut = { what: 'cut' } as const
  line.begin(cut)
  await writer.deleteMany(keys)
  await writer.close()
  line.end(cut)

  const reader = openCache([line, second!], { operationTimeout: 20 })
  reader.on('error', () => {})
  const found = await reader.getMany([...keys, 'kept'])
  expect([...found].filter(([, value]) => value !== undefined)).toEqual([['kept', 'old']])
})
