/** `aroundTransaction`: the source changes when the database commits, so the calls inside count as changes that begin then. */
import { aroundTransaction } from '@mtaio/core'
import { CacheLoadError, CacheSerializationError } from '@mtaio/exceptions'
import type { Call } from '../recording/call.js'
import { CallerLeft, RecordedClient, WALK_BUDGETS } from '../recording/recorded-client.js'
import type { CallStart } from '../recording/recorder.js'
import { LOADING_OPERATIONS } from './loading-operations.js'
import { type Operation, PLAIN_OPERATIONS } from './plain-operations.js'
import type { Actor, Step } from './step.js'

const { set, setMany, expire, clear, deleteMany, deleteByPrefix, deleteByTag, expireByTag } = PLAIN_OPERATIONS
const { getOrSet, getOrSetMany, withCache, cachePut, cacheEvict } = LOADING_OPERATIONS

const CHANGES: Record<string, Operation> = {
  ...{ set, setMany, expire, clear, deleteMany, deleteByPrefix, deleteByTag, expireByTag, cachePut, cacheEvict },
  delete: PLAIN_OPERATIONS.delete,
}
const LOADS: Record<string, Operation> = { getOrSet, getOrSetMany, withCache }

/** The calls that a history makes inside a transaction. */
export const INNER_OPERATIONS = Object.keys({ ...CHANGES, ...LOADS })

/** Makes changes without recording them, and collects what they are to do at the end. */
class DeferringClient extends RecordedClient {
  readonly deferred: CallStart[] = []

  override async record(
    starts: readonly CallStart[],
    run: (calls: readonly Call[]) => Promise<unknown>,
  ): Promise<void> {
    const changes = starts.map((start) => (start.kind === 'write' ? deletionOf(start) : start))
    await run([]).catch((error: unknown) => {
      // The transaction ends here. This change may have been collected before its caller left, and the earlier ones were.
      for (const start of [...this.deferred, ...changes]) {
        this.recorder.fail(this.begin({ ...start, isOrdered: false, budgets: WALK_BUDGETS }), error)
      }
      throw error
    })
    this.deferred.push(...changes)
  }
}

function deletionOf({ key }: CallStart): CallStart {
  return { kind: 'delete', key }
}

/** Makes the inner calls, waits, and commits or rolls back. */
export async function databaseTransaction(actor: Actor, step: Step): Promise<void> {
  const { client } = actor
  const { cache, recorder, name } = client
  const deferring = new DeferringClient(recorder, name, cache)
  const rollback = new CallerLeft('the transaction is rolled back')
  let changes: Call[] = []
  let failure: unknown
  let stopListening = (): void => undefined
  const body = async (): Promise<void> => {
    for (const inner of step.inside) {
      if (inner.operation in CHANGES) await CHANGES[inner.operation]!({ ...actor, client: deferring }, inner)
      else await LOADS[inner.operation]!(actor, { ...inner, load: { ...inner.load, isPrivate: true } })
    }
    await actor.sleep(Math.min(step.load.takes, 100))
    // A change that fails at the end is reported as an event, as are the failures of other calls' loads.
    stopListening = cache.on('error', (error) => {
      if (!(error instanceof CacheLoadError || error instanceof CacheSerializationError)) failure ??= error
    })
    changes = deferring.deferred.map((start) => client.begin({ ...start, isOrdered: false, budgets: WALK_BUDGETS }))
    if (step.load.outcome === 'failure') throw rollback
  }
  await client.record([], () =>
    aroundTransaction(cache, body).catch((error) => {
      if (error !== rollback) throw error
    }),
  )
  // Listeners run after the call that has caused their event.
  await actor.sleep(0)
  stopListening()
  for (const call of changes) {
    if (failure === undefined) recorder.end(call)
    else recorder.fail(call, failure)
  }
}
