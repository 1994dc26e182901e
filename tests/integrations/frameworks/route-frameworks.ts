/** The same small application in four frameworks. Its middleware renews each visitor's cookie on every response. */
import { once } from 'node:events'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import express, { type ErrorRequestHandler } from 'express'
import fastify from 'fastify'
import { Hono } from 'hono'
import { HTTPException } from 'hono/http-exception'
import {
  createRequestHandler,
  type LoaderFunctionArgs,
  type MiddlewareFunction,
  redirect,
  type ServerBuild,
} from 'react-router'
import { onTestFinished } from 'vitest'

export type Params = { id?: string | undefined }

/** The handlers for GET and POST `/posts/:id`. They receive the framework's own `params` object. */
export interface Routes {
  read(params: Params): Promise<object>
  write?(params: Params): Promise<void>
}

export type Send = (path: string, init?: RequestInit) => Promise<Response>

export interface Framework {
  name: string
  /** Starts an application that lasts until the test ends. */
  start(routes: Routes): Promise<Send>
  /** Returns what a handler throws to redirect to `/about`. */
  redirect(): unknown
  /** Returns what a handler throws to send a 404 with a body. */
  notFound(): unknown
}

class Redirect extends Error {
  readonly location = '/about'
}

const notFoundError = (): Error => Object.assign(new Error('No such post'), { statusCode: 404 })
const notFoundResponse = (): Response => new Response('No such post', { status: 404 })

async function listen(listener: RequestListener): Promise<Send> {
  const server = createServer(listener).listen(0, '127.0.0.1')
  onTestFinished(() => server.close().closeAllConnections())
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  return (path, init) => fetch(`http://127.0.0.1:${port}${path}`, { ...init, redirect: 'manual' })
}

function startExpress({ read, write }: Routes): Promise<Send> {
  const app = express()
  app.use((request, response, next) => {
    response.append('set-cookie', request.headers.cookie ?? '')
    next()
  })
  app.get('/posts/:id', async (request, response) => response.json(await read(request.params)))
  app.post('/posts/:id', async (request, response) => response.send(await write?.(request.params)))
  const onError: ErrorRequestHandler = (error, _request, response, _next) => {
    if (error instanceof Redirect) response.redirect(error.location)
    else response.status(error.statusCode ?? 500).send(error.message)
  }
  return listen(app.use(onError))
}

export async function startFastify({ read, write }: Routes): Promise<Send> {
  const app = fastify()
  app.addHook('onRequest', async (request, reply) => void reply.header('set-cookie', request.headers.cookie))
  // Sending an error passes it on to Fastify's default handler.
  app.setErrorHandler((error, _request, reply) =>
    error instanceof Redirect ? reply.redirect(error.location) : reply.send(error),
  )
  app.get<{ Params: Params }>('/posts/:id', (request) => read(request.params))
  app.post<{ Params: Params }>('/posts/:id', async (request) => write?.(request.params))
  await app.ready()
  return listen(app.routing)
}

async function startHono({ read, write }: Routes): Promise<Send> {
  const app = new Hono()
  app.use(async (c, next) => {
    await next()
    c.header('set-cookie', c.req.header('cookie'), { append: true })
  })
  // In Hono 5, the query has no prototype, but the parameters do.
  app.get('/posts/:id', async (c) => c.json(await read(Object.assign(c.req.query(), c.req.param()))))
  app.post('/posts/:id', async (c) => {
    await write?.(c.req.param())
    return c.body(null)
  })
  return async (path, init) => app.request(path, init)
}

async function startReactRouter({ read, write }: Routes): Promise<Send> {
  const renewCookie: MiddlewareFunction<Response> = async ({ request }, next) => {
    const response = await next()
    response.headers.append('set-cookie', request.headers.get('cookie') ?? '')
    return response
  }
  const module = {
    middleware: [renewCookie],
    loader: async ({ params }: LoaderFunctionArgs) => Response.json(await read(params)),
    action: async ({ params }: LoaderFunctionArgs) => {
      await write?.(params)
      return new Response()
    },
  }
  // A route without a component needs only this part of what `react-router build` generates.
  const build = {
    routes: { post: { id: 'post', path: 'posts/:id', module } },
    entry: { module: {} },
    routeDiscovery: { mode: 'initial' },
    future: {},
    prerender: [],
    ssr: true,
  }
  const handle = createRequestHandler(build as unknown as ServerBuild, 'production')
  return (path, init) => handle(new Request(`http://localhost${path}`, init))
}

export const FRAMEWORKS: Framework[] = [
  { name: 'Express', start: startExpress, redirect: () => new Redirect(), notFound: notFoundError },
  { name: 'Fastify', start: startFastify, redirect: () => new Redirect(), notFound: notFoundError },
  {
    name: 'Hono',
    start: startHono,
    redirect: () => new HTTPException(302, { res: new Response('Moved', { headers: { location: '/about' } }) }),
    notFound: () => new HTTPException(404, { res: notFoundResponse() }),
  },
  { name: 'React Router', start: startReactRouter, redirect: () => redirect('/about'), notFound: notFoundResponse },
]
