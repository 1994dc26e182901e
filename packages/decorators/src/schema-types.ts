/** Whether the type that a function returns still describes the result once a schema has been applied to it. */

/** Whether a result `R` is an `O`. `undefined` does not count, as no schema sees it. */
export type Fits<R, O> = [Exclude<R, undefined>] extends [O]
  ? true
  : [Literal<Exclude<R, undefined>>] extends [O]
    ? true
    : false

/** Whether a schema with the output `O` leaves a result `R` as it is: it transforms nothing and strips no property. */
export type Keeps<O, R> = [Fits<R, O>, Shape<O>] extends [true, Shape<R>] ? true : false

/** `T` without interfaces, which do not fit the index signature of a schema that allows further properties. */
type Literal<T> = T extends (...args: never[]) => unknown ? T : { [K in keyof T]: Literal<T[K]> }

/** The names of the properties of `T`, at every depth. An index signature stands for all names. */
type Shape<T> = T extends object ? (string extends keyof T ? any : { [K in keyof T]-?: Shape<T[K]> }) : never
