/** The errors for data that has moved to or from Redis Cluster (`../slot-strategies/moves/convert.ts`). */
import { CacheConfigError, CacheConnectionError, type CacheError } from '@mtaio/exceptions'
import type { RemoteServer } from '../per-server/remote-server.js'
import { isTransient } from '../transport/errors.js'

const MIGRATE = "run `mtaio migrate` with this cache's --url and --namespace"

/** For a client that doesn't convert the data, such as the CLI. */
export function unconvertedError(server: RemoteServer): CacheError {
  return refusal(server, `and has yet to be converted: start the application, or ${MIGRATE}`)
}

export function movedWhileRunningError(server: RemoteServer): CacheError {
  return refusal(server, 'while this process was running, or the server has changed its mode: restart the process')
}

export function convertingError(server: RemoteServer): CacheError {
  const text = `${subjectOf(server)} and is being converted: try again in a moment, or if your processes exit before that ends, ${MIGRATE}`
  return new CacheConnectionError(text, { node: server.id, code: 'CATCHING_UP' })
}

export function conversionFailedError(server: RemoteServer, cause: Error): CacheError {
  if (cause instanceof CacheConfigError && cause.code === 'SERVER_FULL') {
    const step = `raise the server's maxmemory, or to accept that loss, ${MIGRATE}, and --discard`
    return refusal(server, `but converting it could evict data that can't be reloaded: ${step}`, cause)
  }
  const text = `but its conversion has failed, and the next call tries again: ${cause.message}`
  if (!isTransient(cause)) return refusal(server, text, cause)
  return new CacheConnectionError(`${subjectOf(server)} ${text}`, { node: server.id, code: 'CATCHING_UP', cause })
}

function refusal(server: RemoteServer, text: string, cause?: Error): CacheError {
  return new CacheConfigError(`${subjectOf(server)} ${text}`, { node: server.id, code: 'MOVED_DATA', cause })
}

function subjectOf({ deps, id, slotStrategy }: RemoteServer): string {
  const direction = slotStrategy.kind === 'slotted' ? 'to' : 'from'
  return `the cache '${deps.root}' on ${id} has been moved ${direction} Redis Cluster,`
}
