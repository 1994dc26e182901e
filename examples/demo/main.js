/**
 * `npm run demo`: an application reads through three independent cache servers. One of them is killed, and comes back empty.
 * Each answer is compared with the database. Prints a line a second.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { DistributedCache } from '@mtaio/distributed'

const distributed = dirname(createRequire(import.meta.url).resolve('@mtaio/distributed/package.json'))

/** Starts a server in a process of its own, on any free port by default. */
async function startServer(port = '0') {
  const child = spawn(process.execPath, [join(distributed, 'bin/mtaio.mjs'), 'node', '--port', port])
  process.once('exit', () => child.kill('SIGKILL'))
  const [output] = await once(child.stdout, 'data')
  return { child, address: /listening on (\S+)/.exec(output)[1] }
}

const servers = await Promise.all([startServer(), startServer(), startServer()])
const cache = new DistributedCache({ nodes: servers.map(({ address }) => address) })
cache.on('node-down', (address) => console.log(`${address} is down`))
cache.on('node-up', (address) => console.log(`${address} is back`))

let isRunning = true
const total = { requests: 0, loads: 0, old: 0, failed: 0 }
let slowest = 0

/** One of many users at once. The database is an array: the version of each of this user's pages. */
async function browse(user) {
  const database = Array(1000).fill(1)
  while (isRunning) {
    const page = Math.floor(database.length * Math.random() ** 3)
    const key = `user:${user}:page:${page}`
    const load = async () => {
      total.loads++
      return database[page]
    }
    const start = performance.now()
    try {
      if (Math.random() < 0.05) await cache.set(key, ++database[page])
      else if ((await cache.getOrSet(key, load)) !== database[page]) total.old++
    } catch (error) {
      total.failed++
      console.log(String(error))
    }
    total.requests++
    slowest = Math.max(slowest, performance.now() - start)
  }
}

const users = Array.from({ length: 50 }, (_, user) => browse(user))
console.log('second  requests  from the database  slowest  old values  failed')
for (let second = 1; second <= 12; second++) {
  const before = { ...total }
  slowest = 0
  await setTimeout(1000)
  const cells = [second, total.requests - before.requests, total.loads - before.loads, `${slowest.toFixed()} ms`]
  const widths = [6, 10, 19, 9, 12, 8]
  console.log([...cells, total.old, total.failed].map((cell, index) => String(cell).padStart(widths[index])).join(''))
  const { child, address } = servers[1]
  if (second === 3) {
    console.log(`${address} is killed`)
    child.kill('SIGKILL')
  }
  if (second === 6) {
    await startServer(address.split(':')[1])
    console.log(`${address} starts again, empty`)
  }
}
isRunning = false
await Promise.all(users)
await cache.close()
console.log(`\n${total.requests} requests: ${total.old} got an old value, ${total.failed} failed.`)
process.exit(total.old + total.failed > 0 ? 1 : 0)
