/** More than the number of mtaio's own frames between a cache method and the check of its arguments. */
const OWN_FRAMES = 20

/**
 * Makes the errors and warnings that `create` builds record a longer stack. V8 records only ten frames by default, so
 * mtaio's own would hide the caller that made the mistake.
 */
export function withLongStack<R>(create: () => R): R {
  const limit: unknown = Reflect.get(Error, 'stackTraceLimit')
  // Some runtimes have no such limit, and an application may have turned stacks off.
  if (typeof limit !== 'number' || limit === 0) return create()
  Reflect.set(Error, 'stackTraceLimit', limit + OWN_FRAMES)
  try {
    return create()
  } finally {
    Reflect.set(Error, 'stackTraceLimit', limit)
  }
}
