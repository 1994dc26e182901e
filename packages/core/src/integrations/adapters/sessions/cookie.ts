/** Compares the cookies that `express-session` and `@fastify/session` store in their sessions. */

interface WithCookie {
  readonly cookie?: unknown
}

/** Whether two sessions' cookies have the same lifetime and attributes. */
export function haveSameCookie(first: WithCookie, second: WithCookie): boolean {
  return attributesOf(first) === attributesOf(second)
}

/**
 * Serializes a cookie for comparison, omitting an expiration date that's derived from `maxAge`. The age is rounded to
 * seconds because `express-session` sometimes loses a millisecond.
 */
function attributesOf({ cookie }: WithCookie): string {
  const given: { toJSON?(): unknown } = Object(cookie)
  const { expires, originalExpires: _, originalMaxAge, ...rest } = Object(given.toJSON?.() ?? given)
  return JSON.stringify([rest, originalMaxAge ? Math.round(originalMaxAge / 1000) : expires])
}
