import { describe, expect, it, vi } from 'vitest'
import { ScriptedNodes } from '../../../../test-support/scripted-nodes.js'
import { finishDeliveries } from './retry-deletions.js'

const tick = () => new Promise(setImmediate)

/** Starts a retry queue delivery that never ends. The test completes each step. */
function beginDelivery() {
  const { servers, clock } = new ScriptedNodes(['a'])
  const server = servers.all[0]!
  const steps: ((error: undefined) => void)[] = []
  server.retryQueue.add({ id: 'scan', isUnfinished: true, send: () => new Promise((end) => steps.push(end)) })
  vi.spyOn(server, 'prepareDelivery').mockReturnValue(undefined)
  server.retryQueue.deliver()
  return { servers, clock, server, steps }
}

describe('a closing cache', () => {
  it('waits for the retry queue as long as delivery makes progress', async () => {
    const { servers, clock, steps } = beginDelivery()
    const onEnd = vi.fn()
    void finishDeliveries(servers)!.then(onEnd)
    for (let step = 0; step < 10; step++) {
      steps[step]!(undefined)
      await tick()
      clock.advance(5000)
      await tick()
    }
    expect(onEnd).not.toHaveBeenCalled()
    clock.advance(5000)
    await tick()
    expect(onEnd).toHaveBeenCalled()
  })

  it('does not wait for a server that is down', () => {
    const { servers, server } = beginDelivery()
    server.isUp = false
    expect(finishDeliveries(servers)).toBeUndefined()
  })
})
