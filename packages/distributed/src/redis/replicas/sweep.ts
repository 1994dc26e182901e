/**
 * Frees the memory of what an invalidation has left behind, in the background. Nothing depends on it but memory: these records are
 * invisible already, and most of them expire by themselves.
 *
 * A sweep walks over a namespace on each server and removes the records that are invalid. It also gives a TTL to the markers that have
 * none and that no record without a TTL needs any more. It marks these first; a write during the walk resets the mark, so a marker
 * that a new record needs is left alone.
 */

import { keptUntil, NO_TAGS } from '../format/envelope.js'
import { type KeySpace, parseKey, spaceAt, unusedKeyBeside } from '../format/keys.js'
import { decodeMarker, INVALIDATION_TTL } from '../format/marker.js'
import { Action, markerStep } from '../format/plan.js'
import { makeVersion } from '../format/version.js'
import type { Call } from '../server/call.js'
import type { Write } from '../server/format.js'
import type { Replica } from '../server/replica.js'
import { readRecord } from './read.js'
import { removalOf } from './removal.js'
import type { ReplicaSet } from './replica-set.js'
import { pauseAfter, readAll, scanServer } from './walk.js'

/** Namespaces that may wait for their sweep. With more, the whole cache is swept instead. */
const MAX_WAITING = 1000
/** Markers that one walk looks after, which bounds its memory. With more, another one follows. */
const MAX_MARKERS = 200_000
/** Between two sweeps lies so many times the duration of the first, and a second at least. */
const REST = { times: 4, least: 1000 }

export class Sweeper {
  /** How many records the last sweep has looked at. */
  lastCount = 0
  readonly #waiting = new Map<string, KeySpace>()
  #isRunning = false

  constructor(private readonly replicas: ReplicaSet) {}

  /** Sweeps a namespace and those within it soon. One walk at a time: a server has to look at all its keys for each. */
  request(space: KeySpace): void {
    if (this.#waiting.size >= MAX_WAITING) {
      this.#waiting.clear()
      return this.request(spaceAt(space.root, ''))
    }
    this.#waiting.set(space.path, space)
    if (!this.#isRunning) void this.#run()
  }

  async #run(): Promise<void> {
    const { replicas } = this
    const { clock } = replicas.deps
    this.#isRunning = true
    while (this.#waiting.size > 0 && !replicas.isClosed) {
      const began = clock.now()
      const spaces = [...this.#waiting.values()]
      this.#waiting.clear()
      for (const space of spaces) {
        for (const replica of replicas.sources) {
          // What is left is invisible, and the next sweep finds it.
          if (replica.isUp) await this.#sweep(replica, space).catch(() => undefined)
        }
      }
      const rest = Math.max(REST.least, REST.times * (clock.now() - began))
      await new Promise<void>((resolve) => void clock.setTimer(resolve, rest))
    }
    this.#isRunning = false
  }

  async #sweep(replica: Replica, space: KeySpace): Promise<void> {
    const { replicas } = this
    const id = 1 + Math.floor(replicas.deps.random() * 0xffff_ffff)
    const neededUntil = await this.#markImmortals(replica, space, id)
    let count = 0
    for await (const keys of scanServer(replicas, replica, space.patternBelow, this.#call)) {
      await Promise.all(keys.map((key) => this.#sweepRecord(replica, key, neededUntil)))
      count += keys.length
      await pauseAfter(replicas, keys.length)
      if (replicas.isClosed) return
    }
    this.lastCount = count
    const unneeded = [...neededUntil].filter(([, until]) => until < Number.POSITIVE_INFINITY)
    for (let from = 0; from < unneeded.length; from += 256) {
      const end = ([marker, until]: [string, number]): Promise<unknown> => {
        const ttl = Math.max(0, Math.ceil(until - replicas.time.now())) + INVALIDATION_TTL
        return replica.store(() => sweepStep(Action.endSweep, space, marker, id, ttl))
      }
      await Promise.all(unneeded.slice(from, from + 256).map(end))
      await pauseAfter(replicas, 256)
    }
    if (neededUntil.size >= MAX_MARKERS && unneeded.length > 0) this.request(space)
  }

  /** Marks the markers that never expire, and returns them. */
  async #markImmortals(replica: Replica, space: KeySpace, id: number): Promise<Map<string, number>> {
    const { replicas } = this
    const marked = new Map<string, number>()
    for await (const keys of scanServer(replicas, replica, space.markerPattern, this.#call)) {
      const own = keys.filter((key) => space.ownsMarker(key))
      const values = await readAll(replicas, replica, own, this.#call())
      const immortals = own.filter((key) => decodeMarker(values.get(key)!)?.keptUntil === Number.POSITIVE_INFINITY)
      await Promise.all(immortals.map((key) => replica.store(() => sweepStep(Action.beginSweep, space, key, id, 0))))
      for (const key of immortals) marked.set(key, 0)
      await pauseAfter(replicas, own.length)
      if (replicas.isClosed || marked.size >= MAX_MARKERS) break
    }
    return marked
  }

  /** Removes a record if it is invalid. Else it notes until when the record needs its markers. */
  async #sweepRecord(replica: Replica, key: string, neededUntil: Map<string, number>): Promise<void> {
    const { replicas } = this
    const parsed = parseKey(replicas.deps.root, key)
    if (parsed?.kind !== 'entry') return
    const space = spaceAt(replicas.deps.root, parsed.path)
    const request = { space, name: parsed.name, key, isHeadOnly: true, mustKnow: true, from: replica }
    const { record, state } = await readRecord(replicas, request, this.#call())
    if (record === undefined || record.isTombstone || record.owner !== space.owner) return
    if (state === 'invalidated' || state === 'unvouched') {
      await replica.store(() => removalOf(replicas, key, record.version))
      return
    }
    for (const marker of replicas.formats.current.stampingKeys(space, key, record)) {
      const until = neededUntil.get(marker)
      if (until !== undefined) neededUntil.set(marker, Math.max(until, keptUntil(record)))
    }
  }

  readonly #call = (): Call => {
    const call = this.replicas.call()
    return { ...call, quorums: { ...call.quorums, read: 1 } }
  }
}

function sweepStep(action: Action, space: KeySpace, marker: string, id: number, ttl: number): Write {
  const isTag = space.isTagMarker(marker)
  const markers = { spaces: isTag ? NO_TAGS : [marker], tags: isTag ? [marker] : NO_TAGS, watched: NO_TAGS }
  return markerStep(action, unusedKeyBeside(marker), makeVersion(0, 0, id), markers, ttl)
}
