/** The one place above the transport that asks whether the servers have hash slots. */
import type { ReplicaSet } from '../replicas/replica-set.js'
import type { LayoutChoice } from '../server/layout.js'
import { SingleLayout } from './single-layout.js'
import { SlottedLayout } from './slotted-layout.js'

export function chooseLayout(replicas: ReplicaSet): LayoutChoice {
  const { transport } = replicas.deps
  const single = new SingleLayout(replicas)
  const slotted = new SlottedLayout(replicas)
  return {
    // The transport learns the answer from the first reply.
    get current() {
      return transport.isSlotted ? slotted : single
    },
  }
}
