/**
 * Selects the key layout based on whether the servers use hash slots. No other code above the transport makes this
 * check.
 */
import type { ReplicaSet } from '../replicas/replica-set.js'
import type { LayoutChoice } from '../server/layout.js'
import { SingleLayout } from './single-layout.js'
import { SlottedLayout } from './slotted-layout.js'

export function chooseLayout(replicas: ReplicaSet): LayoutChoice {
  const { transport } = replicas.deps
  const single = new SingleLayout(replicas)
  const slotted = new SlottedLayout(replicas)
  return {
    // This is a getter because the transport only detects hash slots once a server has replied.
    get current() {
      return transport.isSlotted ? slotted : single
    },
  }
}
