/** Lets `repair()` and `start()` wait for a change of the stored list (`../../format/server-list.ts`). */
import { CacheConfigError, type CacheError } from '@mtaio/exceptions'
import { describeList, STEP_NOTICE, wishTimeOf } from '../../format/server-list.js'
import type { ServerSet } from '../../operations/server-set.js'
import { settleNotes } from './await-recovery.js'

const CHECK_EVERY = 200
/** How long a step may take once it's due, in ms. That includes a scan of each server's keys. */
const STEP_TIME = STEP_NOTICE + 24_000

/**
 * Waits until this client can use the cache, which may be switching lists, or waiting to choose its first one.
 *
 * @param error - The error of an attempt with the usual timeout, which is thrown again if it has another cause.
 */
export async function awaitUsableList(servers: ServerSet, error: CacheError): Promise<void> {
  const { lists, timers, deps } = servers
  if (error.code !== 'UNCONFIRMED') throw error
  while (lists.awaitedServer !== undefined && !servers.isClosed) await timers.pause(CHECK_EVERY)
  await lists.whenUsable(deps.clock.now() + STEP_TIME)
}

/**
 * Asks for this client's own list, and waits until it's in effect.
 *
 * @returns An error if a server isn't ready for the next step.
 * @throws CacheConfigError if the list doesn't advance, as while other clients have another one.
 */
export async function awaitOwnList(servers: ServerSet, signal?: AbortSignal): Promise<CacheError | undefined> {
  servers.lists.waitingRepairs++
  try {
    return await awaitSteps(servers, signal)
  } finally {
    servers.lists.waitingRepairs--
  }
}

async function awaitSteps(servers: ServerSet, signal?: AbortSignal): Promise<CacheError | undefined> {
  const { lists, timers, deps } = servers
  let generation: number | undefined
  let deadline = 0
  while (lists.stored !== undefined && !lists.isSettled && !deps.isVisitor) {
    if (signal?.aborted) throw signal.reason
    if (lists.refusal !== undefined) throw lists.refusal
    if (generation !== lists.stored.generation) {
      generation = lists.stored.generation
      // A server that's being removed may be down for good.
      const isLeaving = servers.all.some((server) => !servers.wanted.includes(server) && !server.isUp)
      const failure = isLeaving ? undefined : await settleNotes(servers, signal)
      if (failure !== undefined && servers.wanted.some(({ id }) => id === failure.node)) return failure
      deadline = deps.clock.now() + wishTimeOf(lists.stored.list) + STEP_TIME
    }
    const down = servers.wanted.find(({ isUp }) => !isUp)
    if (down !== undefined) return down.failure
    if (deps.clock.now() > deadline || servers.isClosed) {
      const text = `repair() could not finish, because the cache still uses the nodes ${describeList(lists.stored.list)}: rerun it once every client has the nodes ${describeList(lists.wanted)}, and the writes of high-latency clients have paused`
      throw new CacheConfigError(text, { code: 'OTHER_NODES' })
    }
    await timers.pause(CHECK_EVERY)
    lists.refresh()
    lists.follow()
    // A server that isn't listed yet gets no other commands that would show that it's down.
    for (const server of servers.wanted) if (!lists.hasRead(server)) servers.readiness.checkIn(server)
  }
  return undefined
}
