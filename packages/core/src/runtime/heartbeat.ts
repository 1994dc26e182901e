/**
 * Lets the requests of a Cloudflare Worker share a load.
 *
 * workerd cancels a request that waits without a timer or I/O of its own, and a request that ends takes its loads with it: their
 * promises never settle. A timer that repeats solves both. It keeps a waiting request alive, and it stops when a loading request
 * ends, which tells the others to take the load over.
 */

/** ms */
const INTERVAL = 250
/** A request whose heartbeat has been silent for this long has ended, ms. A wrong guess costs one more load. */
const MAX_SILENCE = 1000
/** How long a load can outlive the response to its request, ms. It is Cloudflare's limit for `waitUntil`. */
const MAX_BACKGROUND_TIME = 30_000

/**
 * Calls of one turn come from one request, and share a heartbeat. So the keys of a batch are taken over together, and stay
 * below the limit of 10,000 timers per request.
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

  /** Keeps the heartbeat going for a load. That is bounded, because a timer keeps a Durable Object from hibernating. */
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
        // Workers refuse timers at module scope. A request takes over any load that is left unfinished there.
      }
    })
    return this.#nextBeat
  }
}
