/** Finds the memoized function behind a member, and the `Decorated` behind a memoized function. */
import { functionsAt, membersAt } from '../names/members.js'
import type { AnyFunction } from '../types.js'
import type { Decorated } from './decorated.js'

/** The hidden method that returns a memoized function's `Decorated`. Other copies of this package use it too. */
export const READER = 'mtaio.reader'

/** Finds a member's memoized function, even if a spy, a bound copy, or another decorator has replaced it. */
export function memoizedIn(instance: object, member: PropertyKey | AnyFunction): AnyFunction | undefined {
  const functionsNamed = (name: PropertyKey): unknown[] => Array.from(functionsAt(instance, name), ([, found]) => found)
  const candidates = typeof member === 'function' ? [member] : functionsNamed(member)
  const visible = candidates.find((each) => typeof each === 'function' && 'invalidate' in each)
  if (visible !== undefined) return visible as unknown as AnyFunction
  const isWanted = ({ member: name }: Decorated): boolean =>
    name === member || (name !== undefined && functionsNamed(name).includes(member))
  return membersAt<Decorated>(instance).find((each) => each.keepsResults && isWanted(each))?.wrapper
}

/** Returns the readers that a function consists of, outermost first. There are several if decorators are stacked. */
export function readersBehind(fn: unknown): Decorated[] {
  if (typeof fn !== 'function') return []
  const { [READER]: readerOf, original } = fn as { [READER]?: () => Decorated | undefined; original?: unknown }
  // A deep mock has every property, so check a value too.
  const reader = readerOf?.()
  return reader?.keepsResults === true ? [...new Set([reader, ...readersBehind(original)])] : []
}
