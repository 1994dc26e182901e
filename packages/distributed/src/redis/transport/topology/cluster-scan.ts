/**
 * SCAN over a Redis Cluster. A server's SCAN returns the keys that it had from the first page to the last, so a key that moves
 * from a master that comes later to one that is done would be missed. The walk therefore keeps account of slots, not of servers.
 *
 * A *pass* is one complete SCAN of one server, which says with each page which slots it holds. After the pass:
 *
 * - A slot that it owned all the time and is not giving away is done.
 * - A slot that it owned all the time and is giving away is *half done*: each key was found, or is on the target by now. A later
 *   pass over the target completes it, if the target imports or owns the slot all the time.
 * - Any other slot is left for a pass over its new owner.
 *
 * A pass does not count for a slot whose migration has begun and ended at the same owner: its keys may have been away while
 * their page was read. It counts for no slot if its cursor may have gone to another process.
 *
 * Without CLUSTER NODES, migrations under way are invisible. The walk then goes over all slots twice: a key that moves once
 * stays in place during one of the two rounds.
 *
 * The whole state is in the cursor, so that a walk that is abandoned leaves nothing behind, and a failed page can be repeated.
 */
import { CacheConnectionError, type CacheError } from '@mtaio/exceptions'
import { isForbidden, isTransient } from '../errors.js'
import type { Server } from '../pending-reply.js'
import { type Command, type Reply, textOf } from '../reply.js'
import type { SendOptions } from '../transport.js'
import { pageOf } from './server-scan.js'
import {
  ALL_SLOTS,
  anySlotOf,
  type Holdings,
  holdingsIn,
  parseHoldings,
  type Slots,
  slotsFrom,
} from './slot-holdings.js'
import { readSlotMap, type SlotMap } from './slot-map.js'
import type { TopologyContext } from './topology.js'

/** What a walk needs of a Cluster. */
export interface ScannedCluster {
  readMap(options: SendOptions): Promise<SlotMap>
  /** Returns the server at an announced address. That address is also the server's name. */
  serverAt(address: string): Server
}

interface Walk {
  /** The slots that are not done. */
  left: Slots
  /** The slots in `left` that are half done, each with the address of the server that the slot is moving to. */
  halfDone: Record<number, string>
  pass?: Pass | undefined
  /** How many passes in a row have completed no slot. The walk fails after more than 32. */
  futilePasses: number
  /** This becomes `'due'` if a pass cannot see migrations, and `'begun'` when the walk starts over for that reason. */
  secondRound?: 'due' | 'begun'
}

interface Pass {
  readonly address: string
  readonly id: string
  readonly connectionCount: number
  /** The server's own SCAN cursor. */
  cursor: string
  /** The slots that this pass can complete, because the server has held them at every page so far. */
  held: Slots
  /** The slots that the server was giving away at the last page. */
  leaving: Slots
}

const MAX_FUTILE_PASSES = 32
/** Servers can disagree for a moment about the owner of a slot. The walk then waits 20 ms before it asks again. */
const PAUSE = 20

export class ClusterScan {
  private isNodesForbidden = false

  constructor(
    private readonly context: TopologyContext,
    private readonly cluster: ScannedCluster,
  ) {}

  /** Answers one SCAN. */
  async next([, cursor, ...filters]: Command, options: SendOptions): Promise<Reply> {
    const walk = decodeWalk(textOf(cursor), this.context.node)
    if (walk.futilePasses > MAX_FUTILE_PASSES) throw this.unsettledError('its slots or masters keep changing')
    walk.pass ??= await this.beginPass(walk, options)
    const keys = await this.readPage(walk, walk.pass, filters, options)
    if (walk.left === 0n && walk.secondRound === 'due') Object.assign(walk, { left: ALL_SLOTS, secondRound: 'begun' })
    return [walk.left === 0n ? '0' : encodeWalk(walk), keys]
  }

  private async beginPass(walk: Walk, options: SendOptions): Promise<Pass> {
    const { tracker } = this.context
    const slot = anySlotOf(walk.left)
    let map = await this.cluster.readMap(options)
    for (;;) {
      const address = walk.halfDone[slot] ?? map.ownerOf(slot)
      if (address === undefined) throw this.unsettledError(`slot ${slot} has no master`)
      const server = this.cluster.serverAt(address)
      const holdings = await this.readHoldings(server, options).catch((error: CacheError) => {
        if (walk.halfDone[slot] === undefined || !isTransient(error)) throw error
        // The target may have been replaced. A walk that fails here would fail at each attempt.
        if (map.masters.includes(address)) throw error
        return undefined
      })
      const held = holdings === undefined ? 0n : walk.left & completableBy(holdings, address, walk)
      if (holdings !== undefined && (held & slotsFrom(slot)) !== 0n) {
        const { id, migrating } = holdings
        if (migrating === undefined && map.masters.length > 1) walk.secondRound ??= 'due'
        return { address, id, connectionCount: server.connectionCount, cursor: '0', held, leaving: leavingIn(holdings) }
      }
      if (tracker.clock.now() + PAUSE >= options.deadline) throw this.unsettledError(`no server claims slot ${slot}`)
      if (walk.halfDone[slot] !== undefined) delete walk.halfDone[slot]
      else {
        await tracker.pause(PAUSE)
        // The server that has given a slot away is the first to know where it is.
        map = await readSlotMap(server, options, tracker)
      }
    }
  }

