/** An Express app with sessions and rate limits in one cache. Set NODES=host:port,… to share them between instances. */
import { TTLCache } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import { RateLimitStore } from '@mtaio/core/rate-limit'
import { DistributedCache } from '@mtaio/distributed'
import express from 'express'
import { rateLimit } from 'express-rate-limit'
import session from 'express-session'

const { NODES, PORT = '3000', SECRET = 'only for trying out' } = process.env
// This cache has no size limit, because evicting a session would log its user out.
const cache = NODES ? new DistributedCache({ nodes: NODES.split(','), namespace: 'mtaio-express' }) : new TTLCache()

const app = express()
const store = new RateLimitStore(cache, { prefix: 'all:' }) // each limiter needs its own prefix
app.use(rateLimit({ windowMs: 60_000, limit: 100, store, passOnStoreError: true }))
app.use(
  session({
    store: new SessionStore(cache),
    secret: SECRET,
    resave: false,
    saveUninitialized: false,
    cookie: { maxAge: 7 * 24 * 3_600_000 },
  }),
)

app.get('/', (request, response) => {
  request.session.visits = (request.session.visits ?? 0) + 1
  response.send(`Visits: ${request.session.visits}\n`)
})

const server = app.listen(Number(PORT), '127.0.0.1', () => {
  console.log(`http://127.0.0.1:${server.address().port}`)
})

process.once('SIGTERM', async () => {
  // Close keep-alive connections after their responses, or they would keep the server running.
  server.prependListener('request', (_request, response) => response.setHeader('Connection', 'close'))
  server.keepAliveTimeout = 1
  // Abort stalled requests before the platform kills the process.
  setTimeout(() => server.closeAllConnections(), 6000).unref()
  // An unreachable cache server can delay `beforeExit` for minutes. Handlers that outlast this timer
  // can't invalidate (`CLOSED`), so set it three seconds before the kill, to let `close()` finish.
  setTimeout(() => cache.close(), 7000).unref()
  await new Promise((resolve) => server.close(resolve))
  // This event fires once the remaining handlers have finished.
  process.once('beforeExit', () => cache.close())
})
