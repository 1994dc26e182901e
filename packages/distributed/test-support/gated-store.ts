/** A `StoreCache` over a file whose store calls pass a gate first, so that a test can count, delay, reorder or fail them. */
import { setImmediate } from 'node:timers/promises'
import { onTestFinished } from 'vitest'
import { type CacheStore, StoreCache, type StoreCacheOptions } from '../src/index.js'
import { openFile, storeOf, tempPath } from './cache-files.js'

export interface GatedCall {
  readonly method: string
  /** The first argument: for most methods, the key. */
  readonly subject: unknown
}

const GATED = ['read', 'write', 'fill', 'remove', 'replace', 'touch', 'increment', 'commit', 'invalidate', 'lease']

export async function turnsOfTheLoop(count: number): Promise<void> {
  for (let turn = 0; turn < count; turn++) await setImmediate()
}

/** @param gate - the call goes on when its result has resolved, and fails if that rejects */
export function openGatedCache(
  gate?: (call: GatedCall) => unknown,
  { maxBytes, ...options }: Omit<StoreCacheOptions, 'store'> & { maxBytes?: string } = {},
): { cache: StoreCache; calls: GatedCall[] } {
  const { clock } = options
  const inner = storeOf(openFile(tempPath(), { maxBytes, clock }))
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
          return space[method](...args)
        },
      ])
      return { ...Object.fromEntries(gated), hasChanged: space.hasChanged.bind(space), scan: space.scan.bind(space) }
    },
  }
  const cache = new StoreCache({ operationTimeout: clock === undefined ? 60 : 2, ...options, store })
  onTestFinished(() => cache.close())
  return { cache, calls }
}
