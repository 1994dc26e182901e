/** The HTTP routes. They don't know which results are cached. */
import type { Cache } from '@mtaio/core'
import express, { type Express, type NextFunction, type Request, type Response } from 'express'
import type { Database } from './database.js'
import { BadRequest, dateOf, idOf, idsOf, titleOf } from './input.js'
import { IssueNotFound } from './issues.js'
import { collectMetrics } from './metrics.js'
import { Tracker } from './tracker.js'

/** Stands in for your authentication. The tenant must come from a credential, never from a parameter. */
const TENANTS = new Map([
  ['Bearer acme-key', 'acme'],
  ['Bearer globex-key', 'globex'],
])

class Unauthorized extends Error {}

type Handler = (tracker: Tracker, request: Request, response: Response) => Promise<unknown>

/** Returns the application, and a function that waits for its running handlers, even if their clients have left. */
export function createApp(cache: Cache, database: Database): { app: Express; drain: () => Promise<unknown> } {
  const app = express().use(express.json())
  const metrics = collectMetrics(cache)
  const running = new Set<Promise<unknown>>()

  function route(method: 'get' | 'post' | 'patch', path: string, handler: Handler): void {
    app[method](path, async (request, response) => {
      const tenant = TENANTS.get(request.headers.authorization ?? '')
      if (tenant === undefined) throw new Unauthorized('send an API key in the Authorization header')
      const handled = handler(new Tracker(cache, database, tenant), request, response)
      running.add(handled)
      await handled.finally(() => running.delete(handled))
    })
  }

  route('get', '/issues', async ({ issues }, { query }, response) => {
    response.json(await issues.dueBy(dateOf(query.dueBy, 'dueBy')))
  })

  route('get', '/issues/:id', async ({ issues }, { params }, response) => {
    const issue = await issues.find(idOf(params.id))
    if (issue === null) throw new IssueNotFound(`issue ${params.id} doesn't exist`)
    response.json(issue)
  })

  route('get', '/summary', async ({ reports }, _request, response) => {
    response.json(await reports.summary())
  })

  route('post', '/issues', async ({ issues }, { body = {} }, response) => {
    response.status(201).json(await issues.create(titleOf(body.title), dateOf(body.dueOn, 'dueOn')))
  })

  route('patch', '/issues/:id', async ({ issues }, { params, body = {} }, response) => {
    await issues.rename(idOf(params.id), titleOf(body.title))
    response.sendStatus(204)
  })

  route('post', '/issues/close', async (tracker, { body = {} }, response) => {
    await tracker.closeAll(idsOf(body.ids))
    response.sendStatus(204)
  })

  app.get('/metrics', async (_request, response) => {
    response.type(metrics.contentType).send(await metrics.metrics())
  })

  app.use((error: unknown, _request: Request, response: Response, next: NextFunction) => {
    if (error instanceof BadRequest) response.status(400).json({ error: error.message })
    else if (error instanceof Unauthorized) response.status(401).json({ error: error.message })
    else if (error instanceof IssueNotFound) response.status(404).json({ error: error.message })
    else next(error)
  })

  return { app, drain: () => Promise.allSettled(running) }
}
