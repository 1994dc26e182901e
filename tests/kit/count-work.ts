/** Measures work by counting it, because timings depend on the machine's load. */

/**
 * Counts the calls of a built-in method while `work` runs. A spy would keep the arguments of millions of calls.
 *
 * @param costOf - What one call adds to the count, given its result.
 */
export async function countWork<P extends object>(
  prototype: P,
  method: keyof P,
  work: () => unknown,
  costOf: (result: never) => number = () => 1,
): Promise<number> {
  const original = prototype[method]
  let count = 0
  prototype[method] = function (this: unknown, ...args: unknown[]) {
    const result: unknown = Reflect.apply(original as () => unknown, this, args)
    count += costOf(result as never)
    return result
  } as P[keyof P]
  try {
    await work()
    return count
  } finally {
    prototype[method] = original
  }
}
