/**
 * Selects the slot strategy based on whether the servers use hash slots. No other code above the transport makes this
 * check.
 */

import type { ServerSet } from '../operations/server-set.js'
import type { SlotStrategyChoice } from '../per-server/slot-strategy.js'
import { convertMovedData } from './moves/convert.js'
import { SlottedStrategy } from './slotted-strategy.js'
import { UnslottedStrategy } from './unslotted-strategy.js'

export function chooseSlotStrategy(servers: ServerSet): SlotStrategyChoice {
  const { transport } = servers.deps
  const single = new UnslottedStrategy(servers)
  const slotted = new SlottedStrategy(servers)
  return {
    // This is a getter because the transport only detects hash slots once a server has replied.
    get current() {
      return transport.isSlotted ? slotted : single
    },
    convertMovedData(serverId, options) {
      const [from, to] = transport.isSlotted ? [single, slotted] : [slotted, single]
      // The address may have turned out to be one of several that lead to the same cluster or master.
      const server = servers.byId(serverId) ?? servers.all[0]!
      return convertMovedData({ servers, server, from, to, ...options })
    },
  }
}
