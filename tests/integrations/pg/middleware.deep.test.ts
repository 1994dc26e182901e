/** Tests the middleware printed in docs/queries.md on real servers. */
import { once } from 'node:events'
import {
  Agent,
  type ClientRequest,
  createServer,
  type IncomingMessage,
  type RequestOptions,
  request,
  type Server,
} from 'node:http'
import type { AddressInfo } from 'node:net'
import { finished } from 'node:stream'
import { json } from 'node:stream/consumers'
import { setImmediate as turn } from 'node:timers/promises'
import express from 'express'
import fastify from 'fastify'
import { describe, expect, it, onTestFinished } from 'vitest'
import { gate } from '../../promises/freshness/scopes/fixture.js'
import { blockWith, evaluate, lineFor } from '../../repository/docs/printed.js'
import { eventually, HAS_POSTGRES, requireFramework, usePostgres } from '../postgres/database.js'
import { outcomeBetween } from './cached-pool.js'
import { runSetUp, withoutImports } from './printed-set-up.js'
import { SHOP } from './shop-orms.js'
import { stopClocks } from './stop-clocks.js'

/** The middleware covers the first path only. */
const [CACHED, PLAIN] = ['/catalog/lamp', '/cart']
const NAME = 'select name from products where id = 1'
const LOGINS = `create table logins as select * from (values ('ada', 1), ('grace', 2)) as given (token, favorite)`
/** This body arrives in several chunks, so its end is triggered by a socket event. */
const LARGE_BODY = { padding: 'x'.repeat(90_000) }
const WRITE_METHODS = ['POST', 'PUT', 'PATCH', 'DELETE']

interface Application {
  /** Runs the recipe's line for this framework, with `names` in scope. */
  install(names: object): Promise<unknown>
  /** Runs before the middleware, as a login check does. */
  before(): Promise<void>
  /** Answers both paths. */
  handle(body: unknown, token: string | undefined): Promise<object>
}

const FRAMEWORKS: Record<string, (application: Application) => Promise<Server>> = {
  async Express({ install, before, handle }) {
    const app = express()
    app.use((_request, _response, next) => before().then(next))
    await install({ app })
    app.use(express.json())
    app.all(
      [CACHED, PLAIN],
      async (request, response) => void response.json(await handle(request.body, request.headers.authorization)),
    )
    app.use((_error: unknown, _request: unknown, response: express.Response, _next: unknown) => {
      response.status(500).json({})
    })
    return createServer(app)
  },
  async Fastify({ install, before, handle }) {
    const app = fastify()
    app.addHook('preHandler', before)
    app.register(async (plugin) => {
      await install({ plugin })
      plugin.all(CACHED, (request) => handle(request.body, request.headers.authorization))
    })
    app.all(PLAIN, (request) => handle(request.body, request.headers.authorization))
    await app.ready()
    return app.server
  },
  async Hono({ install, before, handle }) {
    const { Hono } = await import(requireFramework.resolve('hono'))
    const { createAdaptorServer } = await import(requireFramework.resolve('@hono/node-server'))
    const hono = new Hono()
    hono.use((_context: unknown, next: () => Promise<void>) => before().then(next))
    await install({ hono })
    hono.on(['GET', ...WRITE_METHODS], [CACHED, PLAIN], async (context: any) =>
      context.json(
        await handle(
          context.req.header('content-type') && (await context.req.json()),
          context.req.header('authorization'),
        ),
      ),
    )
    hono.onError((_error: unknown, context: any) => context.json({}, 500))
    return createAdaptorServer({ fetch: hono.fetch, overrideGlobalObjects: false })
  },
}

const postgres = usePostgres()

