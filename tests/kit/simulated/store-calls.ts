/** Records, delays, or fails the calls that one namespace of a simulated client makes to its `CacheStore`. */
import { stateOf } from '../../../packages/distributed/src/shared-cache/interop/internals.js'
import type { Testbed } from './virtual-time.js'

// biome-ignore format: a list
const METHODS = [
  'read', 'write', 'fill', 'remove', 'replace', 'touch', 'increment', 'incrementAndTouch', 'commit', 'invalidate', 'lease',
]

type Interceptor = (send: () => Promise<unknown>) => Promise<unknown>

/** Patterns are tested against a call's line. Unless `times` says otherwise, only the next matching call is affected. */
export class StoreCalls {
  readonly #lines: string[] = []
  readonly #rules: { pattern: RegExp; interceptor: Interceptor; times: number }[] = []

  constructor(
    private readonly testbed: Testbed,
    cache: object,
  ) {
    const { store } = stateOf(cache, 'StoreCalls').entries
    for (const method of METHODS) {
      const original = Reflect.get(store, method)
      Reflect.set(store, method, (subject: unknown, ...rest: unknown[]) => {
        const line = typeof subject === 'string' ? `${method} ${subject}` : method
        return this.#pass(line, () => original.call(store, subject, ...rest))
      })
    }
  }

  /** Returns a line such as `write user:7` or `commit` for each call since the last `take`. */
  take(): string[] {
    return this.#lines.splice(0)
  }

  intercept(pattern: RegExp, interceptor: Interceptor, times = 1): void {
    this.#rules.push({ pattern, interceptor, times })
  }

  /** Holds a call back, so that later ones could overtake it. */
  delay(pattern: RegExp, ms: number, times?: number): void {
    this.intercept(pattern, (send) => this.testbed.sleep(ms).then(send), times)
  }

  /** Runs a call immediately, but holds its response back. */
  delayResponse(pattern: RegExp, ms: number, times?: number): void {
    this.intercept(pattern, (send) => send().finally(() => this.testbed.sleep(ms)), times)
  }

  fail(pattern: RegExp, error: Error, times?: number): void {
    this.intercept(pattern, () => Promise.reject(error), times)
  }

  #pass(line: string, send: () => Promise<unknown>): Promise<unknown> {
    this.#lines.push(line)
    const rule = this.#rules.find(({ pattern, times }) => times > 0 && pattern.test(line))
    if (rule === undefined) return send()
    rule.times--
    return rule.interceptor(send)
  }
}
