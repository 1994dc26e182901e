/** Sends each request when it is due, without waiting for earlier ones. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Customers } from './customers.js'
import { SLOW_MS, type Tally } from './tally.js'
import type { PlannedRequest } from './traffic.js'

export interface Sending {
  /** The start of the incident. Each request's `due` time is relative to this. */
  readonly origin: number
  /** From this time on, the rest of the plan is dropped as soon as the shop has recovered. */
  readonly earliestEnd: number
  readonly customers: Customers
  readonly tally: Tally
}

/** Resolves when every request that was sent has completed or timed out. */
export async function sendRequests(plan: readonly PlannedRequest[], sending: Sending): Promise<void> {
  const { origin, earliestEnd, customers, tally } = sending
  /** The requests in flight, oldest first. */
  const inFlight = new Map<PlannedRequest, Promise<void>>()

  async function send(request: PlannedRequest): Promise<void> {
    const visit = await customers.visit(request.customer, request.route, origin + request.due)
    inFlight.delete(request)
    tally.addVisit(visit)
    if (request.changesPrice) for (const price of visit.prices) tally.addChange(price, visit.ended)
  }

  function hasRecovered(now: number): boolean {
    const [oldest] = inFlight.keys()
    return tally.isRecoveredAt(now) && (oldest === undefined || now - (origin + oldest.due) <= SLOW_MS)
  }

  for (const request of plan) {
    const due = origin + request.due
    if (due > performance.now()) await sleep(due - performance.now())
    if (due > earliestEnd && hasRecovered(due)) break
    inFlight.set(request, send(request))
  }
  await Promise.all(inFlight.values())
}
