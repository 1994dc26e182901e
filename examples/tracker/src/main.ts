/** Starts the service, and shuts it down on SIGTERM or Ctrl-C. */
import type { AddressInfo } from 'node:net'
import { createApp } from './app.js'
import { openCache } from './cache.js'
import { openDatabase } from './database.js'

const database = await openDatabase(process.env.DATABASE_URL)
const cache = openCache(process.env.CACHE_URL)
// Calls still succeed if the cache is down or can't store a result, so only this shows those failures.
cache.on('error', (error) => console.error(error))
// The embedded database starts empty, but Redis or SQLite may still have the previous run's results.
if (!process.env.DATABASE_URL) await cache.clear()

const { app, drain } = createApp(cache, database)
const server = app.listen(Number(process.env.PORT ?? 3000), '127.0.0.1', (error) => {
  if (error) throw error
  console.log(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
})

async function shutDown(): Promise<void> {
  // Close keep-alive connections after their responses, or they would keep the server running.
  server.prependListener('request', (_request, response) => response.setHeader('Connection', 'close'))
  server.keepAliveTimeout = 1
  // Docker kills the process after ten seconds, so stop waiting for stalled requests and servers before then.
  setTimeout(() => server.closeAllConnections(), 6000).unref()
  setTimeout(() => cache.close(), 7000).unref()
  await new Promise((resolve) => server.close(resolve))
  // A handler whose client has left may still be writing.
  await drain()
  await database.close()
  await cache.close()
}

await new Promise((resolve) => process.once('SIGTERM', resolve).once('SIGINT', resolve))
await shutDown()
