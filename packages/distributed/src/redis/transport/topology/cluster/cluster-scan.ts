/**
 * Implements SCAN across a Redis Cluster. SCAN only guarantees to return keys that stay on a server from the first page
 * to the last, so scanning each master in turn would miss keys that migrate to one that's already been scanned. A
 * cluster-wide scan therefore tracks progress by slot instead of by server.
 *
 * A *pass* is one complete SCAN of one server. With each page, we also ask the server which slots it holds. After the
 * pass:
 *
 * - A slot that the server owned throughout and isn't migrating away is done.
 * - A slot that the server owned throughout but is migrating away is *half done*: each key was either returned or is
 *   now on the target. A later pass over the target completes the slot, provided that the target imports or owns it
 *   throughout.
 * - Any other slot is left for a pass over its new owner.
 *
 * A pass doesn't count for a slot whose migration ended back at the same owner, because its keys may have been
 * elsewhere when their page was read. The whole pass is discarded if its cursor may have been sent to a different
 * server process.
 *
 * Without CLUSTER NODES, we can't see migrations in progress. The scan then covers all slots twice, because a key that
 * moves once stays in place during one of the two rounds.
 *
 * All state is encoded in the cursor, so an abandoned scan needs no cleanup and a failed page can be retried.
 */
import { CacheConnectionError, type CacheError } from '@mtaio/exceptions'
import { isForbidden, isSetupError, isTransient } from '../../errors.js'
import type { Server } from '../../pending-reply.js'
import { type Command, type Reply, textOf } from '../../protocol/reply.js'
import type { SendOptions } from '../../transport.js'
import { pageOf } from '../server-scan.js'
import type { TopologyContext } from '../topology.js'
import { readSlotMap, type SlotMap } from './slot-map.js'
import {
  ALL_SLOTS,
  anySlotOf,
  parseSlotOwnership,
  type SlotBitmap,
  type SlotOwnership,
  slotOwnershipIn,
  slotsFrom,
} from './slot-ownership.js'

/** The cluster operations that a scan depends on. */
export interface ScannedCluster {
  readMap(options: SendOptions): Promise<SlotMap>
  /** Returns the server at an announced address. That address is also the server's name. */
  serverAt(address: string): Server
}

interface ScanPosition {
  /** The slots that haven't been fully scanned yet. */
  left: SlotBitmap
  /**
   * Migrating slots that have been scanned on their source server but not on their target, mapped to the target's
   * address.
   */
  halfDone: Record<number, string>
  pass?: Pass | undefined
  /**
   * The number of consecutive server scans that didn't complete any slot. The cluster scan fails if this exceeds 32.
   */
  futilePasses: number
  /**
   * Set if we can't see slot migrations because CLUSTER NODES is unavailable. The cluster is then scanned twice, to
   * catch keys that moved during the first scan. It's `'due'` during the first scan and `'begun'` during the second.
   */
  secondRound?: 'due' | 'begun'
}

interface Pass {
  readonly address: string
  readonly id: string
  readonly connectionCount: number
  /**
   * The server's `run_id`, which lets the pass outlast a reconnect. Even a brief stall causes one. It's only read after
   * a futile pass, and requires INFO.
   */
  readonly runId: string | undefined
  /** The server's own SCAN cursor. */
  cursor: string
  /**
   * The slots that have stayed on this server for every SCAN page so far. Its scan may have missed keys in any other
   * slot.
   */
  held: SlotBitmap
  /** The slots that were migrating away from the server as of the previous page. */
  leaving: SlotBitmap
}

const MAX_FUTILE_PASSES = 32
/** How long to wait before asking again when servers briefly disagree about a slot's owner, in ms. */
const PAUSE = 20

export class ClusterScan {
  private isNodesForbidden = false

  constructor(
    private readonly context: TopologyContext,
    private readonly cluster: ScannedCluster,
  ) {}

