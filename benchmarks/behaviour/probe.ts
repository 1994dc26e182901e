/** The type and shared helpers for probes. A probe is a small experiment that reveals one behavior of a library. */
import type { FakeTime } from './fake-time.js'
import type { Library, Subject } from './library.js'

export interface Probe {
  /** Identifies the probe in `--only` and in the stored results. */
  readonly id: string
  /** The row label in the results table. */
  readonly title: string
  /** Whether the probe uses a fake clock, which it advances manually. */
  readonly fakeTime?: boolean
  /** Whether the probe tests that the process exits on its own. */
  readonly exits?: boolean
  /** Returns the text of the table cell, or `undefined` if the library lacks a required method. */
  run(library: Library, time: FakeTime): Promise<string | undefined>
}

/** The outcome of a call. */
export type Outcome = Answered | Threw
interface Answered {
  readonly value: unknown
}
interface Threw {
  readonly error: Error
  readonly value?: undefined
}

export async function outcomeOf(call: () => unknown): Promise<Outcome> {
  try {
    return { value: await call() }
  } catch (error) {
    return { error: error instanceof Error ? error : new Error(String(error)) }
  }
}

export const threw = (outcome: Outcome): outcome is Threw => 'error' in outcome

/** Stores a value with `set`, or with `getOrSet` if the library has no `set`. */
export async function put(subject: Subject, key: string, value: unknown, ttl?: number): Promise<void> {
  if (subject.set) await subject.set(key, value, ttl)
  else await subject.getOrSet!(key, () => value)
}

class Absent extends Error {}

/** Returns the cached value, or `undefined` on a miss. */
export async function cachedValue(subject: Subject, key: string): Promise<unknown> {
  if (subject.get) return (await subject.get(key)) ?? undefined
  try {
    return await subject.getOrSet!(key, () => {
      throw new Absent('nothing is held')
    })
  } catch (error) {
    if (error instanceof Absent || (error as Error).cause instanceof Absent) return undefined
    throw error
  }
}

/** Creates a loader that stays pending until the probe calls `finish`. */
export function slowLoad(): { load: () => Promise<unknown>; finish(value: unknown): void; began: Promise<void> } {
  let finish = (_value: unknown): void => {}
  let begin = (): void => {}
  const answer = new Promise<unknown>((resolve) => {
    finish = resolve
  })
  const began = new Promise<void>((resolve) => {
    begin = resolve
  })
  const load = () => {
    begin()
    return answer
  }
  return { load, finish: (value) => finish(value), began }
}

/** Converts milliseconds to the library's TTL unit. */
export const inUnit = (library: Library, ms: number): number => (library.unit === 's' ? ms / 1000 : ms)

/** Opens a cache and stores `v` under `k`. The TTL is passed to `set` if possible, and otherwise to the cache. */
export async function openWithTtl(library: Library, ttl: number, time: FakeTime): Promise<Subject> {
  if (library.ttl === 'cache') {
    const subject = await library.open!({ ttl }, time)
    await put(subject, 'k', 'v')
    return subject
  }
  const subject = await library.open!({ ttl: inUnit(library, 60_000) }, time)
  await put(subject, 'k', 'v', ttl)
  return subject
}

export function sleep(ms: number): Promise<void>
export function sleep<T>(ms: number, answer: T): Promise<T>
export function sleep(ms: number, answer?: unknown): Promise<unknown> {
  return new Promise((resolve) => setTimeout(() => resolve(answer), ms))
}
