/** A scan's work stays bounded even if one `SCAN` returns far more keys than the ones before it. */
import { expect, it } from 'vitest'
import { interceptCommands } from '#kit/simulated/commands.js'
import { inScenario, ONE_SERVER } from '#kit/simulated/scenario.js'

it('deleteByPrefix works through a huge page in steps', () =>
  inScenario(ONE_SERVER, async ({ node, cache }) => {
    await cache.setMany(Array.from({ length: 2000 }, (_, i) => [`page:${i}`, i] as const))
    interceptCommands(node, /^SCAN/, (command, execute) => execute([...command.slice(0, -1), '10000']))
    let mostInFlight = 0
    interceptCommands(node, /^GETRANGE/, (command, execute) => {
      mostInFlight = Math.max(mostInFlight, cache.getStats().nodes[0]!.inFlight)
      return execute(command)
    })
    await cache.deleteByPrefix('page:')
    expect(mostInFlight).toBeLessThan(600)
    for await (const key of cache.keys({ prefix: 'page:' })) expect.unreachable(key)
  }))
