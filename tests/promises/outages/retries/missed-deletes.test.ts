import { expect, it } from 'vitest'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from '#kit/simulated/bystanders.js'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'

it('replays a delete to the server that missed it, so the value stays deleted when the other server fails', () =>
  inVirtualTime({ servers: 2 }, async (testbed) => {
    const [first, second] = testbed.nodes
    const { cache } = testbed.client('writer')
    await storeBystanders(cache)
    await cache.set('key', 'stale')
    await testbed.sleep(1000)

    second!.goDown()
    await cache.delete('key')
    second!.comeBack()
    await testbed.sleep(10_000)
    first!.goDown()

    const reader = testbed.client('reader').cache
    expect(await reader.get('key')).toBeUndefined()
    expect(await countBystanders(reader)).toEqual(ALL_BYSTANDERS)
  }))
