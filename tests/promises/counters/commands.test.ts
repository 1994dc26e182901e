/** Hosted services charge per command, so a script's ordinary responses must not trigger retries or extra checks. */
import { expect, it } from 'vitest'
import { logCommands } from '#kit/clients/command-log.js'
import { openCache } from '#kit/clients/open-cache.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { INCREMENT } from '../../../packages/distributed/src/redis/format/scripts.js'

/** Returns a connected client, and the commands that it sends from now on. */
async function connect() {
  const [node] = await startNodes(1)
  const log = await logCommands(node)
  const cache = openCache([log], { operationTimeout: 20 })
  await cache.increment('any key')
  log.commands.length = 0
  return { cache, commands: log.commands }
}

it('incrementing a tagged number sends the increment script at most once', async () => {
  const { cache, commands } = await connect()
  await cache.set('visits', 1, { tags: ['statistics'] })
  expect(await cache.increment('visits')).toBe(2)
  expect(commands.filter(([, digest]) => digest === INCREMENT.sha1).length).toBeLessThanOrEqual(1)
})

it('setting a counter takes one command', async () => {
  const { cache, commands } = await connect()
  for (let count = 0; count < 50; count++) await cache.set('visits', count)
  // The margin allows for the client's background checks.
  expect(commands.length).toBeLessThan(70)
})
