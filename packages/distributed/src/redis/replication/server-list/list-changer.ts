/**
 * Moves the *stored list* (`../../format/server-list.ts`) toward this client's own if the application has asked for that,
 * and keeps each server's copy of it up to date. All of this runs in the background, and any client can complete a step
 * that another has announced.
 */
import { LONG_AGO } from '@mtaio/core/engine'
import { createResolvedNote, type MissedWriteNote, restartNoteFor } from '../../format/note.js'
import {
  afterStep,
  contentFor,
  isRemoval,
  isSameList,
  LIST_LEASE,
  listCopyIn,
  outranks,
  type ServerList,
  STEP_NOTICE,
  type StoredList,
  stepToward,
  storedListKeyOf,
  wishTimeOf,
} from '../../format/server-list.js'
import type { ServerSet } from '../../operations/server-set.js'
import { changeDocument } from '../../per-server/documents/documents.js'
import { storeNote } from '../../per-server/documents/store-note.js'
import type { Server } from '../../per-server/server.js'
import { forgetEarlierUse, removeLeftovers } from './leftovers.js'

/** How long to wait after an attempt that failed, or found the servers unready for a step, in ms. */
const RETRY_AFTER = 1000

/** A change of the stored list that this client is about to announce. */
interface Step {
  readonly stored: StoredList
  readonly target: ServerList
  /** The servers of the stored list. */
  readonly current: readonly Server[]
  /**
   * Whether a removal goes ahead without a resync. No client is left that could resync the remaining servers, so a dead
   * one would otherwise block its own removal forever.
   */
  readonly isOverdue: boolean
}

export class ListChanger {
  #running: Promise<void> | undefined
  /** In ms on the monotonic clock. */
  #retryAt = LONG_AGO

  constructor(private readonly servers: ServerSet) {}

