/** A read's second round trip, for the markers that the first didn't cover, such as those of unexpected tags. */
import type { CacheError } from '@mtaio/exceptions'
import { NO_TAGS } from '../../format/envelope.js'
import type { Fetched } from '../../per-server/commands/fetch.js'
import { ServerResponse } from '../../per-server/redis-lookup.js'
import type { Server } from '../../per-server/server.js'
import type { ReadAttempt } from './read-attempt.js'

/** Asks the server that returned `response`. Stops waiting if the server hangs and is marked as down. */
export function fetchMarkers(
  { request, deadline }: ReadAttempt,
  response: ServerResponse<Server>,
  keys: readonly string[],
): Promise<Fetched | CacheError> {
  const { server, fetched } = response
  const moreKeys = server.slotStrategy.markersToComplete(request.space, response, keys)
  if (moreKeys.length === 0) return Promise.resolve(fetched)
  return new Promise((resolve) => {
    server.read({
      key: undefined,
      headerBytes: 0,
      markerKeys: NO_TAGS,
      moreKeys,
      deadline,
      onFetched: (_, markers) => resolve(markers),
      onReadError: (_, error) => resolve(error),
      onSlow: () => {
        if (!server.isUp) resolve(server.failure!)
      },
    })
  })
}

/**
 * Adds the answer of `fetchMarkers` to its response. After a failure, returns the error, or what still holds of the
 * response if only another shard has failed.
 */
export function completed(
  response: ServerResponse<Server>,
  answer: Fetched | CacheError,
): ServerResponse<Server> | CacheError {
  const error = answer instanceof Error ? answer : answer.failure
  if (!(answer instanceof Error)) response.add(answer.markers)
  if (error === undefined) return response
  const { server, fetched, record } = response
  const rest = server.slotStrategy.afterFailedCompletion(fetched, error)
  return rest === undefined ? error : new ServerResponse(server, rest, record)
}
