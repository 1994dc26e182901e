/**
 * Detects a cache that's reused across requests in Cloudflare Workers. Sockets and timers there belong to the request
 * or Durable Object that created them, and end with it. An operation from another request would hang, because neither
 * its reply nor its timeout would ever arrive.
 */
import { CacheConfigError } from '@mtaio/exceptions'

export const IS_WORKERD = 'WebSocketPair' in globalThis

interface Socket {
  readonly readyState: number
}

declare const WebSocketPair: new () => { readonly 0: Socket }

/** Ties a cache to the first request that uses it. */
export class RequestGuard {
  /**
   * A dummy socket that identifies the owning request. workerd has no request ID, but it throws when one request
   * accesses another's socket.
   */
  #socket: Socket | undefined

  /** @throws `CacheConfigError` if the current request isn't the one that first used the cache. */
  check(): void {
    this.#socket ??= new WebSocketPair()[0]
    try {
      void this.#socket.readyState
    } catch (cause) {
      const text =
        'in Cloudflare Workers, connections belong to the request that opened them: create the cache in each request, or keep it in a Durable Object'
      throw new CacheConfigError(text, { cause, code: 'EDGE_RUNTIME' })
    }
  }
}
