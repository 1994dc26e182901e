/** Validates an options object, and merges it with its defaults. */
import { CacheConfigError } from '@mtaio/exceptions'
import { adviseOnOption } from '#runtime'
import { quoted } from './display.js'
import { invalid } from './invalid.js'
import { isObjectLiteral, isRecord } from './predicates.js'

/**
 * Requires every property of `Given` to be listed in `Known`. Adding an option to a type but not to its validation list
 * is then a compile error instead of a runtime error for users. Declare the lists `as const`, because `string[]`
 * disables the check.
 */
export type Listed<Given, Known> = Given &
  ([Unlisted<Given, Known>] extends [never] ? unknown : { readonly unlisted: Unlisted<Given, Known> })
type Unlisted<Given, Known> = Exclude<keyof Given & string, Known>

/** @throws CacheConfigError if `options` isn't an object, or has a property that isn't in `known` */
export function checkKnownOptions<Given, Known extends string>(
  options: Listed<Given, Known>,
  known: readonly Known[],
  what: string,
): void
export function checkKnownOptions(options: unknown, known: readonly string[], what: string): void {
  if (!isRecord(options)) throw invalid(`the options of ${what}`, 'an object', options)
  for (const name in options) {
    if (!known.includes(name)) {
      throw new CacheConfigError(`${what} has no option ${quoted(name)}: ${adviseOnOption(name, known)}`)
    }
  }
}

/** A validator for each option, which returns the normalized value. Options without a validator accept any value. */
export type OptionChecks<O> = { readonly [N in keyof O]?: (value: any, name: string) => O[N] }

/**
 * Validates options, and merges them with their defaults.
 *
 * @param defaults - Must list every option, because objects with a consistent shape are several times faster to create.
 * @throws CacheConfigError if an option is unknown or invalid
 */
export function checkOptions<O extends object, Given = unknown>(
  given: Listed<Given, keyof O>,
  defaults: O,
  checks: OptionChecks<O>,
  what: string,
): O {
  return assignOptions<O, Given>({ ...defaults }, given, checks, what)
}

/**
 * A variant of `checkOptions` for hot paths. Callers copy their own defaults, because V8 runs a spread many times
 * faster if it always sees the same object shape.
 *
 * @param checked - A copy of the defaults for every option. It's modified in place.
 */
export function assignOptions<O extends object, Given>(
  checked: O,
  given: Listed<Given, keyof O>,
  checks: OptionChecks<O>,
  what: string,
): O
export function assignOptions<O extends object>(checked: O, given: unknown, checks: OptionChecks<O>, what: string): O {
  // For an object literal, visit only its own properties. A class instance may inherit getters, so read every known
  // option from it.
  const isLiteral = isObjectLiteral(given)
  if (!isLiteral) checkKnownOptions(given, Object.keys(checked), what)
  for (const name of Object.getOwnPropertyNames(isLiteral ? given : checked) as (keyof O & string)[]) {
    const value = (given as O)[name]
    if (!Object.hasOwn(checked, name)) checkKnownOptions(given, Object.keys(checked), what)
    else if (value !== undefined) checked[name] = checks[name]?.(value, name) ?? value
  }
  return checked
}
