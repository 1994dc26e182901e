/** Typed events, and how users' callbacks are called. */
import { isPromise, neededFunction, warn } from '../input/checks.js'
import { scopes } from './scope.js'

type Listener = (...args: any[]) => unknown

/**
 * Listeners by event. One that throws or rejects causes an `'error'` event; without a listener for that, a process warning.
 */
export class Emitter<Events extends { [name: string]: unknown[] }> {
  readonly #listeners = new Map<keyof Events, Set<Listener>>()

  /** @param outer - gets the errors for which there is no listener here: that of the cache around a namespace */
  constructor(private readonly outer?: Emitter<any>) {}

  /** Calls `listener` at each event, in order of registration; returns a function that removes it. */
  on<E extends keyof Events>(event: E, listener: (...args: Events[E]) => unknown): () => void {
    neededFunction(listener, 'a listener')
    const listeners = this.#listeners.get(event) ?? new Set()
    this.#listeners.set(event, listeners)
    // A function of its own, so that one listener given twice is removed once.
    const call: Listener = (...args: any) => listener(...args)
    listeners.add(call)
    return () => {
      if (listeners.delete(call) && listeners.size === 0) this.#listeners.delete(event)
    }
  }

  /** How many events have listeners. */
  get size(): number {
    return this.#listeners.size
  }

  has(event: keyof Events): boolean {
    return this.#listeners.has(event)
  }

  /** Calls the listeners. Never throws. */
  emit<E extends keyof Events>(event: E, ...args: Events[E]): void {
    const listeners = this.#listeners.get(event)
    if (!listeners && event === 'error') {
      if (this.outer) this.outer.emit(event, ...args)
      else reportFailure(args[0], 'a callback or background task')
    }
    // Those that are added on the way get the next event, and those that are removed get none.
    for (const listener of [...(listeners ?? [])]) {
      if (!listeners?.has(listener)) continue
      callSafely(
        () => listener(...args),
        (error) => {
          if (event === 'error') reportFailure(error, "a listener of 'error'")
          else this.emit('error', ...([error] as unknown as Events['error']))
        },
      )
    }
  }
}

/** Reports a failure that has no other way out as a process warning, the first of each kind. Never throws. */
function reportFailure(error: unknown, what: string): void {
  const textOf = (thrown: any): string => {
    const text = `${thrown?.stack ?? thrown}`
    return thrown?.cause ? `${text}\ncaused by ${textOf(thrown.cause)}` : text
  }
  try {
    warn(what, `${what} failed: ${textOf(error)}`)
  } catch {
    // An error that cannot be rendered, such as one whose `message` throws.
  }
}

/** Calls a user's function; returns its promise if it is asynchronous, which then never rejects. */
export function callSafely(call: () => unknown, failed: (error: unknown) => void): Promise<unknown> | undefined {
  try {
    // A load doesn't wait for the callbacks that it causes, so a callback that requests the load's key isn't a cycle.
    const answer = scopes.load ? scopes.run({ ...scopes.current, load: undefined }, call) : call()
    if (!isPromise(answer)) return undefined
    return Promise.resolve(answer).catch(failed)
  } catch (error) {
    failed(error)
    return undefined
  }
}
