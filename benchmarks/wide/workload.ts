/** The form in which operations are written, and the helpers that they share. */
import { isDeepStrictEqual } from 'node:util'
import type { Client } from './client.js'

export interface Input {
  readonly value: unknown
  /** One key per slot. Calls in flight never share a slot, so no client can merge them. */
  readonly keys: readonly string[]
  /** The keys of each slot's batch. */
  readonly batches: readonly string[][]
}

export interface Workload {
  /** The call that's timed. */
  call(slot: number): Promise<unknown>
  /** Makes that call outside of the timing, and rejects if its result or its effect is wrong. */
  check(slot: number): Promise<void>
}

/** Stores the entries that an operation needs, and returns its workload. */
export type Operation = (client: Client, input: Input) => Promise<Workload>

/** Unlike `assert.deepEqual`, this doesn't print the values, which can take a megabyte. */
export function expectEqual(actual: unknown, expected: unknown, subject: string): void {
  if (!isDeepStrictEqual(actual, expected)) throw new Error(`${subject} is wrong`)
}

/** A workload whose call always has the same result. */
export function returning(expected: unknown, call: Workload['call']): Workload {
  return { call, check: async (slot) => expectEqual(await call(slot), expected, 'the result') }
}

export function entriesOf(keys: readonly string[], value: unknown): Map<string, unknown> {
  return new Map(keys.map((key) => [key, value]))
}
