/** A visitor whose requests run a test's handlers, in an order that the test controls. */
import type { Cache } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import express, { type RequestHandler } from 'express'
import session, { type SessionOptions } from 'express-session'
import { Gate, listen } from './listen.js'

export type Fields = Record<string, any>
/** `pause` waits until the test resumes a request that it has started with `start`. */
export type Handler = (session: Fields, request: Fields, pause: () => Promise<void>) => unknown
/** Sends a request to one of two servers, and returns the response's `Set-Cookie` header. */
export type Send = (server: 0 | 1, cookie: string, route: (request: Fields) => Promise<void>) => Promise<unknown>

/** Calls a session method that takes a callback in both frameworks. */
export function call(session: Fields, method: 'save' | 'reload' | 'regenerate'): Promise<void> {
  return new Promise((resolve, reject) => session[method]((error: unknown) => (error ? reject(error) : resolve())))
}

/** Returns a copy of the application's own fields. */
export function dataOf(session: Fields): Fields {
  const { cookie: _, __fastifySessionMetadata: __, ...data } = JSON.parse(JSON.stringify(session))
  return data
}

export class Visitor {
  #cookie = ''

  constructor(private readonly send: Send) {}

  /** Runs a whole request on the second server. */
  request(handler: Handler): Promise<void> {
    return this.#run(1, handler, new Gate())
  }

  /** Runs a request on the first server until it pauses. The returned function finishes it. */
  async start(handler: Handler): Promise<() => Promise<void>> {
    const gate = new Gate()
    const response = this.#run(0, handler, gate)
    await Promise.race([gate.reached, response])
    return () => {
      gate.open()
      return response
    }
  }

  /** Runs `fast` while `slow` pauses, and returns the session that the next request sees. */
  async race(initial: Fields, slow: Handler, fast: Handler): Promise<Fields> {
    await this.request((session) => Object.assign(session, structuredClone(initial)))
    const finish = await this.start(slow)
    await this.request(fast)
    await finish()
    return this.read()
  }

  async read(): Promise<Fields> {
    let data: Fields = {}
    await this.request((session) => (data = dataOf(session)))
    return data
  }

  async #run(server: 0 | 1, handler: Handler, gate: Gate): Promise<void> {
    const sent = this.#cookie
    const failures: unknown[] = []
    const header = await this.send(server, sent, async (request) => {
      try {
        await handler(request.session, request, () => gate.pass())
      } catch (error) {
        failures.push(error)
      }
    })
    const received = String(header ?? sent).split(';')[0]!
    if (received !== sent && !received.endsWith('=')) this.#cookie = received
    if (failures.length > 0) throw failures[0]
  }
}

export function sessionMiddleware(cache: Cache, options: Partial<SessionOptions> = {}): RequestHandler {
  const defaults = { secret: 'test', resave: false, saveUninitialized: true, cookie: { maxAge: 600_000 } }
  return session({ store: new SessionStore(cache), ...defaults, ...options })
}

/** Serves each cache from an Express application of its own. */
export async function serveExpress(
  caches: readonly Cache[],
  options: Partial<SessionOptions> = {},
  middleware: RequestHandler[] = [],
): Promise<Send> {
  const routes: Array<Parameters<Send>[2]> = []
  const serve = (cache: Cache) =>
    listen(
      express().use(sessionMiddleware(cache, options), ...middleware, async (request, response) => {
        await routes[Number(request.query.route)]!(request)
        response.end('done')
      }),
    )
  const urls = await Promise.all(caches.map(serve))
  return async (server, cookie, route) => {
    const response = await fetch(`${urls[server]}?route=${routes.push(route) - 1}`, { headers: { cookie } })
    await response.text()
    return response.headers.get('set-cookie')
  }
}
