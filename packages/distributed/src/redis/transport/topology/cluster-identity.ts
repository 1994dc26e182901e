/** Checks of who answers at an address. In clouds and containers, the address of a removed server soon belongs to another one. */
import { changedError, errorOfReply } from '../errors.js'
import type { HandshakeStep } from '../node-address.js'
import { ReplyError, textOf } from '../reply.js'
import { splitAddress } from './announced-address.js'
import { parseHoldings } from './slot-holdings.js'
import { parseSlotMap, type SlotMap } from './slot-map.js'

/**
 * Returns a handshake step that refuses a server if the server knows no member of our Cluster. A server that knows no
 * slots yet is refused too, because it may join another Cluster while the connection stays open.
 */
export function membershipCheck(address: string, knownMap: () => SlotMap): HandshakeStep {
  return {
    command: ['CLUSTER', 'SLOTS'],
    refusalIn(reply) {
      if (reply instanceof ReplyError && !/cluster support disabled/.test(reply.message))
        return errorOfReply(reply, address)
      const map = parseSlotMap(reply, splitAddress(address).host)
      const isMember = map?.sharesMemberWith(knownMap())
      return isMember ? undefined : changedError(address, 'no longer belongs to this Redis Cluster')
    },
  }
}

/**
 * Returns a handshake step for the host name of a Cluster with one shard. The step refuses a master that has joined the
 * Cluster and has no slots yet. Such a master is in no slot map, and a near cache that listened there would hear of no
 * change.
 */
export function onlyShardCheck(name: string): HandshakeStep {
  return {
    command: ['CLUSTER', 'NODES'],
    refusalIn(reply) {
      // The user need not have the right to this command.
      const nodes = reply instanceof ReplyError ? '' : textOf(reply)
      const isEmptyMaster = /myself,master/.test(nodes) && parseHoldings(nodes, name)?.owned === 0n
      return isEmptyMaster ? changedError(name, 'has led to a master without slots') : undefined
    },
  }
}