  runIfNeeded(): void {
    const { deps, isClosed } = this.servers
    if (this.#running !== undefined || isClosed || deps.clock.now() < this.#retryAt) return
    // Start in a later microtask, because the work calls this method again whenever it learns something.
    this.#running = Promise.resolve()
      .then(() => this.#advance())
      .catch(() => false)
      .then((isDone) => {
        this.#running = undefined
        if (!isDone) this.#retryAt = deps.clock.now() + RETRY_AFTER
      })
  }

  /** Gives the current change a moment to finish, so that short-lived processes make progress too. */
  close(): Promise<void> | undefined {
    const { timers, deps, lists } = this.servers
    if (this.#running === undefined) return undefined
    const isSteady = lists.stored?.wish === undefined && isSameList(lists.stored?.list, lists.wanted)
    if (isSteady && this.#behind.length === 0) return undefined
    return timers.until(deps.clock.now() + RETRY_AFTER, this.#running, undefined)
  }

  /** Makes the change that's due, if any. Resolves to `false` if it has to be tried again. */
  async #advance(): Promise<boolean> {
    const { lists, time } = this.servers
    if (lists.lacksServer) return true
    const stored = lists.stored!
    const { list, next, wish, wishedAt } = stored
    const { wanted } = lists
    const now = Math.floor(time.now())
    if (next !== undefined) return now < next.at ? this.#store(stored) : this.#completeStep(stored)
    const isContent = isSameList(list, wanted)
    if (!isContent && lists.isRequested && (await this.#announceIfReady(stored))) return true
    if (lists.stored !== stored) return true
    // Leave another client's wish for a moment, or the two would keep overwriting each other. A client of one server
    // can't: it may not read the list again before that wish is granted.
    const isRecent = now < wishedAt + LIST_LEASE && wanted.ids.length > 1
    const own = isContent ? undefined : this.#wishFor(list)
    const objects = wish !== undefined && !isSameList(own, wish) && !isRecent && !this.#accepts(list, wish)
    if (objects || (own !== undefined && wish === undefined))
      return this.#store({ ...stored, wish: own, wishedAt: Math.max(now, wishedAt + 1) })
    return (await this.#store(stored)) && (isContent || !lists.isRequested)
  }

  /** Returns what this client wishes for while it has another list than `list`, and can't announce a step. */
  #wishFor(list: ServerList): ServerList | undefined {
    const { lists } = this.servers
    const canCopy = this.#canCopy(list)
    const target = stepToward(list, lists.wanted, canCopy)
    if (!isRemoval(list, target) && !isRemoval(list, lists.wanted)) return lists.wanted
    // A client that can resync the remaining servers keeps waiting for that.
    return canCopy ? undefined : target
  }

  /** Whether this client reaches every listed server, as a resync requires. */
  #canCopy(list: ServerList): boolean {
    const servers = [...this.servers.lists.serversOf(list).values()]
    return servers.length === list.ids.length && servers.every(({ isUp }) => isUp)
  }

  /** Whether this client has no objection to another client's wish. */
  #accepts(list: ServerList, wish: ServerList): boolean {
    const { lists } = this.servers
    if (isRemoval(list, wish)) {
      // That wish gives up on the servers' entries, which this client may still be able to copy.
      const known = lists.serversOf(list)
      return list.ids.every((id) => wish.ids.includes(id) || known.get(id)?.isUp !== true)
    }
    // The application keeps a server in its list until that server has been removed.
    const { ids, replicationFactor } = lists.wanted
    const hasFactor = wish.replicationFactor === Math.min(replicationFactor, wish.ids.length)
    return !lists.isRequested && hasFactor && wish.ids.every((id) => ids.includes(id))
  }

  /** Announces the next step if it's due and safe. */
  async #announceIfReady(stored: StoredList): Promise<boolean> {
    const { lists, notes, wanted, all } = this.servers
    const step = this.#planStep(stored)
    if (step === undefined) return false
    // Servers that aren't listed yet aren't polled, and may know of a later state.
    const unread = wanted.filter((server) => !all.includes(server))
    await Promise.all(unread.map((server) => server.timeCheck.join().answered.then(() => lists.read(server))))
    await notes.pollNow()
    const servers = [...lists.serversOf(step.target).values()]
    if (!this.#isReady(step, servers)) return false
    await this.#prepare(step, servers)
    return this.#isReady(step, servers) && this.#announce(step, servers)
  }

  /** Returns the next step toward this client's list, if one is due. */
  #planStep(stored: StoredList): Step | undefined {
    const { lists, time } = this.servers
    const { list, wish, wishedAt } = stored
    const canCopy = this.#canCopy(list)
    const target = stepToward(list, lists.wanted, canCopy)
    const shrinks = isRemoval(list, target)
    const isGranted = isSameList(wish, shrinks ? target : lists.wanted) && time.now() >= wishedAt + wishTimeOf(list)
    // A removal may begin with a step that only adds replicas.
    const isDue = shrinks || isRemoval(list, lists.wanted) || isGranted
    if (!isDue || target.ids.length === 0) return undefined
    return { stored, target, current: [...lists.serversOf(list).values()], isOverdue: shrinks && isGranted && !canCopy }
  }

  /** Whether the step is safe right now, so check again after each wait. `servers` are those of its target. */
  #isReady({ stored, target, isOverdue }: Step, servers: readonly Server[]): boolean {
    const { lists, wanted } = this.servers
    return (
      this.#isCurrent(stored) &&
      lists.isRequested &&
      wanted.every((server) => lists.hasRead(server) || (isOverdue && !server.isUp)) &&
      servers.length === target.ids.length &&
      servers.every(({ isUp }) => isUp) &&
      this.#obstaclesTo(stored, target).every(({ isAbandoned }) => isOverdue && isAbandoned)
    )
  }

  #isCurrent(stored: StoredList): boolean {
    return this.servers.lists.stored === stored && !this.servers.isClosed
  }

  /** Removes the data that the servers must not serve under the new list. */
  async #prepare({ stored, target, current, isOverdue }: Step, listed: readonly Server[]): Promise<void> {
    const { servers } = this
    for (const server of listed) {
      if (!current.includes(server)) await forgetEarlierUse(servers, server)
      // Clients of one server don't read the notes that would keep them from using its stale values.
      const staleUntil = isOverdue && target.ids.length === 1 ? servers.notes.missedUntil(server) : 0
      await removeLeftovers(servers, server, stored.list, staleUntil, () => this.#isCurrent(stored))
    }
    await servers.notes.pollNow()
  }

  async #announce(step: Step, servers: readonly Server[]): Promise<boolean> {
    const { discards, time } = this.servers
    const { stored, target } = step
    const obstacles = this.#obstaclesTo(stored, target)
    if (obstacles.length > 0) {
      // A server that has missed writes may be the only one that a later client reaches, so it needs the notes too.
      const errors = await Promise.all(obstacles.flatMap((note) => servers.map((server) => storeNote(server, note))))
      if (errors.some(Boolean) || !this.#isReady(step, servers)) return false
      discards.onEarlyRemoval(stored.list.ids.filter((id) => !target.ids.includes(id)))
    }
    await this.#store({ ...stored, next: { list: target, at: Math.ceil(time.now()) + STEP_NOTICE } })
    return true
  }

  /** Returns the notes that say that a remaining server lacks entries. After a step, it may be a key's only source. */
  #obstaclesTo({ list, previous }: StoredList, target: ServerList): MissedWriteNote[] {
    const { notes, notePublisher } = this.servers
    // Clients of one server neither read nor resolve notes.
    if (list.ids.length === 1) return []
    // A rollback needn't wait for the resync, which may have lost its clients. The original copies are still there.
    const isRollback = target.ids.length < list.ids.length && previous?.every((id) => target.ids.includes(id))
    const remaining = this.#namesOf(list.ids.filter((id) => target.ids.includes(id)))
    const isObstacle = (note: MissedWriteNote | undefined): note is MissedWriteNote =>
      note?.servers.some((id) => remaining.includes(id)) === true &&
      !(isRollback && note.writer === resyncNoteFor([], 0).writer)
    return [...notes.unsettled, notePublisher.standing].filter(isObstacle)
  }

