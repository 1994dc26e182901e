/** Decides which HTTP responses may be shared between users. */

type RequestHeaders = Record<string, string | string[] | null | undefined>

/** The `Cache-Control` directives that affect sharing, as undici parses them. */
export interface SharingDirectives {
  public?: boolean
  private?: boolean | string[]
  's-maxage'?: number
}

/** Matches the names of headers that prove who is calling. A false match only lowers the hit rate. */
const SECRET = /auth|cert|cookie|credential|jwt|key|passw|secret|session|signature|token/i
/** Matches the names of headers that say who a call is for. A gateway or service sends one secret for all its users. */
const IDENTITY =
  /account|behalf|client-?id|customer|email|identity|org|principal|project|role|tenant|user(?!-?agent)|workspace/i

/** Returns a string that's the same for two requests only if they have the same credentials. */
export function credentialsOf(headers: RequestHeaders = {}): string {
  const names = Object.keys(headers).filter((name) => isCredential(name) && headers[name] != null)
  return JSON.stringify(names.sort().map((name) => [name, headers[name]]))
}

function isCredential(name: string): boolean {
  return SECRET.test(name) || IDENTITY.test(name)
}

/** Returns whether the origin allows a response to be reused for other credentials (RFC 9111, section 3.5). */
export function isMarkedAsShared(directives: SharingDirectives = {}): boolean {
  return directives.private !== true && (directives.public === true || directives['s-maxage'] !== undefined)
}

/** Returns the headers that all visitors may receive, or `undefined` if the response is meant for only one. */
export function shareableHeadersOf(headers: [name: string, value: string][]): [string, string][] | undefined {
  const control = headers.find(([name]) => name === 'cache-control')?.[1] ?? ''
  if (/(^|,)\s*(private|no-store)\s*(=|,|$)/i.test(control)) return undefined
  const withoutCookies = headers.filter(([name]) => name !== 'set-cookie')
  // A load balancer can add its cookie to any response, so `public` overrules a cookie.
  const isPublic = /(^|,)\s*public\s*(,|$)/i.test(control)
  return isPublic || withoutCookies.length === headers.length ? withoutCookies : undefined
}
