/**
 * Checks that a call takes effect at most once, even if its response is lost, and never before its client's earlier
 * calls.
 */
import { type Call, describeCall, hasResultOrEffect, SOME_VALUE } from '../recording/call.js'
import { baseIn, timesIn } from '../recording/sums.js'
import { broken, type Violation } from './violation.js'

/** Reports increments that appear twice in one sum, or were added to two different base values. */
export function repeatedIncrements(calls: readonly Call[]): Violation[] {
  return calls.flatMap((increment) => {
    const { key, amount } = increment
    if (amount === undefined) return []
    const sums = calls.filter(
      (call) => call.key === key && hasResultOrEffect(call) && timesIn(call.value ?? '', amount) > 0,
    )
    const again = sums.find(({ value }) => timesIn(value!, amount) > 1 || baseIn(value!) !== baseIn(sums[0]!.value!))
    if (again === undefined) return []
    return [broken('repeated', `${describeCall(again)}: ${describeCall(increment)} has added ${amount} more than once`)]
  })
}

/**
 * Reports sums that lack an increment which had already succeeded, in a history whose counter is only incremented. Plain
 * reads may be stale during a failure, so only increments and the final reads count.
 */
export function lostIncrements(calls: readonly Call[]): Violation[] {
  return calls.flatMap((increment) => {
    const { key, amount, error, end } = increment
    if (amount === undefined || error !== undefined || end === Number.POSITIVE_INFINITY) return []
    const later = calls.filter((call) => call.key === key && call.start > end && (call.isAtomic || call.isFinal))
    const without = later.find((call) => hasResultOrEffect(call) && timesIn(call.value ?? '0', amount) === 0)
    if (without === undefined) return []
    return [broken('lost-update', `${describeCall(without)} lacks ${describeCall(increment)}`)]
  })
}

/**
 * Reports atomic calls that replaced a value written by a later call from the same client. Only plain reads may see a
 * later call's write.
 */
export function overtakenCalls(calls: readonly Call[]): Violation[] {
  return calls.flatMap((read) => {
    if (!read.isAtomic || !read.isOrdered || !hasResultOrEffect(read) || (read.value ?? SOME_VALUE) === SOME_VALUE)
      return []
    const source = calls.find(({ kind, key, value }) => kind === 'write' && key === read.key && value === read.value)
    if (source?.client !== read.client || !source.isOrdered || source.start < read.start) return []
    return [broken('overtaken', `${describeCall(read)} took effect after ${describeCall(source)}`)]
  })
}
