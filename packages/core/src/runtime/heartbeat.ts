/**
 * Lets concurrent requests in a Cloudflare Worker share a load.
 *
 * workerd cancels a request that waits without its own timer or I/O. It also abandons a request's loads when the
 * request ends, so their promises never settle. A repeating timer (the heartbeat) solves both problems. It keeps a
 * waiting request alive, and it stops when the loading request ends, which tells the other requests to take over the
 * load.
 */

/** The time between heartbeats, in milliseconds. */
const INTERVAL = 250
/**
 * A request is assumed to have ended after this many milliseconds without a heartbeat. A false positive costs one extra
 * load.
 */
const MAX_SILENCE = 1000
/**
 * How long a load can continue after its request's response, in milliseconds. This is Cloudflare's limit for
 * `waitUntil`.
 */
const MAX_BACKGROUND_TIME = 30_000

/**
 * The heartbeat shared by all calls in the current tick, which come from the same HTTP request. Sharing it keeps a
 * large batch of loads below Cloudflare's limit of 10,000 timers per request. If the request ends, its loads are also
 * detected as lost together, so they can restart as one batch.
 */
let ofThisTurn: Heartbeat | undefined

export class Heartbeat {
  #beatAt = performance.now()
  #listeners = 0
  #nextBeat: Promise<void> | undefined
  #timer: ReturnType<typeof setTimeout> | undefined

  /** Returns the heartbeat of the calling request, or `undefined` outside of Workers. */
  static current(): Heartbeat | undefined {
    if (!ofThisTurn && 'WebSocketPair' in globalThis) {
      ofThisTurn = new Heartbeat()
      void Promise.resolve().then(() => {
        ofThisTurn = undefined
      })
    }
    return ofThisTurn
  }

  get hasStopped(): boolean {
    return performance.now() - this.#beatAt > MAX_SILENCE
  }

  /** Keeps the heartbeat going until the returned function is called. `onBeat` runs in the caller's `AsyncLocalStorage`. */
  listen(onBeat: () => void): () => void {
    let isListening = true
    const repeat = async (): Promise<void> => {
      while (isListening) {
        await this.#next()
        if (isListening) onBeat()
      }
    }
    this.#listeners++
    void repeat()
    return () => {
      if (isListening && --this.#listeners === 0) {
        if (this.#timer !== undefined) clearTimeout(this.#timer)
        this.#nextBeat = undefined
      }
      isListening = false
    }
  }

  /**
   * Keeps the heartbeat running during a load. It stops after `MAX_BACKGROUND_TIME`, because a timer keeps a Durable
   * Object from hibernating.
   */
  hold(): () => void {
    const until = this.#beatAt + MAX_BACKGROUND_TIME
    const release = this.listen(() => this.#beatAt > until && release())
    return release
  }

  #next(): Promise<void> {
    this.#nextBeat ??= new Promise((resolve) => {
      const beat = (): void => {
        this.#nextBeat = undefined
        this.#beatAt = performance.now()
        resolve()
      }
      try {
        this.#timer = setTimeout(beat, INTERVAL)
      } catch {
        // Workers don't allow timers at module scope. If a load started there never finishes, a later request takes it
        // over.
      }
    })
    return this.#nextBeat
  }
}
