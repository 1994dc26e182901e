/** The words that all timeouts of a shared cache have in common. They never name a key, which may be a secret. */

export const LIMIT_ADVICE = '`operationTimeout` sets the limit of a call, or `timeout` of `cache.with`'

/** Keeps two digits, so that calls which fail together have one message, and are reported once. */
export function aboutMs(ms: number): string {
  return `${Math.round(Number(Math.max(0, ms).toPrecision(2)))} ms`
}