  /** Handles one SCAN command and returns the next cursor and page of keys. */
  async next([, cursor, ...filters]: Command, options: SendOptions): Promise<Reply> {
    const position = decodeScanPosition(textOf(cursor), this.context.node)
    if (position.futilePasses > MAX_FUTILE_PASSES) throw this.unsettledError('its slots or masters keep changing')
    position.pass ??= await this.beginPass(position, options)
    const keys = await this.readPage(position, position.pass, filters, options)
    if (position.left === 0n && position.secondRound === 'due')
      Object.assign(position, { left: ALL_SLOTS, secondRound: 'begun' })
    return [position.left === 0n ? '0' : encodeScanPosition(position), keys]
  }

  private async beginPass(position: ScanPosition, options: SendOptions): Promise<Pass> {
    const { tracker } = this.context
    const slot = anySlotOf(position.left)
    let map = await this.cluster.readMap(options)
    for (;;) {
      const address = position.halfDone[slot] ?? map.ownerOf(slot)
      if (address === undefined) throw this.unsettledError(`slot ${slot} has no master`)
      const server = this.cluster.serverAt(address)
      const ownership = await this.readOwnership(server, position, options).catch((error: CacheError) => {
        if (position.halfDone[slot] === undefined || !isTransient(error)) throw error
        // The server that this slot was migrating to is unavailable. If it's still a master, throw so that the caller
        // can retry. Otherwise, retrying would never succeed, so continue and rescan the slot on its current owner.
        if (map.masters.includes(address)) throw error
        return undefined
      })
      const held = ownership === undefined ? 0n : position.left & completableBy(ownership, address, position)
      if (ownership !== undefined && (held & slotsFrom(slot)) !== 0n) {
        return {
          address,
          id: ownership.id,
          connectionCount: server.connectionCount,
          runId: position.futilePasses > 0 ? await this.readRunId(server, options) : undefined,
          cursor: '0',
          held,
          leaving: leavingIn(ownership),
        }
      }
      if (tracker.clock.now() + PAUSE >= options.deadline) throw this.unsettledError(`no server claims slot ${slot}`)
      if (position.halfDone[slot] !== undefined) delete position.halfDone[slot]
      else {
        await tracker.pause(PAUSE)
        // Ask the slot's previous owner, which is the first to know where the slot went.
        map = await readSlotMap(server, options, tracker)
      }
    }
  }

  /**
   * Fetches the next SCAN page from the current server and returns its keys. Also updates `position`, the progress of
   * the cluster-wide scan.
   */
  private async readPage(position: ScanPosition, pass: Pass, filters: Command, options: SendOptions): Promise<Reply[]> {
    const { tracker } = this.context
    const server = this.cluster.serverAt(pass.address)
    const halfway = this.halfOf(options)
    let answers: [Reply, SlotOwnership]
    try {
      const page = tracker.request(server, ['SCAN', pass.cursor, ...filters], halfway)
      answers = await Promise.all([page, this.readOwnership(server, position, halfway)])
    } catch (error) {
      if (!isTransient(error) || (await this.cluster.readMap(options)).masters.includes(pass.address)) throw error
      endPass(position, 0n)
      return []
    }
    const [reply, ownership] = answers
    const { next, keys } = pageOf(reply, pass.address)
    const isSameRun =
      server.connectionCount === pass.connectionCount ||
      (pass.runId !== undefined && pass.runId === (await this.readRunId(server, options)))
    const isSameProcess = ownership.id === pass.id && isSameRun
    const leaving = leavingIn(ownership)
    const returned = pass.leaving & ~leaving
    const held = isSameProcess ? pass.held & completableBy(ownership, pass.address, position) & ~returned : 0n
    Object.assign(pass, { cursor: next, held, leaving })
    if (next === '0' || held === 0n) endPass(position, held, ownership.migrating)
    return keys
  }

  /** Allows half of the remaining time, so that if the server hangs, we can still check whether it's been replaced. */
  private halfOf(options: SendOptions): SendOptions {
    return { ...options, deadline: (this.context.tracker.clock.now() + options.deadline) / 2 }
  }

  private async readRunId(server: Server, options: SendOptions): Promise<string | undefined> {
    const info = await this.context.tracker.request(server, ['INFO', 'server'], this.halfOf(options)).catch(() => '')
    return /^run_id:(\w+)/m.exec(textOf(info))?.[1]
  }

