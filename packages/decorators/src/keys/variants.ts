/** The other encodings that an equal call's key may have. Invalidation deletes those keys too. */
import type { Encoding } from './argument-key.js'
import { isPlainObject } from './plain-objects.js'

/** Limits the deletes for a function that takes any number of objects. */
const MAX_VARIED_ARGUMENTS = 3

/**
 * Routers and GraphQL pass objects without a prototype, whose keys differ from a literal's. A writer can't know which
 * kind the reader got, and each object would double the deletes, so these cover only the usual combinations.
 */
export function plainEncodingsOf(args: readonly unknown[]): Encoding[] {
  const literals: Encoding = { literalDepth: Infinity }
  const objects = args.filter(isPlainObject).slice(0, MAX_VARIED_ARGUMENTS)
  return [
    literals,
    // `find(req.params)`
    { ...literals, literalDepth: 0 },
    // `find({ where: req.params })`, and a GraphQL resolver's arguments
    { ...literals, literalDepth: 1 },
    // `find(req.params, { full: true })`
    ...objects.map((bareArgument) => ({ ...literals, bareArgument })),
  ]
}
