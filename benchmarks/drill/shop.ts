/**
 * The shop's routes. Requests are rate limited and need a session, and each response lists the prices that it shows.
 */
import { promisify } from 'node:util'
import express, { type ErrorRequestHandler, type Express } from 'express'
import { rateLimit } from 'express-rate-limit'
import session from 'express-session'
import type { Contender } from './contenders/contender.js'
import { type Database, raisePrice } from './database.js'

declare module 'express-session' {
  interface SessionData {
    customer?: string | undefined
    cart?: number[]
  }
}

const CART_SIZE = 10

export function createShop(cache: Contender, database: Database): Express {
  const app = express()
  app.use(
    rateLimit({
      store: cache.rateLimitStore,
      windowMs: 60_000,
      limit: 1000,
      keyGenerator: (request) => request.get('x-customer') ?? 'unknown',
      passOnStoreError: true,
      logger: { error() {}, warn() {} },
    }),
  )
  app.use(
    session({
      store: cache.sessionStore,
      secret: 'only for the drill',
      resave: false,
      saveUninitialized: false,
      cookie: { maxAge: 24 * 3_600_000 },
    }),
  )

  app.post('/login', async (request, response) => {
    request.session.customer = request.get('x-customer')
    await save(request.session)
    response.json({ products: [] })
  })

  app.use((request, response, next) => (request.session.customer === undefined ? response.sendStatus(401) : next()))

  app.get('/account', (_request, response) => {
    response.json({ products: [] })
  })

  app.get('/products/:id', async (request, response) => {
    // A page neither waits for its counter nor fails with it.
    cache.countView().catch(() => {})
    response.json(await cache.page(Number(request.params.id)))
  })

  app.post('/cart/:id', async (request, response) => {
    const product = await cache.product(Number(request.params.id))
    request.session.cart = [...(request.session.cart ?? []), product.id].slice(-CART_SIZE)
    await save(request.session)
    response.json({ products: [product] })
  })

  app.post('/prices/:id', async (request, response) => {
    const id = Number(request.params.id)
    const changed = await cache.changeProduct(id, () =>
      database.transaction(async (connection) => {
        const product = await cache.product(id, connection)
        return { ...product, price: await raisePrice(connection, id) }
      }),
    )
    response.json({ products: [changed] })
  })

  app.use(respondWithError)
  return app
}

/** Saves explicitly. express-session would only save after the response has started, too late to report a failure. */
function save(current: session.Session): Promise<unknown> {
  return promisify(current.save).call(current)
}

/** A failure to renew a session arrives after the response has started, so it doesn't fail the request. */
const respondWithError: ErrorRequestHandler = (error, _request, response, _next) => {
  if (!response.headersSent) response.status(500).send(`${error.name}: ${error.message}`)
}
