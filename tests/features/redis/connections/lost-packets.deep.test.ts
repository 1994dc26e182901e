import { expect, it } from 'vitest'
import { dropPackets, SHORT_BACKLOG } from '#kit/faults/dropped-packets.js'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { parseNodes } from '../../../../packages/distributed/src/redis/transport/addresses/node-address.js'
import { connect } from '../../../../packages/distributed/src/redis/transport/connect.js'
import { request } from '../../../../packages/distributed/src/redis/transport/transport.js'

it.runIf(requireRedis())(
  'reconnects within two seconds after a server stops dropping connection attempts',
  async () => {
    const server = await startRedisServer({ args: SHORT_BACKLOG })
    const nodes = parseNodes([['127.0.0.1', server.port]])
    const { transport, clock } = connect(nodes)
    closeAfterTest(() => transport.close())
    const ping = () => request(transport, nodes[0]!.id, ['PING'], { deadline: clock.now() + 2000 })
    await dropPackets(server)
    for (let i = 0; i < 4; i++) await expect(ping()).rejects.toThrow(/nothing was sent/)
    server.process.kill('SIGCONT')
    // The operating system's own retries would back off for longer.
    expect(await ping()).toBe('PONG')
  },
)
