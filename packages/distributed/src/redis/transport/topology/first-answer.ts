/** Asks servers of which any one can answer, so that none that is down or hangs delays the answer by much. */
import type { CacheError } from '@mtaio/exceptions'
import type { CommandTracker } from '../command-tracker.js'
import { isForbidden } from '../errors.js'

/** If a server has not answered after at most 200 ms, the next server is asked too. */
const HEDGE_AFTER = 200

/**
 * Asks the servers in order, and returns the first answer. Each server is asked when the one before has failed or is
 * slow.
 *
 * @param servers - at least one
 * @throws CacheError the first error if all servers fail, or at once the error of a server that forbids the command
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
