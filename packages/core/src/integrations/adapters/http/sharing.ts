/** Decides which HTTP responses may be shared between users. */

type RequestHeaders = Record<string, string | string[] | null | undefined>

/** The `Cache-Control` directives that affect sharing, as undici parses them. */
export interface SharingDirectives {
  public?: boolean
  private?: boolean | string[]
  's-maxage'?: number
}

/**
 * The headers that never say who a request is from or for. Any other name could, such as `X-Shop`, so it counts as a
 * credential. A header that's missing from this list only lowers the hit rate.
 */
const IMPERSONAL_HEADERS = [
  // Content negotiation, which the origin declares with `Vary`.
  /^accept(-charset|-encoding|-language)?$/i,
  /(^|-)user-agent$/i,
  // Caching and transport.
  /^(cache-control|pragma|if-(match|modified-since|none-match|range|unmodified-since))$/i,
  /^(connection|content-length|content-type|date|keep-alive|priority|sec-fetch-.*|te)$/i,
  // Tracing, whose values differ for every request. Match whole names, because `X-Payment-Request-Id` selects a record.
  /^(x-|x-ms-)?(client-request|correlation|request|trace)-id$/i,
  /^(baggage|traceparent|tracestate)$/i,
  /^(b3|elastic-apm-traceparent|newrelic|sentry-trace|sw8|uber-trace-id)$/i,
  /^x-(amzn-trace-id|cloud-trace-context|dynatrace|instana-[lst]|newrelic-transaction)$/i,
  /^(ot-tracer|x-b3)-(flags|parentspanid|sampled|spanid|traceid)$/i,
  /^x-datadog-(origin|parent-id|sampled|sampling-priority|tags|trace-id)$/i,
]

/** Returns a string that's the same for two requests only if they have the same credentials. */
export function credentialsOf(origin: string, headers: RequestHeaders = {}): string {
  // undici's `ProxyAgent` adds this header between the lookup and the response.
  const repeatsOrigin = (name: string): boolean => name === 'host' && origin.endsWith(`://${headers[name]}`)
  const names = Object.keys(headers).filter(
    (name) => isCredential(name) && headers[name] != null && !repeatsOrigin(name),
  )
  return JSON.stringify(names.sort().map((name) => [name, headers[name]]))
}

function isCredential(name: string): boolean {
  return !IMPERSONAL_HEADERS.some((pattern) => pattern.test(name))
}

/** Returns whether the origin allows a response to be reused for other credentials (RFC 9111, section 3.5). */
export function isMarkedAsShared(directives: SharingDirectives = {}): boolean {
  return directives.private !== true && (directives.public === true || directives['s-maxage'] !== undefined)
}

const PUBLIC = /(^|,)\s*public\s*(,|$)/i
const SHARED_MAX_AGE = /(^|,)\s*s-maxage\s*=/i

/**
 * Returns whether a response could reach another user, although its request was authorized and the origin hasn't allowed
 * that (RFC 9111, section 3.5).
 *
 * @param variesBy - The lowercase names in the response's `Vary` header.
 */
export function wouldLeakAuthorized(request: Headers, response: Headers, variesBy: readonly string[]): boolean {
  if (!request.has('authorization') || variesBy.includes('authorization')) return false
  const control = response.get('cache-control') ?? ''
  return !PUBLIC.test(control) && !SHARED_MAX_AGE.test(control)
}

/** Returns the headers that all visitors may receive, or `undefined` if the response is meant for only one. */
export function shareableHeadersOf(headers: [name: string, value: string][]): [string, string][] | undefined {
  const control = headers.find(([name]) => name === 'cache-control')?.[1] ?? ''
  if (/(^|,)\s*(private|no-store)\s*(=|,|$)/i.test(control)) return undefined
  const withoutCookies = headers.filter(([name]) => name !== 'set-cookie')
  // A load balancer can add its cookie to any response, so `public` overrules a cookie.
  return PUBLIC.test(control) || withoutCookies.length === headers.length ? withoutCookies : undefined
}
