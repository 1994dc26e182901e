/** Lists every simulated operation, and lets a client start several without awaiting them. */
import type { StandardSchema } from '@mtaio/core'
import { findInternals } from '@mtaio/core/engine'
import type { SharedCache } from '../../../packages/distributed/src/shared-cache/types.js'
import { optionsOf, type RecordedClient } from '../recording/recorded-client.js'
import { databaseTransaction } from './database-transaction.js'
import { LOADING_OPERATIONS, signalOf } from './loading-operations.js'
import { type Operation, PLAIN_OPERATIONS, prepareCommit } from './plain-operations.js'
import { type Actor, type Step, TIMEOUTS } from './step.js'

const OPERATIONS = { ...PLAIN_OPERATIONS, ...LOADING_OPERATIONS, aroundTransaction: databaseTransaction }

export type OperationName = keyof typeof OPERATIONS | 'commit'
export const OPERATION_NAMES = [...Object.keys(OPERATIONS), 'commit'] as OperationName[]

/** Schemas that accept every value as it is. */
export const SCHEMA = schemaOf((value) => ({ value }))
const ASYNC_SCHEMA = schemaOf(async (value) => ({ value }))

/** Starts the calls in order, in one event loop turn. Resolves when all have finished. */
export async function perform(actor: Actor, steps: readonly Step<OperationName>[]): Promise<void> {
  const calls: (() => Promise<unknown>)[] = []
  for (const step of steps) {
    const client = handleOf(actor, step)
    if (step.operation === 'commit') calls.push(await prepareCommit(client, step))
    else {
      const operation: Operation = OPERATIONS[step.operation]
      calls.push(() => operation({ ...actor, client }, step))
    }
  }
  await Promise.all(calls.map((call) => call()))
}

function handleOf(actor: Actor, { namespace, view, leavesAfter = 1 }: Step): RecordedClient {
  const client = actor.client.within(namespace)
  if (view === undefined) return client
  if (view === 'schema' || view === 'async schema') {
    if (namespace === '' || namespace.includes('/')) return client
    const handle = actor.client.cache.namespace(namespace, {
      ...optionsOf(namespace),
      schema: view === 'schema' ? SCHEMA : ASYNC_SCHEMA,
      // Like the cache's default, this outlasts the history.
      defaultTtl: '2d',
    })
    // With an async schema, a write is ordered by when its validation finishes.
    return client.through(handle, { isOrdered: view === 'schema' })
  }
  // In-memory caches have no timeout, signal, or replicas.
  if (!isShared(client)) return client
  const cache = client.cache as SharedCache
  if (view === 'signal') return client.through(cache.with({ signal: signalOf(actor, leavesAfter) }))
  return view === 'consistency'
    ? client.through(cache.with({ consistency: 'all' }))
    : withTimeout(client, TIMEOUTS[view])
}

/**
 * Returns the client with a different timeout, in seconds. In-memory caches have no timeout, and are returned
 * unchanged.
 */
export function withTimeout(client: RecordedClient, timeout: number): RecordedClient {
  if (!isShared(client)) return client
  return client.through((client.cache as SharedCache).with({ timeout }), { patience: timeout * 1000 })
}

function isShared({ cache }: RecordedClient): boolean {
  return findInternals(cache)?.kind === 'shared'
}

function schemaOf(validate: StandardSchema['~standard']['validate']): StandardSchema {
  return { '~standard': { version: 1, validate } }
}
