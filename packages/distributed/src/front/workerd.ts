/**
 * Cloudflare Workers. Sockets and timers belong to the request or the Durable Object that made them, and end with it. A call from
 * another request would wait forever for replies, and for its own timeout.
 */
import { CacheConfigError } from '@mtaio/exceptions'

export const IS_WORKERD = 'WebSocketPair' in globalThis

/** Remembers the request that has used a cache first. */
export class RequestGuard {
  /** workerd ties a signal to its request, too, and throws if another request reads it. */
  #signal: AbortSignal | undefined

  /** @throws CacheConfigError in any other request */
  check(): void {
    this.#signal ??= new AbortController().signal
    try {
      this.#signal.throwIfAborted()
    } catch (cause) {
      const text =
        'in Cloudflare Workers, connections belong to the request that opened them: create the cache in each request, or keep it in a Durable Object'
      throw new CacheConfigError(text, { cause, code: 'EDGE_RUNTIME' })
    }
  }
}
