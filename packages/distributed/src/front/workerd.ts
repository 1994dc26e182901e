/**
 * Cloudflare Workers. Sockets and timers belong to the request or the Durable Object that made them, and end with it. A call from
 * another request would wait forever for replies, and for its own timeout.
 */
import { CacheConfigError } from '@mtaio/exceptions'

export const IS_WORKERD = 'WebSocketPair' in globalThis

interface Socket {
  readonly readyState: number
}

declare const WebSocketPair: new () => { readonly 0: Socket }

/** Remembers the request that has used a cache first. */
export class RequestGuard {
  /** workerd has no name for a request, but throws if one request reads the socket of another. This socket connects to nothing. */
  #socket: Socket | undefined

  /** @throws CacheConfigError in any other request */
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
