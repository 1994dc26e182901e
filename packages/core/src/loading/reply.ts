/** Recognizes a thrown reply to one visitor, which must not reach the other callers of a shared load. */

/**
 * Whether a loader threw a `Response` that it created, such as a redirect. Its body can be read only once, and web
 * frameworks add the visitor's cookies to it. A clone isn't safe either, because the loader may have set a cookie.
 *
 * A response from `fetch` has a URL and immutable headers. It stays shared, so that a failing API doesn't get a request
 * from each caller.
 */
export function isReply(error: unknown): boolean {
  // Hono's `HTTPException` holds its response in `res`.
  const response = ((error as { res?: unknown } | undefined)?.res ?? error) as Partial<Response> | undefined
  return response?.url === '' && typeof response.bodyUsed === 'boolean'
}