  /** Returns the keys of the next page, and records the progress in `walk`. */
  private async readPage(walk: Walk, pass: Pass, filters: Command, options: SendOptions): Promise<Reply[]> {
    const { tracker } = this.context
    const server = this.cluster.serverAt(pass.address)
    // Time remains to find out that a server that hangs has been replaced.
    const halfway = { ...options, deadline: (tracker.clock.now() + options.deadline) / 2 }
    let answers: [Reply, Holdings]
    try {
      const page = tracker.request(server, ['SCAN', pass.cursor, ...filters], halfway)
      answers = await Promise.all([page, this.readHoldings(server, halfway)])
    } catch (error) {
      if (!isTransient(error) || (await this.cluster.readMap(options)).masters.includes(pass.address)) throw error
      endPass(walk, 0n)
      return []
    }
    const [reply, holdings] = answers
    const { next, keys } = pageOf(reply, pass.address)
    const isSameProcess = holdings.id === pass.id && server.connectionCount === pass.connectionCount
    const leaving = leavingIn(holdings)
    const returned = pass.leaving & ~leaving
    const held = isSameProcess ? pass.held & completableBy(holdings, pass.address, walk) & ~returned : 0n
    Object.assign(pass, { cursor: next, held, leaving })
    if (next === '0' || held === 0n) endPass(walk, held, holdings.migrating)
    return keys
  }

  private async readHoldings(server: Server, options: SendOptions): Promise<Holdings> {
    const { tracker } = this.context
    try {
      const reply = this.isNodesForbidden ? '' : await tracker.request(server, ['CLUSTER', 'NODES'], options)
      const holdings = parseHoldings(textOf(reply), server.name)
      if (holdings !== undefined) return holdings
    } catch (error) {
      if (!isForbidden(error as CacheError) && (error as CacheError).code !== 'ERR') throw error
    }
    this.isNodesForbidden = true
    return holdingsIn(await readSlotMap(server, options, tracker), server.name)
  }

  private unsettledError(why: string): CacheConnectionError {
    const { node } = this.context
    const text = `the keys of the Redis Cluster ${node} cannot all be listed now, because ${why}: try again later`
    return new CacheConnectionError(text, { node, code: 'TRYAGAIN' })
  }
}

function leavingIn({ migrating }: Holdings): Slots {
  return [...(migrating?.keys() ?? [])].reduce((slots, slot) => slots | slotsFrom(slot), 0n)
}

/** Returns the slots that a server owns, and the half-done slots that the server imports. */
function completableBy({ owned, importing }: Holdings, address: string, { halfDone }: Walk): Slots {
  let expected = 0n
  for (const [slot, target] of Object.entries(halfDone)) if (target === address) expected |= slotsFrom(Number(slot))
  return owned | (importing & expected)
}

/** @param held - the slots that the server has held during a whole pass */
function endPass(walk: Walk, held: Slots, migrating?: Holdings['migrating']): void {
  let done = held
  for (const [slot, target] of migrating ?? []) {
    if ((held & slotsFrom(slot)) === 0n) continue
    done &= ~slotsFrom(slot)
    if (target !== undefined) walk.halfDone[slot] = target
  }
  walk.left &= ~done
  for (const slot of Object.keys(walk.halfDone).map(Number)) {
    if ((walk.left & slotsFrom(slot)) === 0n) delete walk.halfDone[slot]
  }
  walk.futilePasses = done === 0n ? walk.futilePasses + 1 : 0
  walk.pass = undefined
}

const SETS_OF_SLOTS = new Set(['left', 'held', 'leaving'])

function encodeWalk(walk: Walk): string {
  return JSON.stringify(walk, (name, value) => (SETS_OF_SLOTS.has(name) ? `0x${value.toString(16)}` : value))
}

function decodeWalk(cursor: string, node: string): Walk {
  if (cursor === '0') return { left: ALL_SLOTS, halfDone: {}, futilePasses: 0 }
  if (!cursor.startsWith('{')) throw new CacheConnectionError(`${node} gave no such cursor`, { node, code: 'ERR' })
  return JSON.parse(cursor, (name, value) => (SETS_OF_SLOTS.has(name) ? BigInt(value) : value))
}
