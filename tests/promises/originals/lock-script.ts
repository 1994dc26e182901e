/**
 * A script whose lock holders finish one by one while its SQLite file is locked. It must exit whether or not the outage
 * ends.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { withLock } from '@mtaio/core'
import { createCache } from '@mtaio/distributed'
import { loadDriver } from '../../../packages/distributed/src/sqlite/file/driver.js'

const [path, ending, outage] = process.argv.slice(2)
const cache = createCache(path, { operationTimeout: '1s' })
let failures = 0
cache.on('error', () => failures++)
await cache.set('bystander', 1)
const otherProgram = loadDriver()(path!, false)
// The listener also keeps the connection from being collected, which would unlock the file.
process.on('exit', () => otherProgram.close())

const delays = [0, 300, 600, 900]
const holders: (() => void)[] = []
async function work(delay: number): Promise<void> {
  await new Promise<void>((resolve) => {
    if (holders.push(resolve) < delays.length) return
    otherProgram.exec('BEGIN IMMEDIATE')
    for (const resume of holders) resume()
  })
  await sleep(delay)
}

await Promise.all(delays.map((delay) => withLock(cache, `k${delay}`, () => work(delay), { ttl: '10m' })))
// The timer must not be what keeps the script alive.
if (outage === 'blip') setTimeout(() => otherProgram.exec('ROLLBACK'), 1500).unref()
if (ending === 'closes') await cache.close()
console.log(`${failures} releases have failed`)
