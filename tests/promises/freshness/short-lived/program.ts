/**
 * Makes some of the calls and prints their results. It then exits without closing the cache, as abruptly as a
 * serverless function is frozen, so any work that a call has left for later is lost.
 */
import { type CreateCacheOptions, createCache } from '@mtaio/distributed'
import { CALLS } from './calls.js'

export interface Job {
  readonly url: string
  readonly options: CreateCacheOptions
  /** The range of calls to make, as for `slice`. */
  readonly start: number
  readonly end: number
}

const { url, options, start, end }: Job = JSON.parse(process.argv[2]!)
const cache = createCache(url, { operationTimeout: '20s', ...options })
const results: unknown[] = []
for (const [title, run] of CALLS.slice(start, end)) results.push({ title, result: await run(cache) })
console.log(JSON.stringify(results))
process.exit()
