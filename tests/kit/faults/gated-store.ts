/**
 * A SQLite-backed `StoreCache` whose store calls pass through a gate first, so that a test can count, delay, reorder,
 * or fail them.
 */
import { setImmediate } from 'node:timers/promises'
import { onTestFinished } from 'vitest'
import { type CacheStore, StoreCache, type StoreCacheOptions } from '../../../packages/distributed/src/index.js'
import { openFile, storeOf, tempPath } from '../clients/cache-files.js'

export interface GatedCall {
  readonly method: string
  /** The first argument: for most methods, the key. */
  readonly subject: unknown
}

const GATED = ['read', 'write', 'fill', 'remove', 'replace', 'touch', 'increment', 'commit', 'invalidate', 'lease']

export async function turnsOfTheLoop(count: number): Promise<void> {
  for (let turn = 0; turn < count; turn++) await setImmediate()
}

export function randomBelow(seed: number): (bound: number) => number {
  let state = seed
  return (bound) => {
    state = (Math.imul(state, 1103515245) + 12345) >>> 0
    return (state >>> 16) % bound
  }
}

interface GatedOptions extends Omit<StoreCacheOptions, 'store'> {
  readonly maxBytes?: string
  /** The file, for caches that share one. */
  readonly path?: string
  /** Sends a call that has passed the gate, and may repeat it or lose its answer. */
  readonly deliver?: (method: string, send: () => Promise<unknown>, subject: unknown) => Promise<unknown>
}

/** @param gate - Runs before each gated call. The call waits for its result, and fails if the result rejects. */
export function openGatedCache(
  gate?: (call: GatedCall) => unknown,
  { maxBytes, path = tempPath(), deliver = (_, send) => send(), ...options }: GatedOptions = {},
): { cache: StoreCache; calls: GatedCall[] } {
  const { clock } = options
  const inner = storeOf(openFile(path, { maxBytes, clock }))
  const calls: GatedCall[] = []
  const store: CacheStore = {
    clock: inner.clock,
    now: () => inner.now(),
    start: (call) => inner.start(call),
    watch: (listener) => inner.watch!(listener),
    close: () => undefined,
    namespace(names) {
      const space: any = inner.namespace(names)
      let increments: Promise<unknown> = Promise.resolve()
      const gated = GATED.map((method) => [
        method,
        async (...args: unknown[]) => {
          const call = { method, subject: args[0] }
          calls.push(call)
          const passed = Promise.resolve(gate?.(call))
          // A store has to keep concurrent increments in their order.
          if (method === 'increment') increments = Promise.allSettled([increments, passed])
          await (method === 'increment' ? increments.then(() => passed) : passed)
          return deliver(method, () => space[method](...args), args[0])
        },
      ])
      return { ...Object.fromEntries(gated), hasChanged: space.hasChanged.bind(space), scan: space.scan.bind(space) }
    },
  }
  const cache = new StoreCache({ operationTimeout: clock === undefined ? 60 : 2, ...options, store })
  onTestFinished(() => cache.close())
  return { cache, calls }
}
