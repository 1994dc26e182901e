/** A short-lived process, such as a cron job: `node writer.js NODES KEY…` deletes the keys, and exits. */
import { DistributedCache } from '@mtaio/distributed'

const [nodes, ...keys] = process.argv.slice(2)
const cache = new DistributedCache({ nodes })
cache.on('error', (error) => console.log(`The short-lived process's cache handled a problem: ${error.message}`))
console.log(`A short-lived process deleted ${await cache.deleteMany(keys)} entries, and is exiting.`)
await cache.close()
