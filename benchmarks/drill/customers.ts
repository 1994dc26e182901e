/** Simulates the shop's customers and their cookies. A customer whose session is lost logs in again. */
import { Agent, type RequestOptions, request } from 'node:http'
import type { Price, Visit } from './tally.js'

export type Route = readonly [method: 'GET' | 'POST', path: string]

interface ShopResponse {
  readonly status: number
  readonly body: string
  readonly cookie: string | undefined
}

/** A request that takes longer has failed. */
const TIMEOUT_MS = 10_000
const CAUSE_LENGTH = 80

export class Customers {
  readonly #port: number
  readonly #agent = new Agent({ keepAlive: true })
  readonly #cookies: (string | undefined)[]
  readonly #loggedOut = new Set<number>()

  constructor(port: number, count: number) {
    this.#port = port
    this.#cookies = Array.from({ length: count })
  }

  /** @throws Error if the shop refuses a login */
  async logIn(): Promise<void> {
    for (const customer of this.#cookies.keys()) {
      const { status, body } = await this.#send(customer, ['POST', '/login'])
      if (status !== 200) throw new Error(`a login before the event has failed with ${status}: ${body}`)
    }
  }

  /** Requests the routes with all customers concurrently, so that each opens a connection. Failures are ignored. */
  async warmUp(routes: readonly Route[]): Promise<void> {
    const rest = routes.values()
    const browse = async (customer: number): Promise<void> => {
      for (const route of rest) await this.visit(customer, route, performance.now())
    }
    await Promise.all([...this.#cookies.keys()].map(browse))
  }

  /** Never rejects. */
  async visit(customer: number, route: Route, began: number): Promise<Visit> {
    try {
      const prices = await this.#pricesFrom(customer, route)
      return { began, ended: performance.now(), prices }
    } catch (error) {
      // Failures are grouped by message, so remove the address and truncate the details.
      const failure = (error as Error).message.replace(/127\.0\.0\.1:\d+/g, 'the server').slice(0, CAUSE_LENGTH)
      return { began, ended: performance.now(), prices: [], failure }
    }
  }

  /**
   * Returns how many customers lost their session. Each makes one more request, because some haven't made one since the
   * incident.
   */
  async countLogouts(): Promise<number> {
    const visits = [...this.#cookies.keys()].map((each) => this.visit(each, ['GET', '/account'], performance.now()))
    await Promise.all(visits)
    return this.#loggedOut.size
  }

  close(): void {
    this.#agent.destroy()
  }

  async #pricesFrom(customer: number, route: Route): Promise<Price[]> {
    let response = await this.#send(customer, route)
    if (response.status === 401) {
      this.#loggedOut.add(customer)
      response = await this.#send(customer, ['POST', '/login'])
      if (response.status === 200) response = await this.#send(customer, route)
    }
    if (response.status !== 200) throw new Error(response.body)
    return JSON.parse(response.body).products
  }

  async #send(customer: number, [method, path]: Route): Promise<ShopResponse> {
    const headers = { 'x-customer': `customer ${customer}`, cookie: this.#cookies[customer] ?? '' }
    const response = await exchange({ host: '127.0.0.1', port: this.#port, agent: this.#agent, method, path, headers })
    // Only a login creates a session. A cookie in any other response may have been replaced by a later login.
    if (path === '/login' && response.status === 200)
      this.#cookies[customer] = response.cookie ?? this.#cookies[customer]
    return response
  }
}

/** Plain `node:http` takes a fraction of the CPU time of `fetch`, and the shops need the cores. */
function exchange(options: RequestOptions): Promise<ShopResponse> {
  return new Promise((resolve, reject) => {
    const sent = request(options, (response) => {
      const cookie = response.headers['set-cookie']?.[0].split(';')[0]
      let body = ''
      response.setEncoding('utf8').on('data', (piece) => {
        body += piece
      })
      response.on('end', () => resolve({ status: response.statusCode!, body, cookie })).on('error', reject)
    })
    const timer = setTimeout(() => sent.destroy(new Error('no answer in time')), TIMEOUT_MS)
    sent.on('error', reject).on('close', () => clearTimeout(timer))
    sent.end()
  })
}
