import { expect, it, vi } from 'vitest'
import { command } from '#kit/servers/redis-topologies.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import * as commands from '../../../packages/distributed/src/embedded/commands.js'

it('a CacheNode warns with a code if a command throws, and keeps serving', async () => {
  using emitWarning = vi.spyOn(process, 'emitWarning').mockReturnValue()
  using _runRequest = vi.spyOn(commands, 'runRequest').mockImplementationOnce(() => {
    throw new RangeError('allocation failed')
  })
  const [node] = await startNodes(1)
  await command(node, 'PING').catch(() => undefined)
  expect(emitWarning.mock.calls).toEqual([
    [expect.stringContaining('RangeError: allocation failed'), 'MTAIOWarning', 'MTAIO_CACHE_ERROR'],
  ])
  expect(await command(node, 'EXISTS', 'key')).toBe(0)
})
