/** The shop's routes, which are the same for every cache backend. */
import type { AddressInfo } from 'node:net'
import express, { type NextFunction, type Request, type Response } from 'express'
import { cache } from './cache.js'
import { counts, isNew } from './database.js'
import { amountOf, BadRequest, integerOf, pricesOf, textOf } from './input.js'
import * as shop from './shop.js'

const app = express()
app.use(express.json())

app.get('/products', async (_request, response) => {
  response.json(await shop.listProducts())
})

app.get('/products/:id', async ({ params }, response) => {
  const product = await shop.findProduct(integerOf(params.id, 'id'))
  if (product === null) response.sendStatus(404)
  else response.json(product)
})

app.get('/products/:id/page', async ({ params }, response) => {
  const page = await shop.productPage(integerOf(params.id, 'id'))
  if (page === null) response.sendStatus(404)
  else response.json(page)
})

app.get('/products/:id/total', async ({ params, query }, response) => {
  const quantity = integerOf(query.quantity, 'quantity')
  const product = await shop.findProduct(integerOf(params.id, 'id'))
  if (product === null) response.sendStatus(404)
  else response.json({ total: product.total(quantity).toFixed(2) })
})

app.post('/sellers/:id/products', async ({ params, body = {} }, response) => {
  const id = await shop.addProduct(integerOf(params.id, 'id'), {
    name: textOf(body.name, 'name'),
    price: amountOf(body.price, 'price'),
    cost: amountOf(body.cost, 'cost'),
  })
  if (id === undefined) response.sendStatus(404)
  else response.status(201).json({ id })
})

app.patch('/products/:id', async ({ params, body = {} }, response) => {
  const exists = await shop.setPrice(integerOf(params.id, 'id'), amountOf(body.price, 'price'))
  response.sendStatus(exists ? 204 : 404)
})

app.delete('/products/:id', async ({ params }, response) => {
  const existed = await shop.removeProduct(integerOf(params.id, 'id'))
  response.sendStatus(existed ? 204 : 404)
})

app.patch('/sellers/:id', async ({ params, body = {} }, response) => {
  const exists = await shop.renameSeller(integerOf(params.id, 'id'), textOf(body.name, 'name'))
  response.sendStatus(exists ? 204 : 404)
})

app.patch('/prices', async ({ body = {} }, response) => {
  await shop.setPrices(pricesOf(body))
  response.sendStatus(204)
})

app.post('/import', async ({ body = {} }, response) => {
  await shop.importPrices(pricesOf(body))
  response.sendStatus(204)
})

app.get('/stats', (_request, response) => {
  const { hits, misses } = cache.getStats()
  response.json({ queries: counts.queries, hits, misses })
})

app.use((error: unknown, _request: Request, response: Response, next: NextFunction) => {
  if (error instanceof BadRequest) response.status(400).json({ error: error.message })
  else if (error instanceof shop.Refusal) response.status(409).json({ error: error.message })
  else next(error)
})

// What was cached from an earlier database is wrong.
if (isNew) await cache.clear()

const server = app.listen(Number(process.env.PORT ?? 3000), '127.0.0.1', (error) => {
  if (error) throw error
  console.log(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
})

// Finish in-flight requests, because exiting between a write and its invalidation leaves a stale entry in a shared cache.
process.once('SIGTERM', async () => {
  // Close keep-alive connections after their responses, or they would keep the server running.
  server.prependListener('request', (_request, response) => response.setHeader('Connection', 'close'))
  server.keepAliveTimeout = 1
  setTimeout(() => server.closeAllConnections(), 6000).unref()
  // An unreachable cache server can delay `beforeExit` for minutes. Handlers that outlast this timer
  // can't invalidate (`CLOSED`), so set it three seconds before the kill, to let `close()` finish.
  setTimeout(() => cache.close(), 7000).unref()
  await new Promise((resolve) => server.close(resolve))
  // Close the cache last, because a handler whose client has left may still be writing.
  process.once('beforeExit', () => cache.close())
})
