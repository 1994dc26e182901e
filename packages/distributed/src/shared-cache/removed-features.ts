/** Errors and warnings for programs that use a removed feature. */
import { warn } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'

/** Returns the error for a removed feature that can't be safely ignored. */
export function removedError(what: string, wayOut: string): CacheConfigError {
  return new CacheConfigError(`${what} was removed: ${wayOut}`)
}

/** Warns once about a removed feature that can be ignored without affecting correctness. */
export function warnIgnored(what: string, why: string): void {
  warn(`ignored ${what}`, `${what} has no effect anymore: ${why}`, 'MTAIO_DEPRECATED')
}

/** Strips the options listed in `reasons`, and warns about each one that was set. */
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
