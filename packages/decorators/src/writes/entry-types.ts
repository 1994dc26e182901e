/** The types of `entryOf`, and of the writers that use it. */
import type { AndMore, AnyFunction, ArgumentsOf, CachedNames, EarlierArguments, Fixed, ResultOf } from '../types.js'

declare const RESULT: unique symbol

/** Refers to the cached result of one call, whose type is `R`. Create it with `entryOf`. */
export interface NamedEntry<R = unknown> {
  readonly [RESULT]: R
}

export type NamedEntries = NamedEntry | readonly NamedEntries[]

/** Every memoized function has these. A decorated method has them too, but its type doesn't show them. */
interface Memoized<F = unknown> {
  readonly original: F
  keyOf(...args: never): string
}

/**
 * What follows the first argument of `entryOf`. It's one signature, because overloads give confusing compiler errors.
 * For a misspelled name, `M` is every member, whose arguments would only clutter that error.
 */
export type CallOf<O, M> =
  O extends Memoized<infer F>
    ? EntryArguments<F>
    : [method: M, ...args: MemberIn<O> extends M ? unknown[] : EntryArguments<MemberOf<O, M>>]

/** The name of a method or getter, or the method itself. */
export type MemberIn<O> = CachedNames<O> | ((...args: never) => Promise<unknown>)

export type ResultOfCall<O, M> = Resolved<O extends Memoized<infer F> ? F : MemberOf<O, M>>

type MemberOf<O, M> = M extends keyof O ? O[M] : M
/** Unlike `Awaited`, this also resolves in a generic class. */
type Resolved<F> = F extends Promise<infer R> | ((...args: never) => Promise<infer R>) ? R : ResultOf<F>

/** The arguments of a function, with none optional. A getter has none. */
type EntryArguments<F> = F extends AnyFunction ? Explicit<ArgumentsOf<F> | EarlierArguments<F>> : []
/** `Required` alone would also forbid passing `undefined` for an optional argument. */
type Explicit<A> = A extends unknown[] ? WithTypesOf<Required<A>, A> : never
type WithTypesOf<All extends unknown[], A> = { [K in keyof All]: K extends keyof A ? A[K] : All[K] }

/**
 * The decorator that `cachePut` and `cacheEvict` return for a callback that names entries.
 *
 * @typeParam I - The instance type of the class.
 * @typeParam A - The arguments of the method.
 * @typeParam R - The method's result.
 */
export interface NamingWriter<I, A extends unknown[], R> {
  // The first two signatures never match. They infer `I`, `A`, and `R`, like those of `InfersFromMethods`.
  (...args: [target: I, name: never, descriptor: { value?: (...args: A) => Promise<R> }] | [fn: never]): never
  (method: (...args: A) => Promise<R>, context: { kind: never; access: { get(instance: I): unknown } }): never
  /** Wraps an async function. Annotate the callback's parameters, and ignore its `self`. */
  <F extends Writing<A, R>>(fn: F, ...context: [context?: undefined]): F
  /** Decorates a method that returns a promise, with standard decorators. */
  (method: Writing<A, R>, context: { access: { get(instance: Fixed<I>): unknown } }): void
  /** Decorates a method that returns a promise, with `experimentalDecorators`. */
  (target: Fixed<I>, name: string | symbol, descriptor: { value?: Writing<A, R> }): void
}

type Writing<A extends unknown[], R> = (...args: AndMore<A>) => Promise<R>
