/** Assertions and helpers that keep the conformance suite independent of any test runner. */
import type { Cache } from '../../api/cache.js'
import type { LoadContext } from '../../api/options.js'
import { quoted } from '../../input/display.js'
import { isError, typeTagOf } from '../../input/realms.js'

type ErrorType = abstract new (...args: never[]) => Error

/** Thrown by a `cacheContract` test case when the cache doesn't behave as expected. */
export class ContractViolation extends Error {
  override readonly name = 'ContractViolation'
}

/** Asserts deep equality, treating `NaN` as equal to itself. */
export function equal(actual: unknown, expected: unknown, label = ''): void {
  if (!isEqual(actual, expected)) fail(label, show(expected), show(actual))
}

/**
 * Asserts that every call rejects with an error of the given type for every value. Throwing synchronously counts as a
 * failure.
 */
export async function refuses(
  type: ErrorType,
  values: readonly unknown[],
  ...calls: readonly ((value: any) => Promise<unknown>)[]
): Promise<void> {
  for (const value of values) for (const call of calls) await rejects(() => call(value), type, {}, show(value))
}

/**
 * Asserts that a call rejects, either with an error of the given class and fields, or with the exact error instance.
 */
export async function rejects(
  call: () => Promise<unknown>,
  expected: ErrorType | Error,
  fields: Readonly<Record<string, unknown>> = {},
  label = '',
): Promise<void> {
  let outcome: Promise<unknown>
  try {
    outcome = call()
  } catch (error) {
    return fail(`${call} ${label}`, 'a promise that rejects', `${show(error)}, thrown at once`)
  }
  const error = await outcome.then(
    (value) => fail(`${call} ${label}`, typeof expected === 'function' ? expected.name : show(expected), show(value)),
    (reason: unknown) => ({ reason }),
  )
  matches(error.reason, expected, fields, `${call} ${label}`)
}

/** Asserts that a call synchronously throws an error of the given class. */
export function throws(call: () => unknown, expected: ErrorType): void {
  let value: unknown
  try {
    value = call()
  } catch (error) {
    return matches(error, expected, {}, `${call}`)
  }
  fail(`${call}`, expected.name, show(value))
}

export function sorted<T>(values: Iterable<T>): T[] {
  return [...values].sort((a, b) => (quoted(a) < quoted(b) ? -1 : 1))
}

export async function collect<T>(values: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = []
  for await (const value of values) all.push(value)
  return all
}

export async function valuesOf(cache: Cache, ...keys: readonly string[]): Promise<unknown[]> {
  return [...(await cache.getMany(keys)).values()]
}

/** A load that settles when the test resolves or rejects it. */
export function deferred() {
  let start!: (context: LoadContext<any>) => void
  let resolve!: (value: unknown) => void
  let reject!: (error: unknown) => void
  const started = new Promise<LoadContext<any>>((call) => (start = call))
  const answer = new Promise<any>((...calls) => ([resolve, reject] = calls))
  answer.catch(() => undefined)
  const source = {
    /** Resolves when the load is called. */
    started,
    resolve,
    reject,
    calls: 0,
    load: (context: LoadContext<any>) => {
      source.calls++
      start(context)
      return answer
    },
  }
  return source
}

/** Polls until `holds` returns `true`. This is needed because responses can arrive out of order over a network. */
export async function until(cache: Cache, holds: () => boolean | Promise<boolean>): Promise<void> {
  for (let round = 0; round < 100_000; round++) {
    if (await holds()) return
    await cache.peek('another key')
  }
  fail('waited in vain', `${holds}`, 'false')
}

/** Waits until the cache has counted `reads` misses, after which `getOrSet` starts or joins a load. */
export function missed(cache: Cache, reads: number): Promise<void> {
  return until(cache, () => cache.getStats().misses >= reads)
}

function matches(
  error: unknown,
  expected: ErrorType | Error,
  fields: Readonly<Record<string, unknown>>,
  label: string,
): void {
  const isExpected = typeof expected === 'function' ? error instanceof expected : error === expected
  if (!isExpected) fail(label, typeof expected === 'function' ? expected.name : show(expected), show(error))
  for (const [name, value] of Object.entries(fields)) equal((error as any)[name], value, `${label}, its ${name}`)
}

function isEqual(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  const type = typeTagOf(a)
  if (type !== typeTagOf(b)) return false
  if (type === 'Date') return (a as Date).getTime() === (b as Date).getTime()
  if (type === 'Map' || type === 'Set') return isEqual([...(a as Iterable<unknown>)], [...(b as Iterable<unknown>)])
  const names = Object.keys(a)
  return (
    names.length === Object.keys(b).length &&
    names.every((name) => Object.hasOwn(b, name) && isEqual(Reflect.get(a, name), Reflect.get(b, name)))
  )
}

function show(value: unknown): string {
  if (isError(value)) return `${value.name}: ${value.message}`
  if (value instanceof Map || value instanceof Set) return show([...value])
  return Array.isArray(value) ? `[${value.map(show).join(', ')}]` : quoted(value)
}

function fail(label: string, expected: string, actual: string): never {
  throw new ContractViolation(`${label.trim() === '' ? '' : `${label.trim()}: `}expected ${expected}, got ${actual}`)
}