  /** Requests the resync before any client uses the new list, because a key's new first replica may still lack it. */
  async #completeStep(stored: StoredList): Promise<boolean> {
    const { lists, time } = this.servers
    const { list, at } = stored.next!
    const servers = [...lists.serversOf(list).values()].filter(({ isUp }) => isUp)
    if (stored.list.replicationFactor === 1 && list.replicationFactor > 1) {
      const failures = await Promise.all(servers.map(({ restartCheck }) => restartCheck.acceptRecords()))
      if (failures.some(Boolean)) return false
    }
    const resync = resyncNoteFor(this.#namesOf(list.ids), at)
    const note = list.ids.length > 1 ? resync : createResolvedNote(resync, time.now())
    const errors = await Promise.all(servers.map((server) => storeNote(server, note)))
    if (servers.length > 0 && !errors.includes(undefined)) return false
    return this.#store(afterStep(stored))
  }

  /** Translates listed IDs to this client's own, which notes use. */
  #namesOf(ids: readonly string[]): string[] {
    const { lists, connected } = this.servers
    return ids.map((id) => connected.find((server) => lists.idOf(server) === id)?.id ?? id)
  }

  /** Follows a state unless it's outdated, and stores the latest one on each server that lacks it. */
  async #store(stored: StoredList): Promise<boolean> {
    const { lists } = this.servers
    if (outranks(stored, lists.stored)) {
      lists.stored = stored
      lists.follow()
    }
    return !(await Promise.all(this.#behind.map((server) => this.#storeOn(server)))).includes(false)
  }

  /** The reachable servers that lack the latest state. */
  get #behind(): Server[] {
    const { lists, connected } = this.servers
    return connected.filter((server) => server.isUp && lists.isBehind(server))
  }

  async #storeOn(server: Server): Promise<boolean> {
    const { lists, deps } = this.servers
    let latest: ReturnType<typeof listCopyIn>
    const error = await changeDocument(server, storedListKeyOf(deps.root), (content) => {
      latest = listCopyIn(content)
      lists.learn(server, latest)
      if (!outranks(lists.stored!, latest?.stored)) return undefined
      latest = { stored: lists.stored!, self: lists.idOf(server) }
      return { content: contentFor(latest), ttl: 0 }
    })
    if (error === undefined) lists.learn(server, latest)
    return error === undefined
  }
}

/** Creates the restart note that has a new list's servers resynced. Each step replaces the previous step's note. */
function resyncNoteFor(servers: readonly string[], at: number): MissedWriteNote {
  return { ...restartNoteFor('the server list', at), servers }
}
