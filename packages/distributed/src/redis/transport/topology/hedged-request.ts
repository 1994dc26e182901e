/** Sends hedged requests to interchangeable servers, so that one that's down or unresponsive adds little delay. */
import type { CacheError } from '@mtaio/exceptions'
import type { CommandTracker } from '../command-tracker.js'
import { isForbidden } from '../errors.js'

/** The maximum time to wait for a server before also trying the next one, in ms. */
const HEDGE_AFTER = 200

/**
 * Tries the servers in order and returns the first successful response. The next server is tried as soon as the
 * previous one fails or is slow.
 *
 * @param servers - Must not be empty.
 * @throws CacheError The first error, if all servers fail. If a server forbids the command, its error is thrown
 *   immediately.
 */
export function hedgedRequest<S, A>(
  servers: readonly S[],
  ask: (server: S) => Promise<A>,
  deadline: number,
  { clock }: CommandTracker,
): Promise<A> {
  const timeLeft = Math.max(0, deadline - clock.now())
  const delay = Math.min(HEDGE_AFTER, timeLeft / (servers.length + 1))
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
