/** Plans the requests of a run. All contenders get the same ones at the same times, whether or not they keep up. */
import { seededRandom } from '../measure/random.js'
import { zipfSequence } from '../measure/zipf.js'
import type { Route } from './customers.js'
import type { DrillEvent } from './events.js'

export interface Size {
  readonly products: number
  readonly customers: number
  readonly requestsPerSecond: number
  /** Traffic continues for at least this long after the incident, and longer if the shop hasn't recovered. */
  readonly minSecondsAfter: number
  readonly maxSecondsAfter: number
}

export interface PlannedRequest {
  /** When to send the request, in ms from the start of the incident. */
  readonly due: number
  readonly customer: number
  readonly route: Route
  readonly changesPrice: boolean
}

export const PRICE_CHANGE_PERCENT = 2
export const CART_PERCENT = 15
const ZIPF_EXPONENT = 0.8
/** Traffic starts this long before the incident, so that requests are in flight when it begins. */
export const LEAD_MS = 1000

export function planRequests(size: Size, { seconds, traffic = 1, burst = 1 }: DrillEvent): PlannedRequest[] {
  const random = seededRandom(1)
  const times: number[] = []
  for (let due = -LEAD_MS; due < 1000 * (seconds + size.maxSecondsAfter);) {
    times.push(due)
    const isDuringIncident = due >= 0 && due < 1000 * seconds
    const meanGap = 1000 / (size.requestsPerSecond * traffic * (isDuringIncident ? burst : 1))
    // Independent arrivals form a Poisson process, so the gaps between them are exponentially distributed.
    due -= meanGap * Math.log(1 - random() / 2 ** 32)
  }
  const products = drawProducts(size, times.length, random)
  return times.map((due, index): PlannedRequest => {
    const route = routeFor(random() % 100, products[index])
    return { due, customer: random() % size.customers, route, changesPrice: route[1].startsWith('/prices') }
  })
}

/** Returns routes in the usual mix, for the warm-up. */
export function drawRoutes(size: Size, count: number): Route[] {
  const random = seededRandom(3)
  return Array.from(drawProducts(size, count, random), (id) => routeFor(random() % 100, id))
}

/** Draws product IDs from a Zipf distribution, so that a few products are hot. */
export function drawProducts({ products }: Size, count: number, random: () => number): Uint32Array {
  return zipfSequence(products, ZIPF_EXPONENT, count, random)
}

function routeFor(percentile: number, id: number): Route {
  if (percentile < PRICE_CHANGE_PERCENT) return ['POST', `/prices/${id}`]
  if (percentile < PRICE_CHANGE_PERCENT + CART_PERCENT) return ['POST', `/cart/${id}`]
  return ['GET', `/products/${id}`]
}