/** Starts a server whose cached route has hits. Tests replace the members of `steps` to hold a request, or to fail it. */
async function start(framework: string) {
  const database = await postgres.open(SHOP + LOGINS, { products: [], logins: [] })
  const { cached, uncached, getStats, pool, sync } = await runSetUp(database.url)
  const readName = async (): Promise<string> => (await pool.query(NAME)).rows[0].name
  const steps = {
    before: async (): Promise<unknown> => undefined,
    handle: (_token?: string): Promise<unknown> => turn(),
  }
  const helper = withoutImports(blockWith('queries.md', 'function cacheUntilSent')).replace(/^.* \/\/ .*/gm, '')
  const server = await FRAMEWORKS[framework]!({
    install: (names) => evaluate(`${helper}${lineFor('queries.md', framework)}\n`, { cached, finished, ...names }),
    before: async () => void (await steps.before()),
    async handle(body, token) {
      const result = await steps.handle(token)
      return { name: await readName(), body, result }
    },
  })
  const sockets = { opened: 0, closed: 0 }
  server.on('connection', (socket) => {
    sockets.opened++
    socket.on('close', () => sockets.closed++)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const agent = new Agent({ keepAlive: true, maxSockets: 1 })
  onTestFinished(() => {
    agent.destroy()
    server.close()
  })

  function send(path: string, body?: object, options: RequestOptions = {}): ClientRequest {
    const { port } = server.address() as AddressInfo
    const post = body && { method: 'POST', headers: { 'content-type': 'application/json' } }
    return request({ host: '127.0.0.1', port, path, agent, ...post, ...options }).end(body && JSON.stringify(body))
  }
  async function answerTo(sent: ClientRequest): Promise<object> {
    const [response] = (await once(sent, 'response')) as [IncomingMessage]
    return { status: response.statusCode, ...((await json(response)) as object) }
  }
  /** Returns `''` for a query outside any scope, because the statistics don't count it. */
  async function outcomeOf(run: () => Promise<unknown>): Promise<string> {
    const before = getStats()
    await run()
    return outcomeBetween(before, getStats())
  }
  const ask = (path: string, body?: object) => answerTo(send(path, body))
  const expectHit = () => eventually(() => outcomeOf(() => ask(CACHED))).toBe('hit')
  await expectHit()
  return {
    database,
    pool,
    uncached,
    sync,
    getStats,
    readName,
    steps,
    sockets,
    send,
    answerTo,
    ask,
    outcomeOf,
    expectHit,
  }
}

describe.runIf(HAS_POSTGRES).each(Object.keys(FRAMEWORKS))('%s', (framework) => {
  it('caches queries only for GET requests to its routes, even when other requests share the socket', async () => {
    const { database, sync, readName, steps, sockets, ask, outcomeOf, expectHit } = await start(framework)
    for (const body of [undefined, { id: 1 }, LARGE_BODY]) {
      await expectHit()
      expect(await outcomeOf(() => ask(PLAIN, body))).toBe('')
      for (const path of [CACHED, PLAIN]) expect(await ask(path, body)).toEqual({ status: 200, name: 'Lamp', body })
    }

    await database.query("update products set name = 'Torch'").then(sync)
    expect(await ask(CACHED)).toEqual({ status: 200, name: 'Torch' })

    steps.handle = () => Promise.reject(new Error('as it must'))
    const checks: string[] = []
    steps.before = async () => checks.push(await outcomeOf(readName))
    for (const path of [CACHED, CACHED, PLAIN]) expect(await ask(path)).toMatchObject({ status: 500 })
    expect(checks, 'the reads before the middleware').toEqual(['', '', ''])
    expect(sockets.opened).toBe(1)
  })

  it("reads fresh rows in write requests, so a stale result can't cause a wrong delete", async () => {
    const { database, pool, sync, steps, send, answerTo, expectHit } = await start(framework)
    const findDrafts = async () => (await pool.query("select id from products where status = 'draft'")).rows
    stopClocks()
    for (const method of WRITE_METHODS) {
      await database.query("update products set status = 'draft' where id = 3").then(sync)
      steps.handle = findDrafts
      await expectHit()
      await database.query("update products set status = 'live' where id = 3")
      steps.handle = async () => {
        for (const { id } of await findDrafts()) await pool.query('delete from products where id = $1', [id])
      }
      expect(await answerTo(send(CACHED, undefined, { method }))).toMatchObject({ status: 200 })
      expect(await database.value('select status from products where id = 3'), method).toBe('live')
    }
  })

  it("keeps users' rows separate, and sees a logout immediately if the route checks it in uncached()", async () => {
    const { database, pool, uncached, steps, send, answerTo, outcomeOf } = await start(framework)
    steps.handle = async (token) => {
      const { rows } = await uncached<any>(() => pool.query('select favorite from logins where token = $1', [token]))
      return (await pool.query('select name from products where id = $1', [rows[0]?.favorite])).rows
    }
    const visit = (authorization: string) => answerTo(send(CACHED, undefined, { headers: { authorization } }))
    const visitAll = () => Promise.all(['ada', 'grace', ''].map(visit))
    const [lamp, desk, nothing] = [{ result: [{ name: 'Lamp' }] }, { result: [{ name: 'Desk' }] }, { result: [] }]
    stopClocks()
    await eventually(() => outcomeOf(visitAll)).toMatch(/^hit/)
    expect(await visitAll()).toMatchObject([lamp, desk, nothing])
    await database.query("delete from logins where token = 'ada'")
    expect(await visitAll()).toMatchObject([nothing, desk, nothing])
  })

  it("caches only its own routes' queries when concurrent requests exhaust the pool", async () => {
    const { getStats, steps, send, answerTo } = await start(framework)
    const agent = new Agent({ keepAlive: true })
    onTestFinished(() => agent.destroy())
    const paths = Array.from({ length: 60 }, (_, n) => (n % 2 === 0 ? CACHED : PLAIN))
    // All handlers read concurrently, once the last request has arrived.
    const all = gate()
    let arrived = 0
    steps.handle = async () => (++arrived === paths.length ? all.open() : all.wait())
    const before = getStats()
    const answers = await Promise.all(paths.map((path) => answerTo(send(path, undefined, { agent }))))
    expect(answers).toEqual(paths.map(() => ({ status: 200, name: 'Lamp' })))
    const { hits, misses, bypasses, reasons } = getStats()
    expect(hits + misses + bypasses - (before.hits + before.misses + before.bypasses)).toBe(paths.length / 2)
    expect(reasons).not.toHaveProperty(['its scope has ended'])
  })

  it('ends the cached() scope when a request is aborted before or after the middleware runs', async () => {
    const { readName, steps, sockets, send, ask, outcomeOf, expectHit } = await start(framework)
    const usual = { ...steps }
    for (const [index, step] of ['before', 'handle'].entries()) {
      const [aborted, later] = [gate(), gate()]
      let leftBehind: Promise<string> | undefined
      if (step === 'before') steps.before = aborted.wait
      steps.handle = async () => {
        if (step === 'handle') await aborted.wait()
        // This read keeps the request's async context, as a read in a timer callback would.
        leftBehind = later.wait().then(() => outcomeOf(readName))
      }

      const sent = send(CACHED).on('error', () => {})
      await aborted.reached
      sent.destroy()
      await eventually(() => sockets.closed).toBe(index + 1)
      aborted.open()
      await later.reached
      Object.assign(steps, usual)
      await expectHit()
      await eventually(() => outcomeOf(() => ask(PLAIN))).toBe('')
      later.open()
      expect(await leftBehind, step).toBe('its scope has ended')
    }
  })
})
