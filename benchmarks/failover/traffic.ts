/** Generates cache calls at a steady rate. Like real requests, new calls don't wait for earlier ones to finish. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type RecordedClient, recordGetOrSet, type SeededRandom } from '../faults/history.js'

/** Enough keys that a lost write is likely to be read before its key is written again. */
export const KEYS = Array.from({ length: 2000 }, (_, index) => `user:${index}`)

const TAG_COUNT = 200
const OPERATION_WEIGHTS = { get: 70, getOrSet: 15, set: 10, delete: 4.5, deleteByTag: 0.5 }
const LOAD_MS = 5
const TICK_MS = 5
/** Calls that are more overdue than this are skipped. Catching up would delay replies and increase the backlog. */
const MAX_BACKLOG_MS = 50

/** Every other key has a tag, which it shares with four more. */
export function tagsOf(key: string): string[] {
  const index = Number(key.slice('user:'.length))
  return index % 2 === 0 ? [`team:${(index / 2) % TAG_COUNT}`] : []
}

/** Returns a function that makes one call on a random client. Values are unique, so each read identifies a write. */
export function applicationCalls(clients: readonly RecordedClient[], random: SeededRandom): () => Promise<unknown> {
  let values = 0
  return () => {
    const client = random.pick(clients)
    const key = random.pick(KEYS)
    const value = `value ${values++}`
    switch (random.weighted(OPERATION_WEIGHTS)) {
      case 'get':
        return client.get(key)
      case 'getOrSet':
        return recordGetOrSet(client, key, { value, work: () => sleep(LOAD_MS) }, { tags: tagsOf(key) })
      case 'set':
        return client.set(key, value, { tags: tagsOf(key) })
      case 'delete':
        return client.delete(key)
      case 'deleteByTag':
        return client.deleteByTag(`team:${random.integer(TAG_COUNT)}`)
    }
  }
}

/** Begins `perSecond` calls per second until the signal aborts, and resolves when all have ended. */
export async function callAtRate(perSecond: number, call: () => Promise<unknown>, signal: AbortSignal): Promise<void> {
  const calls: Promise<unknown>[] = []
  let nextAt = performance.now()
  while (!signal.aborted) {
    const now = performance.now()
    for (nextAt = Math.max(nextAt, now - MAX_BACKLOG_MS); nextAt <= now; nextAt += 1000 / perSecond) calls.push(call())
    await sleep(TICK_MS)
  }
  await Promise.all(calls)
}
