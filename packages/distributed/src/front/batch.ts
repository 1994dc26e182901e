/** Calls for many keys, each of which may fail by itself. A large call runs in windows, so that its memory is bounded. */
import { type MaybePromise, quoted } from '@mtaio/core/engine'
import { CacheBatchError, CacheConnectionError } from '@mtaio/exceptions'
import type { StoreCall } from '../store/cache-store.js'
import { isAnswer } from '../store/outcome.js'
import type { ClientState } from './client.js'

/** This many keys of one call are with the store at a time. Each takes a few kilobytes meanwhile. */
export const WINDOW_SIZE = 2048

export function windowsOf(keys: readonly string[], size = WINDOW_SIZE): (readonly string[])[] {
  const windows: (readonly string[])[] = []
  for (let from = 0; from < keys.length; from += size) windows.push(keys.slice(from, from + size))
  return windows
}

/** Returns a `CacheBatchError` that names the keys that failed and those that did not; if there was only one key, that key's error. */
export function batchError(operation: string, succeeded: string[], failed: Map<string, unknown>): unknown {
  const [key, cause] = failed.entries().next().value!
  const count = succeeded.length + failed.size
  if (count === 1) return cause
  const text = `${operation}: ${failed.size} of ${count} keys failed, the first was ${quoted(key)}: ${(cause as Error)?.message}`
  return new CacheBatchError(text, { succeeded, failed, cause })
}

/** The errors of a batch, by key. An error with its stack and its cause takes kilobytes, so keys that fail alike share one. */
export class Failures {
  readonly byKey = new Map<string, unknown>()
  readonly #byMessage = new Map<string, CacheConnectionError>()

  add(key: string, error: unknown): void {
    const isShared = error instanceof CacheConnectionError && error.key === undefined
    if (isShared && !this.#byMessage.has(error.message)) this.#byMessage.set(error.message, error)
    this.byKey.set(key, isShared ? this.#byMessage.get(error.message) : error)
  }
}

/** The results of a read of many keys, window by window. */
export class Batch<R> {
  readonly #results = new Map<string, R>()
  readonly #failures = new Failures()

  /** @param call - the limits of the next window */
  constructor(
    private readonly client: ClientState,
    public call: StoreCall,
  ) {}

  #note(key: string, result: PromiseSettledResult<R>): void {
    if (result.status === 'fulfilled') this.#results.set(key, result.value)
    else this.#failures.add(key, result.reason)
  }

  /** @throws what `batchError` returns, if a key has failed */
  finish(operation: string): Map<string, R> {
    const [results, failed] = [this.#results, this.#failures.byKey]
    if (failed.size > 0) throw batchError(operation, [...results.keys()], failed)
    return results
  }

  /** Takes the results of a window. The next window has the time of a call again, unless the store has answered for no key. */
  add(keys: readonly string[], results: readonly PromiseSettledResult<R>[]): void {
    for (const [index, key] of keys.entries()) this.#note(key, results[index]!)
    if (results.every((each) => each.status === 'rejected' && !isAnswer(each.reason))) return
    this.call = { ...this.call, deadline: this.client.store.clock.now() + this.call.timeout }
  }
}

/** Calls `run` for each key: at once for the first window, and for each further one when the one before has ended. */
export async function inBatch<R>(
  operation: string,
  keys: readonly string[],
  batch: Batch<R>,
  run: (key: string, call: StoreCall) => MaybePromise<R>,
): Promise<Map<string, R>> {
  for (const window of windowsOf(keys)) {
    if (batch.call.signal?.aborted) throw batch.call.signal.reason
    batch.add(window, await Promise.allSettled(window.map((key) => run(key, batch.call))))
  }
  return batch.finish(operation)
}
