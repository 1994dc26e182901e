/** Generates the application, the callers, and the incident of a history with steady traffic. Times are in ms. */
import type { LoadingOptions } from '@mtaio/core'
import type { SeededRandom } from '../seeded-random.js'
import { CALLERS, type Callers, WITHOUT_SIGNAL, WITHOUT_TIMEOUT } from './callers.js'

export const KEYS = ['a', 'b', 'c']
/** Calls per second, for each client and key. Every plan runs at both rates. */
export const RATES = { quiet: 0.5, busy: 5 }

export const INCIDENT_BEGINS = 10_000
export const BURST_ENDS = 30_000
export const INCIDENT_ENDS = 50_000
/** The time that recovery may take. It allows for the longest backoff, followed by the longest wait. */
const RECOVERY = 60_000
/** The time that a cold cache may take to reach a steady state. */
const WARM_UP = 20_000
/** How long traffic continues once its calls must succeed. */
const OBSERVATION = 30_000

const APIS = ['getOrSet', 'getOrSetMany', 'loadMany', 'memoize', 'memoize with signal', 'nested'] as const

/** The relative probability of each incident. */
const INCIDENTS = {
  /** One query never responds. */
  'one hangs': 2,
  /** No query that starts during the incident ever responds. */
  'all hang': 1,
  /** Queries wait for the end of the incident, as for a locked table. */
  blocked: 1,
  /** Queries take longer than the usual timeout. */
  slow: 1,
  /** Queries throw errors. */
  failing: 1,
  /** Queries throw a `Response`, which is a reply to one visitor. */
  replies: 1,
  /** Every key changes twice per load, until `BURST_ENDS`. */
  burst: 1,
  /** Every key changes twice per load, throughout the history. */
  churn: 1,
  none: 1,
}

export type Api = (typeof APIS)[number]
export type Incident = keyof typeof INCIDENTS

export interface Plan {
  readonly api: Api
  readonly incident: Incident
  /** Calls that start at this time or later must succeed. */
  readonly recoveredBy: number
  readonly trafficEnds: number
  readonly callers: Callers
  /** Whether entries get their tag from the call's options, or from the loader when it ends. */
  readonly tagging: 'none' | 'tags' | 'setTags'
  /** How the application tells the cache that the source has changed. */
  readonly change: 'delete' | 'set' | 'deleteByTag'
  readonly ttl: number
  /** How long a healthy query takes. */
  readonly latency: number
  /** How often a caller repeats a failed call. */
  readonly retries: number
  /** The number of connections that each client has to the source. */
  readonly pool: number
  /** Whether a query is canceled when its loader's signal aborts. */
  readonly honorsSignal: boolean
  /** The fraction of queries that throw a reply during a `'replies'` incident. */
  readonly replyRate: number
  /** The cache's defaults. Durations are in seconds. */
  readonly loading: LoadingOptions & { readonly refreshAhead?: number }
}

export function drawPlan(random: SeededRandom): Plan {
  const api = random.pick(APIS)
  const incident = random.weighted(INCIDENTS)
  const callers = random.pick(api === 'memoize' ? WITHOUT_SIGNAL : (Object.keys(CALLERS) as Callers[]))
  const tagging = random.pick(['none', 'tags', 'setTags'] as const)
  const ttl = random.pick([2000, 15_000])
  // Only a `timeout` replaces a hung background refresh (docs/rare-cases.md).
  const canRefresh = !incident.includes('hang') || !WITHOUT_TIMEOUT.includes(callers)
  const recoveredBy = incident === 'churn' || incident === 'none' ? WARM_UP : INCIDENT_ENDS + RECOVERY
  return {
    api,
    incident,
    recoveredBy,
    trafficEnds: recoveredBy + OBSERVATION,
    callers,
    tagging,
    change: tagging === 'none' ? random.pick(['delete', 'set'] as const) : 'deleteByTag',
    ttl,
    latency: random.pick([2000, 2000, 3000, 6000]),
    retries: random.pick([0, 0, 2]),
    pool: drawPool(random, incident),
    honorsSignal: random.chance(0.5) && api !== 'memoize',
    replyRate: random.pick([0.2, 1]),
    loading: drawLoading(random, ttl, canRefresh),
  }
}

function drawPool(random: SeededRandom, incident: Incident): number {
  // A reply may cost each caller a query, so the source must be able to serve the traffic without a cache.
  if (incident === 'replies') return Infinity
  // Constant invalidations need two connections per key.
  return random.pick([incident === 'churn' ? 10 : 3, 10, 50])
}

function drawLoading(random: SeededRandom, ttl: number, canRefresh: boolean): Plan['loading'] {
  const choices: Plan['loading'][] = [{}, {}, { staleIfError: '1h' }, { refreshAhead: ttl / 3000 }]
  if (canRefresh) {
    choices.push({ staleIfError: '1h', softTimeout: '200ms' }, { staleWhileRevalidate: random.pick(['20s', '1h']) })
  }
  return { ...random.pick(choices), ...random.pick([{}, {}, { errorTtl: 2 }]) }
}
