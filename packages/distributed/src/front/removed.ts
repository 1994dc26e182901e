/** Errors and warnings for programs that were written for release 0.1 and use something that has been removed. */
import { warn } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'

/** Returns the error for a removed feature that a program cannot do without. */
export function removedError(what: string, wayOut: string): CacheConfigError {
  return new CacheConfigError(`${what} was removed: ${wayOut}`)
}

/** Warns once of a removed feature whose absence leaves the program's results correct. */
export function warnIgnored(what: string, why: string): void {
  warn(`ignored ${what}`, `${what} has no effect any more: ${why}`)
}

/** Returns the options without those in `reasons`, and warns of each such option that was given. */
export function withoutIgnored<O extends object, Name extends string>(
  options: O,
  reasons: Readonly<Record<Name, string>>,
  prefix = '',
): Omit<O, Name> {
  const names = Object.keys(reasons) as Name[]
  if (!names.some((name) => name in options)) return options
  const rest = { ...options }
  for (const name of names) {
    if (Reflect.get(options, name) !== undefined) warnIgnored(prefix + name, reasons[name])
    Reflect.deleteProperty(rest, name)
  }
  return rest
}
