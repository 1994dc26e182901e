/** Checks that every call ends by its deadline, and fails only with documented errors. */
import { CacheClosedError, CacheConnectionError, CacheError, CacheTransactionError } from '@mtaio/exceptions'
import { type Call, describeCall } from '../recording/call.js'
import { CallerLeft } from '../recording/recorded-client.js'
import { isNoRow, SourceError } from '../recording/recorded-load.js'
import { OPERATION_TIMEOUT } from '../recording/recorder.js'
import type { Violation } from './violation.js'

/** A timer may be late by so much in the machine's own terms, ms. */
const GRACE = 1

/** Calls that took longer than their budgets. @param operationTimeout - the budget of one operation, ms */
export function overdue(calls: readonly Call[], operationTimeout: number): Violation[] {
  return calls.flatMap((call) => {
    if (call.kind === 'fill') return []
    const took = call.endedAt - call.startedAt
    const budget = operationTimeout + Math.max(0, call.patience - OPERATION_TIMEOUT)
    if (took <= call.budgets * budget + call.spare + GRACE) return []
    const says = took < Number.POSITIVE_INFINITY ? `took ${took} ms` : 'never ended'
    return [{ rule: 'deadline', says: `${describeCall(call)} ${says}` }]
  })
}

/** Calls that failed with an error that is not documented for failing nodes. */
export function unexpectedErrors(calls: readonly Call[]): Violation[] {
  return calls.flatMap((call) => {
    if (call.error === undefined || isExpected(call)) return []
    return [{ rule: 'error', says: `${describeCall(call)}: ${String((call.error as Error)?.stack ?? call.error)}` }]
  })
}

function isExpected({ error, timeout }: Call): boolean {
  const code = error instanceof CacheError ? error.code : undefined
  const isOfLoad = error instanceof SourceError || isNoRow(error) || code === 'TIMEOUT'
  if (isOfLoad && timeout !== undefined) return true
  const expected = [CacheConnectionError, CacheTransactionError, CacheClosedError, CallerLeft]
  return code === 'CONTENDED' || expected.some((type) => error instanceof type)
}
