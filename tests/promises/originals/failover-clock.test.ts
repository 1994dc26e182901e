import { expect, it } from 'vitest'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from '#kit/simulated/bystanders.js'
import { interceptCommands } from '#kit/simulated/commands.js'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'

it.each([
  ['ahead', 30],
  ['behind', -30],
])('lets only one client add a key after a failover to a more distant server whose clock is 30 s %s', (_, skew) =>
  inVirtualTime({ servers: 1 }, async (testbed) => {
    const server = testbed.nodes[0]!
    const running = testbed.client('running').cache
    await storeBystanders(running)

    server.goDown()
    // The longer round trip makes the new server's time less precise than the one that the client already has.
    testbed.network.useLink({ roundTrip: 10, operationTimeout: 2000 })
    interceptCommands(server, /^TIME/, (command, execute) => {
      const [seconds, microseconds] = execute(command) as Uint8Array[]
      return [Buffer.from(String(Number(Buffer.from(seconds!)) + skew)), microseconds!]
    })
    server.comeBack()
    await running.get('reconnect')
    await testbed.sleep(100)

    const started = testbed.client('started').cache
    const options = { ttl: '10s' } as const
    expect([await running.add('a', 'v', options), await started.add('a', 'v', options)]).toEqual([true, false])
    expect([await started.add('b', 'v', options), await running.add('b', 'v', options)]).toEqual([true, false])
    expect(await countBystanders(started)).toEqual(ALL_BYSTANDERS)
  }),
)
