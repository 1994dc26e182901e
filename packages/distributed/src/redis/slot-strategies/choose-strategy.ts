/**
 * Selects the slot strategy based on whether the servers use hash slots. No other code above the transport makes this
 * check.
 */

import type { ReplicaSet } from '../operations/replica-set.js'
import type { SlotStrategyChoice } from '../per-server/slot-strategy.js'
import { convertMovedData } from './moves/convert.js'
import { SlottedStrategy } from './slotted-strategy.js'
import { UnslottedStrategy } from './unslotted-strategy.js'

export function chooseSlotStrategy(replicas: ReplicaSet): SlotStrategyChoice {
  const { transport } = replicas.deps
  const single = new UnslottedStrategy(replicas)
  const slotted = new SlottedStrategy(replicas)
  return {
    // This is a getter because the transport only detects hash slots once a server has replied.
    get current() {
      return transport.isSlotted ? slotted : single
    },
    convertMovedData(serverId, options) {
      const [from, to] = transport.isSlotted ? [single, slotted] : [slotted, single]
      // The address may have turned out to be one of several that lead to the same cluster or master.
      const server = replicas.byId(serverId) ?? replicas.all[0]!
      return convertMovedData({ replicas, server, from, to, ...options })
    },
  }
}
