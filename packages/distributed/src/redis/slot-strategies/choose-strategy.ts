/**
 * Selects the slot strategy based on whether the servers use hash slots. No other code above the transport makes this
 * check.
 */

import type { SlotStrategyChoice } from '../per-server/slot-strategy.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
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
  }
}