  /** If CLUSTER NODES is unavailable, this uses the slot map instead, and adds a second round to `position`. */
  private async readOwnership(server: Server, position: ScanPosition, options: SendOptions): Promise<SlotOwnership> {
    // A scan that has fallen back stays with the slot map, or migrations would seem to keep starting and ending.
    const usesMap = this.isNodesForbidden || position.secondRound !== undefined
    const ownership = usesMap ? undefined : await this.readNodes(server, options)
    if (ownership !== undefined) return ownership
    const map = await readSlotMap(server, options, this.context.tracker)
    if (map.masters.length > 1) position.secondRound ??= 'due'
    return slotOwnershipIn(map, server.name)
  }

  /** Returns what CLUSTER NODES shows, or `undefined` if it's unavailable. */
  private async readNodes(server: Server, options: SendOptions): Promise<SlotOwnership | undefined> {
    try {
      const reply = await this.context.tracker.request(server, ['CLUSTER', 'NODES'], options)
      const ownership = parseSlotOwnership(textOf(reply), server.name)
      if (ownership === undefined) this.isNodesForbidden = true
      return ownership
    } catch (error) {
      const failure = error as CacheError
      if (isSetupError(failure) || (!isForbidden(failure) && failure.code !== 'ERR')) throw error
      // A hosted service also replies with a generic ERR to temporary failures, so the next scan asks again.
      if (isForbidden(failure)) this.isNodesForbidden = true
      return undefined
    }
  }

  private unsettledError(why: string): CacheConnectionError {
    const { node } = this.context
    const text = `the keys of the Redis Cluster ${node} cannot all be listed now, because ${why}: try again later`
    return new CacheConnectionError(text, { node, code: 'TRYAGAIN' })
  }
}

function leavingIn({ migrating }: SlotOwnership): SlotBitmap {
  return [...(migrating?.keys() ?? [])].reduce((slots, slot) => slots | slotsFrom(slot), 0n)
}

/**
 * Returns the slots that scanning this server can complete: those it owns, and those it's importing from a server
 * that's already been scanned.
 */
function completableBy({ owned, importing }: SlotOwnership, address: string, { halfDone }: ScanPosition): SlotBitmap {
  let expected = 0n
  for (const [slot, target] of Object.entries(halfDone)) if (target === address) expected |= slotsFrom(Number(slot))
  return owned | (importing & expected)
}

/**
 * Ends the scan of one server and marks its slots as done. Slots that are migrating away still have to be scanned on
 * their target.
 *
 * @param held - The slots that stayed on the server throughout its scan.
 */
function endPass(position: ScanPosition, held: SlotBitmap, migrating?: SlotOwnership['migrating']): void {
  let done = held
  for (const [slot, target] of migrating ?? []) {
    if ((held & slotsFrom(slot)) === 0n) continue
    done &= ~slotsFrom(slot)
    if (target !== undefined) position.halfDone[slot] = target
  }
  position.left &= ~done
  for (const slot of Object.keys(position.halfDone).map(Number)) {
    if ((position.left & slotsFrom(slot)) === 0n) delete position.halfDone[slot]
  }
  position.futilePasses = done === 0n ? position.futilePasses + 1 : 0
  position.pass = undefined
}

const SETS_OF_SLOTS = new Set(['left', 'held', 'leaving'])

function encodeScanPosition(position: ScanPosition): string {
  return JSON.stringify(position, (name, value) => (SETS_OF_SLOTS.has(name) ? `0x${value.toString(16)}` : value))
}

function decodeScanPosition(cursor: string, node: string): ScanPosition {
  if (cursor === '0') return { left: ALL_SLOTS, halfDone: {}, futilePasses: 0 }
  if (!cursor.startsWith('{'))
    throw new CacheConnectionError(`${node} did not issue this SCAN cursor`, { node, code: 'ERR' })
  return JSON.parse(cursor, (name, value) => (SETS_OF_SLOTS.has(name) ? BigInt(value) : value))
}
