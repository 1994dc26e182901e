/** Type-level checks for whether a function's return type is still accurate after a schema is applied. */

/** Whether the result type `R` is assignable to `O`, ignoring `undefined`, which is never validated. */
export type Fits<R, O> = [Exclude<R, undefined>] extends [O]
  ? true
  : [Literal<Exclude<R, undefined>>] extends [O]
    ? true
    : false

/**
 * Whether a schema with output type `O` preserves the result type `R`, without transforming values or stripping
 * properties.
 */
export type Keeps<O, R> = [Fits<R, O>, Shape<O>] extends [true, Shape<R>] ? true : false

/**
 * Converts the interfaces in `T` to object types, because interfaces aren't assignable to the index signature of a
 * schema that allows extra properties.
 */
type Literal<T> = T extends (...args: never[]) => unknown ? T : { [K in keyof T]: Literal<T[K]> }

/**
 * Reduces `T` to its nested property names, ignoring value types. An object with an index signature matches any names.
 */
type Shape<T> = T extends object ? (string extends keyof T ? any : { [K in keyof T]-?: Shape<T[K]> }) : never
