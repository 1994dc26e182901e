/** Recognizes a thrown reply to one visitor, which must not reach the other callers of a shared load. */

/** A `Response`, or one of the wrappers that frameworks throw instead. */
interface Thrown {
  readonly type?: unknown
  readonly url?: unknown
  readonly bodyUsed?: unknown
  /** The response in Hono's `HTTPException`. */
  readonly res?: Thrown
  /** The options of React Router's `data()`, which is safe to share unless it has headers. */
  readonly init?: { readonly headers?: unknown } | null
}

/**
 * Whether a loader threw a `Response` that it created, such as a redirect. Its body can be read only once, and web
 * frameworks add the visitor's cookies to it. A clone isn't safe either, because the loader may have set a cookie.
 *
 * A response from `fetch` has a URL and immutable headers. It stays shared, so that a failing API doesn't get a request
 * from each caller.
 */
export function isReply(error: unknown): boolean {
  const thrown: Thrown = Object(error)
  if (thrown.type === 'DataWithResponseInit') return Boolean(thrown.init?.headers)
  const response = thrown.res ?? thrown
  return response.url === '' && typeof response.bodyUsed === 'boolean'
}
