/**
 * Simulates `aroundTransaction`. The data source changes at commit, so calls inside the transaction are recorded as
 * changes that start then.
 */
import { aroundTransaction } from '@mtaio/core'
import { CacheLoadError, CacheSerializationError } from '@mtaio/exceptions'
import { type Call, isInOriginalsNamespace } from '../recording/call.js'
import { CallerAborted, RecordedClient, SCAN_BUDGETS } from '../recording/recorded-client.js'
import type { CallStart } from '../recording/recorder.js'
import { LOADING_OPERATIONS } from './loading-operations.js'
import { type Operation, PLAIN_OPERATIONS } from './plain-operations.js'
import { type Actor, formOf, type Step } from './step.js'

const { set, setMany, expire, clear, deleteMany, deleteByPrefix, deleteByTag, expireByTag } = PLAIN_OPERATIONS
const { getOrSet, getOrSetMany, withCache, cachePut, cacheEvict, invalidate } = LOADING_OPERATIONS

const CHANGES: Record<string, Operation> = {
  ...{ set, setMany, expire, clear, deleteMany, deleteByPrefix, deleteByTag, expireByTag, cachePut, cacheEvict },
  delete: PLAIN_OPERATIONS.delete,
  invalidate,
}
const LOADS: Record<string, Operation> = { getOrSet, getOrSetMany, withCache }

/**
 * The operations that can run inside a transaction. `set` and `cachePut` are repeated to make them more likely, because
 * they have a value to roll back.
 */
export const INNER_OPERATIONS = [...Object.keys({ ...CHANGES, ...LOADS }), 'set', 'set', 'set', 'cachePut']

/**
 * The facts for changes that are deferred until the transaction ends. An error event doesn't identify its call, so a
 * timeout of 0 exempts their failures from needing a cause.
 */
const DEFERRED_FACTS = { isOrdered: false, budgets: SCAN_BUDGETS, patience: 0 }

/** Makes changes inside a transaction, and collects them so that they can be recorded when it ends. */
class DeferringClient extends RecordedClient {
  readonly deferred: CallStart[] = []

  /** @param outer - The client that records failed changes, with its namespace prefix. */
  constructor(private readonly outer: RecordedClient) {
    super(outer.recorder, outer.name, outer.cache, outer.traits)
  }

  override async record(
    starts: readonly CallStart[],
    run: (calls: readonly Call[]) => Promise<unknown>,
  ): Promise<void> {
    const changes = starts.map(withoutValue)
    await run([]).catch((error: unknown) => {
      // The error ends the transaction. Its earlier changes were already deferred, and this one may have been too, so
      // record them all as failed.
      for (const start of [...this.deferred, ...changes]) {
        this.recorder.fail(this.outer.begin({ ...start, ...DEFERRED_FACTS }), error)
      }
      throw error
    })
    this.deferred.push(...changes)
  }
}

/**
 * Makes the changes of an unawaited branch that outlives a rollback. Its values never reached the database, so its
 * writes are recorded as deletes.
 */
class RolledBackClient extends RecordedClient {
  constructor(private readonly actor: Actor) {
    const { recorder, name, cache, traits } = actor.client
    super(recorder, name, cache, traits)
  }

  override async record(
    starts: readonly CallStart[],
    run: (calls: readonly Call[]) => Promise<unknown>,
  ): Promise<void> {
    // These changes only reject if the cache is closed.
    await this.actor.client.record([], () => {
      const end = beginDeferred(this.actor, starts.map(withoutValue))
      return run([]).then(() => end(), end)
    })
  }
}

/**
 * Records the start of changes that report failures through `error` events. Returns a function that records their end.
 */
function beginDeferred({ client, sleep }: Actor, starts: readonly CallStart[]): (rejection?: unknown) => Promise<void> {
  let failure: unknown
  // Ignore the events that other calls' failed loads emit.
  const stopListening = client.cache.on('error', (error) => {
    if (!(error instanceof CacheLoadError || error instanceof CacheSerializationError)) failure ??= error
  })
  const changes = starts.map((start) => client.begin({ ...start, ...DEFERRED_FACTS }))
  return async (rejection) => {
    // Listeners run after the call that has caused their event.
    await sleep(0)
    stopListening()
    failure ??= rejection
    for (const call of changes) {
      if (failure === undefined) client.recorder.end(call)
      else client.recorder.fail(call, failure)
    }
  }
}

function withoutValue(start: CallStart): CallStart {
  return start.kind === 'write' ? { kind: 'delete', key: start.key } : start
}

/** Makes the inner calls, waits, and commits or rolls back. The last call may be a branch that the transaction does not wait for. */
export async function databaseTransaction(actor: Actor, step: Step): Promise<void> {
  const { client } = actor
  const { cache } = client
  const deferring = new DeferringClient(client)
  const rollback = new CallerAborted('the transaction is rolled back')
  let endChanges = async (): Promise<void> => undefined
  const branch = formOf(step, undefined, step.inside.at(-1))
  let hasFailed = true
  let noteEnd = (): void => undefined
  const ended = new Promise<void>((resolve) => {
    noteEnd = resolve
  })
  const changeLate = async (inner: Step): Promise<void> => {
    await ended
    await CHANGES[inner.operation]!({ ...actor, client: hasFailed ? new RolledBackClient(actor) : client }, inner)
  }
  const body = async (): Promise<void> => {
    for (const inner of step.inside) {
      if (isInOriginalsNamespace(inner.namespace)) {
        const operation = LOADS[inner.operation] ?? CHANGES[inner.operation]!
        await operation({ ...actor, client: client.within(inner.namespace) }, inner)
      } else if (inner.operation in LOADS) {
        const loading = LOADS[inner.operation]!(actor, { ...inner, load: { ...inner.load, isPrivate: true } })
        if (inner !== branch) await loading
      } else if (inner === branch) void changeLate(inner)
      else await CHANGES[inner.operation]!({ ...actor, client: deferring }, inner)
    }
    await actor.sleep(Math.min(step.load.takes, 100))
    endChanges = beginDeferred(actor, deferring.deferred)
    if (formOf(step, step.load.outcome === 'failure', false, true)) throw rollback
    hasFailed = false
  }
  await client.record([], () =>
    aroundTransaction(cache, body).catch((error) => {
      if (error !== rollback) throw error
    }),
  )
  await endChanges()
  noteEnd()
}
