/**
 * Moves the *stored list* (`../../format/server-list.ts`) toward this client's own, and keeps each server's copy of it up
 * to date. All of this runs in the background, and any client can continue where another has left off.
 */
import { LONG_AGO } from '@mtaio/core/engine'
import { createResolvedNote, type MissedWriteNote, restartNoteFor } from '../../format/note.js'
import {
  afterStep,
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
import { changeDocument } from '../../per-server/documents/documents.js'
import { storeNote } from '../../per-server/documents/store-note.js'
import type { Replica } from '../../per-server/replica.js'
import type { ReplicaSet } from '../../replicas/replica-set.js'
import { forgetEarlierUse, removeMisplaced } from './leftovers.js'

/** How long to wait after an attempt that failed, or found the servers unready for a step, in ms. */
const RETRY_AFTER = 1000

export class ListChanger {
  #running: Promise<void> | undefined
  /** In ms on the monotonic clock. */
  #retryAt = LONG_AGO

  constructor(private readonly replicas: ReplicaSet) {}

  runIfNeeded(): void {
    const { deps, isClosed } = this.replicas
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
    const { timers, deps, lists } = this.replicas
    const isSteady = lists.stored?.wish === undefined && isSameList(lists.stored?.list, lists.wanted)
    if (isSteady || this.#running === undefined) return undefined
    return timers.until(deps.clock.now() + RETRY_AFTER, this.#running, undefined)
  }

  /** Makes the change that's due, if any. Resolves to `false` if it has to be tried again. */
  async #advance(): Promise<boolean> {
    const { lists, time } = this.replicas
    const stored = lists.stored!
    const { list, next, wish, wishedAt } = stored
    const { wanted } = lists
    const now = Math.floor(time.now())
    if (next !== undefined) return now < next.at ? this.#store(stored) : this.#completeStep(stored)
    const isContent = isSameList(list, wanted)
    if (!isContent && (await this.#announceIfReady(stored))) return true
    if (lists.stored !== stored) return true
    // Leave another client's wish for a moment, or the two would keep overwriting each other. A client of one server
    // can't: it may not read the list again before that wish is granted.
    const isRecent = now < wishedAt + LIST_LEASE && wanted.ids.length > 1
    const objects = wish !== undefined && !isSameList(wish, wanted) && !isRecent
    const canWish = !isContent && lists.serversOf(list).size === list.ids.length
    if (objects || (canWish && wish === undefined))
      return this.#store({ ...stored, wish: canWish ? wanted : undefined, wishedAt: Math.max(now, wishedAt + 1) })
    return (await this.#store(stored)) && isContent
  }

  /** Announces the next step if it's due and safe. */
  async #announceIfReady(stored: StoredList): Promise<boolean> {
    const { replicas } = this
    const { lists, time } = replicas
    const { list, wish, wishedAt } = stored
    const current = [...lists.serversOf(list).values()]
    const canCopy = current.length === list.ids.length && current.every(({ isUp }) => isUp)
    const target = stepToward(list, lists.wanted, canCopy)
    const isRemoval = target.ids.length < list.ids.length
    const isGranted = isSameList(wish, lists.wanted) && time.now() >= wishedAt + wishTimeOf(list)
    if (!(isRemoval || isGranted) || target.ids.length === 0) return false

    // Servers that aren't listed yet aren't polled, and may know of a later state.
    const unread = replicas.wanted.filter((server) => !replicas.all.includes(server))
    await Promise.all(unread.map((server) => server.timeCheck.join().answered.then(() => lists.read(server))))
    await replicas.notes.pollNow()
    const servers = [...lists.serversOf(target).values()]
    const isUnchanged = (): boolean => lists.stored === stored && !replicas.isClosed
    const isReady = (): boolean =>
      isUnchanged() &&
      lists.refusal === undefined &&
      replicas.wanted.every((server) => lists.hasRead(server)) &&
      servers.length === target.ids.length &&
      servers.every(({ isUp }) => isUp) &&
      this.#areComplete(stored, target)
    if (!isReady()) return false

    for (const server of servers) {
      if (!current.includes(server)) await forgetEarlierUse(replicas, server)
      await removeMisplaced(replicas, server, list, isUnchanged)
    }
    await replicas.notes.pollNow()
    if (!isReady()) return false
    await this.#store({ ...stored, next: { list: target, at: Math.ceil(time.now()) + STEP_NOTICE } })
    return true
  }

  /** Whether the servers that remain have all their entries. After a step, one of them may hold a key's only copy. */
  #areComplete({ list, previous }: StoredList, target: ServerList): boolean {
    const { notes, notePublisher } = this.replicas
    // Clients of one server neither read nor resolve notes.
    if (list.ids.length === 1) return true
    // A rollback needn't wait for the resync, which may have lost its clients. The original copies are still there.
    const isRollback = target.ids.length < list.ids.length && previous?.every((id) => target.ids.includes(id))
    const remaining = this.#namesOf(list.ids.filter((id) => target.ids.includes(id)))
    const isObstacle = (note: MissedWriteNote | undefined): boolean =>
      note?.servers.some((id) => remaining.includes(id)) === true &&
      !(isRollback && note.writer === resyncNoteFor([], 0).writer)
    return ![...notes.unsettled, notePublisher.standing].some(isObstacle)
  }

  /** Requests the resync before any client uses the new list, because a key's new first replica may still lack it. */
  async #completeStep(stored: StoredList): Promise<boolean> {
    const { lists, time } = this.replicas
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
    const { lists, connected } = this.replicas
    return ids.map((id) => connected.find((server) => lists.idOf(server) === id)?.id ?? id)
  }

  /** Follows a state unless it's outdated, and stores the latest one on each server that lacks it. */
  async #store(stored: StoredList): Promise<boolean> {
    const { lists, connected } = this.replicas
    if (outranks(stored, lists.stored)) {
      lists.stored = stored
      lists.follow()
    }
    const behind = connected.filter((server) => server.isUp && lists.isBehind(server))
    return !(await Promise.all(behind.map((server) => this.#storeOn(server)))).includes(false)
  }

  async #storeOn(server: Replica): Promise<boolean> {
    const { lists, deps } = this.replicas
    let latest: ReturnType<typeof listCopyIn>
    const error = await changeDocument(server, storedListKeyOf(deps.root), (content) => {
      latest = listCopyIn(content)
      lists.learn(server, latest)
      if (!outranks(lists.stored!, latest?.stored)) return undefined
      latest = { stored: lists.stored!, self: lists.idOf(server) }
      return { content: latest, ttl: 0 }
    })
    if (error === undefined) lists.learn(server, latest)
    return error === undefined
  }
}

/** Creates the restart note that has a new list's servers resynced. Each step replaces the previous step's note. */
function resyncNoteFor(servers: readonly string[], at: number): MissedWriteNote {
  return { ...restartNoteFor('the server list', at), servers }
}
