/** A call of `withLock` whose function runs until the test ends it. */
import { type Cache, type LockOptions, withLock } from '../src/index.js'

interface Holder {
  readonly signal: AbortSignal
  /** Lets the function return `'finished'`, and returns the call's promise. */
  finish(): Promise<string>
}

/** Resolves once the caller holds the lock `k`. */
export function holdLock(cache: Cache, options?: LockOptions): Promise<Holder> {
  return new Promise((resolve, reject) => {
    const work = ({ signal }: { signal: AbortSignal }): Promise<string> =>
      new Promise((end) => {
        const finish = (): Promise<string> => {
          end('finished')
          return call
        }
        resolve({ signal, finish })
      })
    const call = withLock(cache, 'k', work, options)
    call.catch(reject)
  })
}
