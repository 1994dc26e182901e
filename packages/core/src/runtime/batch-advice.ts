/**
 * Recognizes a batch loader's result that wraps its rows, such as `{ rows }`, and so looks like a record with none of
 * the requested keys. That can't be an error, because a correct loader may return keys that weren't requested. To save
 * bundle size, browsers skip this check.
 */

/** The properties in which database drivers and API clients commonly return rows. */
const ROWS_PROPERTY = /^(rows|data|body|results?|items|docs|documents|records|recordset|resources|responses|hits)$/i

/** Returns a warning if the result is probably a query or its response instead of entries. */
export function adviseOnBatch(result: object, requested: ReadonlyMap<string, unknown>): string | undefined {
  if (Symbol.iterator in result) return undefined
  for (const key of requested.keys()) if (Object.hasOwn(result, key)) return undefined
  const wrapsRows = Object.entries(result).some(
    ([name, value]) => ROWS_PROPERTY.test(name) && typeof value === 'object',
  )
  if (!wrapsRows && !hasMethods(result)) return undefined
  return 'a batch loader seems to have returned a query or a response, so none of its keys were found: return [key, value] pairs, as in rows.map((row) => [String(row.id), row])'
}

/** Whether the object's class declares more than a constructor. */
function hasMethods(object: object): boolean {
  const prototype: object | null = Object.getPrototypeOf(object)
  const isPlain = prototype === null || Object.getPrototypeOf(prototype) === null
  return !isPlain && Object.getOwnPropertyNames(prototype).length > 1
}
