import { CacheConnectionError } from '@mtaio/exceptions'
import { expect, it, vi } from 'vitest'
import { ScriptedNodes } from '../../../test-support/scripted-nodes.js'
import { KeySpace } from '../format/keys.js'
import { SLOT_COUNT } from '../format/slot.js'
import { Slots } from './slots.js'

it('queued clears wait only once per outage for a shard that keeps rejecting the login', async () => {
  const { servers } = new ScriptedNodes(['a'])
  const pause = vi.spyOn(servers.timers, 'pause').mockResolvedValue()
  const error = new CacheConnectionError('rejected', { code: 'WRONGPASS' })
  vi.spyOn(servers.all[0]!, 'request').mockResolvedValue({ error, mayHaveRun: false })
  const slots = new Slots(servers)
  const retryClear = () => slots.toClearAfterOutage(new KeySpace('mtaio'), servers.call())

  for (const outages of [1, 2]) {
    for (let clears = 0; clears < 5; clears++) expect(await retryClear()).toHaveLength(SLOT_COUNT)
    expect(pause).toHaveBeenCalledTimes(outages)

    // The shard gets the password, so the remaining slots are cleared without another scan.
    expect(await slots.sendToEach(new Set([0]), servers.call(), async () => undefined)).toBeUndefined()
  }
})
