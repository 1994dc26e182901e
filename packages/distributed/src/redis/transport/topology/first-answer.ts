/** Asks servers of which any one can answer, so that none that is down or hangs delays the answer by much. */
import type { CacheError } from '@mtaio/exceptions'
import type { CommandTracker } from '../command-tracker.js'
import { isForbidden } from '../errors.js'

/** When the next server gets the question although the one before has not failed yet, ms at most. */
const HEDGE_AFTER = 200

/**
 * Asks the servers in their order, each when the one before has failed or is slow, and returns the first answer.
 *
 * @param servers - at least one
 * @throws CacheError of the first that failed if all do, or at once that of a server that forbids the command
 */
export function firstAnswer<S, A>(
  servers: readonly S[],
  ask: (server: S) => Promise<A>,
  deadline: number,
  { clock }: CommandTracker,
): Promise<A> {
  const delay = Math.min(HEDGE_AFTER, (deadline - clock.now()) / (servers.length + 1))
  const errors: CacheError[] = []
  let asked = 0
  let cancelHedge: (() => void) | undefined
  return new Promise((resolve, reject) => {
    const stopAsking = (): void => {
      cancelHedge?.()
      asked = servers.length
    }
    const onAnswer = (answer: A): void => {
      stopAsking()
      resolve(answer)
    }
    const onError = (error: CacheError): void => {
      if (errors.push(error) < servers.length && !isForbidden(error)) return askNext()
      stopAsking()
      reject(isForbidden(error) ? error : errors[0])
    }
    const askNext = (): void => {
      cancelHedge?.()
      if (asked === servers.length) return
      ask(servers[asked++]!).then(onAnswer, onError)
      if (asked < servers.length) cancelHedge = clock.setTimer(askNext, delay)
    }
    askNext()
  })
}
