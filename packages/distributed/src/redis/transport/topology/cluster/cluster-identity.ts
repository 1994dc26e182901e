/**
 * Handshake checks that verify a cluster server's identity. In cloud and container environments, a removed server's
 * address is quickly reassigned.
 */

import type { HandshakeStep } from '../../addresses/node-address.js'
import { errorOfReply, topologyChangedError } from '../../errors.js'
import { ReplyError, textOf } from '../../protocol/reply.js'
import { splitAddress } from '../announced-address.js'
import { parseSlotMap, type SlotMap } from './slot-map.js'
import { parseSlotOwnership } from './slot-ownership.js'

/**
 * Returns a handshake step that rejects a server unless its slot map includes a member of our cluster. A server with an
 * empty slot map is rejected too, because it could join a different cluster while the connection is open.
 */
export function membershipCheck(address: string, knownMap: () => SlotMap): HandshakeStep {
  return {
    command: ['CLUSTER', 'SLOTS'],
    refusalIn(reply) {
      if (reply instanceof ReplyError && !/cluster support disabled/.test(reply.message))
        return errorOfReply(reply, address)
      const map = parseSlotMap(reply, splitAddress(address).host)
      const isMember = map?.sharesMemberWith(knownMap())
      return isMember ? undefined : topologyChangedError(address, 'no longer belongs to this Redis Cluster')
    },
  }
}

/**
 * Returns a handshake step for connecting to a single-shard cluster by host name. It rejects a newly joined master that
 * doesn't own any slots yet. Such a master isn't in the slot map, and a near cache that subscribed to it would never
 * receive invalidations.
 */
export function onlyShardCheck(name: string): HandshakeStep {
  return {
    command: ['CLUSTER', 'NODES'],
    refusalIn(reply) {
      // Permission to run CLUSTER NODES is optional, so an error passes the check.
      const nodes = reply instanceof ReplyError ? '' : textOf(reply)
      const isEmptyMaster = /myself,master/.test(nodes) && parseSlotOwnership(nodes, name)?.owned === 0n
      return isEmptyMaster ? topologyChangedError(name, 'resolved to a master without slots') : undefined
    },
  }
}
