import { setImmediate as nextIteration } from 'node:timers/promises'
import { afterEach, describe, expect, it, vi } from 'vitest'
import type { RedisClient } from '../../addresses/redis-client.js'
import { sendTo } from './client-connection.js'

/** A node-redis 6 Cluster client needs more microtasks to route MGET and DEL than other commands. */
function openCluster() {
  const routed: string[] = []
  const sendCommand = async (_key: string, _isReadonly: boolean, [name]: string[]): Promise<void> => {
    for (let i = 0; i < (name === 'SET' ? 1 : 20); i++) await undefined
    routed.push(name!)
  }
  const send = sendTo({ masters: [], nodeClient: () => undefined, sendCommand } as RedisClient)
  return { routed, send: (name: string) => send([name, 'key']) }
}

describe('commands for a node-redis Cluster client', () => {
  const NAMES = Array.from({ length: 10 }, () => ['MGET', 'SET', 'DEL', 'SET']).flat()
  afterEach(() => void vi.unstubAllGlobals())

  it('stay in order without waiting for the event loop, whose iterations are long in a busy process', async () => {
    const { routed, send } = openCluster()
    for (const name of NAMES) void send(name)
    await nextIteration()
    expect(routed).toEqual(NAMES)
  })

  it('stay in order if `nextTick` is faked', async () => {
    const { routed, send } = openCluster()
    // Fake it on a copy of `process`, as Jest does. Node.js needs the real one to send the test results.
    // It's writable because Vitest swaps it whenever it reports progress.
    vi.stubGlobal('process', Object.create(process, { nextTick: { value: () => undefined, writable: true } }))
    await Promise.all(NAMES.map(send))
    expect(routed).toEqual(NAMES)
  })
})
