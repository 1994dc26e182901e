/** One operation on values of one size: makes the calls, times them, and checks what they return and store. */
import assert from 'node:assert/strict'
import type { Client } from './clients.js'
import { createUser, type Shape, type User } from './values.js'

/**
 * `warm` and `cold` are `getOrSet` of a stored key and of an absent one. `tagged` and `tagged-set` read and write an
 * entry with two tags. `tagged-cold` is `cold` with one new tag and one shared tag.
 */
export const OPERATIONS = ['get', 'warm', 'cold', 'set', 'tagged', 'tagged-set', 'tagged-cold'] as const
export type Operation = (typeof OPERATIONS)[number]

export interface Slice {
  readonly calls: number
  readonly seconds: number
  /** User and system time of this process, all threads. */
  readonly cpuSeconds: number
}

/** The prefix of the keys that misses write. */
const COLD_PREFIX = 'new:'
/** Matches the server's keys that must be deleted after each slice of misses. */
export const COLD_PATTERN = `*:${COLD_PREFIX}*`

/** Whether every call of the operation loads and stores a new entry. */
export function isMiss(operation: Operation): boolean {
  return operation === 'cold' || operation === 'tagged-cold'
}

/** There are more keys than calls in flight, so that requests are never coalesced. */
const KEYS = 128
/** For each key: a tag of its own, and one that it shares. */
const TAGS: readonly string[][] = Array.from({ length: KEYS }, (_, id) => [`user:${id}`, `team:${id % 8}`])
/** Reading the clock costs as much as a near hit. */
const CALLS_PER_CLOCK_READ = 16
/** With fewer calls, ramp-up and ramp-down would dominate a slice with large values. */
const MIN_CALLS_PER_LANE = 5
/** The keys that are read back after a slice. */
const SAMPLE = 8

/**
 * The number of `tagged-cold` calls in this process. Their keys and new tags are never reused, because mtaio remembers
 * both after they're deleted from the server.
 */
let taggedMisses = 0

export class Workload {
  readonly #values: readonly User[]
  readonly #keys: readonly string[]
  readonly #loaders: readonly (() => Promise<User>)[]
  #loads = 0
  /** The calls of the last slice. */
  #calls = 0
  /** Rotates the values in each `set` slice, so that a lost write is detected. */
  #shift = 0
  /** The serial number of the first key and tag in the last `tagged-cold` slice. */
  #firstSerial = 0

  constructor(
    private readonly client: Client,
    private readonly operation: Operation,
    size: number,
    shape: Shape,
  ) {
    this.#values = Array.from({ length: KEYS }, (_, id) => createUser(id, size, shape))
    this.#keys = this.#values.map(({ id }) => `${operation}:${size}:${id}`)
    this.#loaders = this.#values.map((value) => async () => {
      this.#loads++
      return value
    })
  }

  /** Stores the entries that the read operations expect to find. */
  async fill(): Promise<void> {
    if (isMiss(this.operation) || this.#isWrite) return
    const isTagged = this.operation === 'tagged'
    await Promise.all(
      this.#values.map((value) => this.client.set(this.#keys[value.id], value, isTagged ? TAGS[value.id] : undefined)),
    )
  }

  /**
   * Keeps `inFlight` calls in flight until `ms` have passed or `maxCalls` have been made.
   *
   * @throws Error if a call fails, returns the wrong value, or loads unexpectedly
   */
  async run(inFlight: number, ms: number, maxCalls: number): Promise<Slice> {
    this.client.tune?.(inFlight)
    const call = this.#callOf(this.operation)
    const isRead = !this.#isWrite
    if (!isRead) this.#shift++
    this.#loads = 0
    this.#firstSerial = taggedMisses
    let calls = 0
    let limit = maxCalls
    const cpuBefore = process.cpuUsage()
    const start = performance.now()

    const isOver = (): boolean => calls >= MIN_CALLS_PER_LANE * inFlight && performance.now() - start > ms
    const lane = async (): Promise<void> => {
      while (calls < limit) {
        const index = calls++
        if (calls % CALLS_PER_CLOCK_READ === 0 && isOver()) limit = 0
        const answer = await call(index)
        if (isRead) this.#checkAnswer(index, answer as User | undefined)
      }
    }
    await Promise.all(Array.from({ length: inFlight }, lane))
    // Writes that no caller waits for are part of the work.
    if (this.operation === 'cold') this.#checkAnswer(calls - 1, await this.client.get(this.#keyOf(calls - 1)))

    const seconds = (performance.now() - start) / 1000
    const { user, system } = process.cpuUsage(cpuBefore)
    assert.equal(this.#loads, isMiss(this.operation) ? calls : 0, `the number of loads in ${this.operation}`)
    this.#calls = calls
    if (this.operation === 'tagged-cold') taggedMisses += calls
    return { calls, seconds, cpuSeconds: (user + system) / 1e6 }
  }

  /** Reads the last keys of the last slice back, and compares whole values. @throws Error if one differs */
  async verify(): Promise<void> {
    for (let index = Math.max(0, this.#calls - SAMPLE); index < this.#calls; index++) {
      const key = this.#keyOf(index)
      assert.deepEqual(await this.client.get(key), this.#valueOf(index), `${key} has another value`)
    }
  }

  get #isWrite(): boolean {
    return this.operation === 'set' || this.operation === 'tagged-set'
  }

  #callOf(operation: Operation): (index: number) => Promise<unknown> {
    const { client } = this
    switch (operation) {
      case 'warm':
      case 'cold':
        return (index) => client.getOrSet(this.#keyOf(index), this.#loaders[index % KEYS])
      case 'tagged-cold':
        return (index) => client.getOrSet(this.#keyOf(index), this.#loaders[index % KEYS], this.#missTagsOf(index))
      case 'set':
        return (index) => client.set(this.#keyOf(index), this.#valueOf(index))
      case 'tagged-set':
        return (index) => client.set(this.#keyOf(index), this.#valueOf(index), TAGS[index % KEYS])
      case 'tagged':
      case 'get':
        return (index) => client.get(this.#keyOf(index))
    }
  }

  /** Compares the first and the last field only: comparing all would take longer than the call. */
  #checkAnswer(index: number, answer: User | undefined): void {
    const { id, bio } = this.#valueOf(index)
    if (answer?.id !== id || answer.bio.length !== bio.length) {
      throw new Error(`${this.#keyOf(index)} returned ${answer === undefined ? 'nothing' : 'another value'}`)
    }
  }

  /** The new tag contains `COLD_PREFIX`, so that the keys that track it are deleted along with the entry. */
  #missTagsOf(index: number): string[] {
    const [, sharedTag] = TAGS[index % KEYS]
    return [`order:${COLD_PREFIX}${this.#firstSerial + index}`, sharedTag]
  }

  #keyOf(index: number): string {
    if (this.operation === 'tagged-cold') return `${COLD_PREFIX}order:${this.#firstSerial + index}`
    return this.operation === 'cold' ? COLD_PREFIX + index : this.#keys[index % KEYS]
  }

  #valueOf(index: number): User {
    return this.#values[(index + this.#shift) % KEYS]
  }
}
