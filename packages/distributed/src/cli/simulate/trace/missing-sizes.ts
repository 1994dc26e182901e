/** Fills in sizes for requests that were logged without one, such as cache misses and HTTP 304 responses. */
import type { Requests } from '@mtaio/policies/simulator'

export interface MissingSizes {
  /** Requests that got their size from another request. */
  readonly filledRequests: number
  /** Keys that have no size in any request. */
  readonly keysWithoutSize: number
}

/** Replaces, in place, each weight of 0 with the last known weight of its key, or else with the first. */
export function fillMissingSizes({ ids, keys, weights }: Requests): MissingSizes {
  if (weights === undefined) return { filledRequests: 0, keysWithoutSize: 0 }
  const known = new Float64Array(keys)
  for (let request = 0; request < ids.length; request++) known[ids[request]!] ||= weights[request]!
  let filledRequests = 0
  for (let request = 0; request < ids.length; request++) {
    const id = ids[request]!
    if (weights[request]! > 0) {
      known[id] = weights[request]!
    } else if (known[id]! > 0) {
      weights[request] = known[id]!
      filledRequests++
    }
  }
  return { filledRequests, keysWithoutSize: known.filter((size) => size === 0).length }
}
