import { expect, it } from 'vitest'
import { Testbed } from './testbed.js'

it('lets a namespace handle be released after the test has ended', async () => {
  const testbed = new Testbed(1)
  const { cache } = testbed.client('client', { nearCache: true })
  const leftOpen = cache.namespace('left open')
  // With this many idle namespaces, the next release discards the oldest one's near cache.
  for (let i = 0; i < 1000; i++) await cache.namespace(`tenant ${i}`).close()
  testbed.close()

  // Garbage collection releases a handle in the same way, but its error would fail whichever test is running.
  await expect(leftOpen.close()).resolves.toBeUndefined()
})
