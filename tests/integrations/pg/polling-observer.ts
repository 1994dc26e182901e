/** Observes the polling connection of `cachedDriver`, which is a direct instance of the `Client` that it was given. */
import { setImmediate } from 'node:timers/promises'

export class PollingObserver {
  readonly Client: any
  /** The SQL that the connection has sent. */
  readonly sent: string[] = []
  readonly #running = new Set<Promise<unknown>>()

  constructor(Base: any, beforePoll?: (text: string, values: string[]) => unknown) {
    const observer = this
    this.Client = class Client extends Base {
      connect(...args: unknown[]) {
        return this.constructor === Client ? observer.#track(super.connect()) : super.connect(...args)
      }

      query(...args: any[]) {
        if (this.constructor !== Client) return super.query(...args)
        observer.sent.push(args[0])
        return observer.#track((async () => beforePoll?.(args[0], args[1]))().then(() => super.query(...args)))
      }
    }
  }

  /** The number of query analyses in `sent`. */
  get analyses(): number {
    return this.sent.filter((text) => text.includes('mtaio.reads')).length
  }

  /** Resolves once the connection has nothing more to send. */
  async untilIdle(): Promise<void> {
    await setImmediate()
    while (this.#running.size > 0) {
      await Promise.allSettled(this.#running)
      await setImmediate()
    }
  }

  #track(work: Promise<unknown>): Promise<unknown> {
    this.#running.add(work)
    return work.finally(() => this.#running.delete(work))
  }
}
