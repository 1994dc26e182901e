import { ManualClock } from '@mtaio/core/testing'
import { Redis } from 'ioredis'
import { expect, it, onTestFinished } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { parseNodes } from '../../../../packages/distributed/src/redis/transport/addresses/node-address.js'
import { connect } from '../../../../packages/distributed/src/redis/transport/connect.js'
import { request } from '../../../../packages/distributed/src/redis/transport/transport.js'

it("closing rejects the unanswered commands on a user's client with CLOSED before they time out", async () => {
  const [node] = await startNodes(1)
  const line = await FaultProxy.open(node.port)
  const client = new Redis(line.port, '127.0.0.1')
  onTestFinished(() => client.disconnect())
  const [address] = parseNodes([client], {})
  const { transport, clock } = connect([address!], new ManualClock())
  const ping = () => request(transport, address!.id, ['PING'], { deadline: clock.now() + 10_000 })
  await ping()
  line.begin({ what: 'silence', direction: 'both' })
  const unanswered = ping()
  await new Promise(setImmediate)
  transport.close()
  await expect(unanswered).rejects.toMatchObject({ code: 'CLOSED' })
})
