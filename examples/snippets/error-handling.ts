/** Every error is a CacheError with a stable code. Connection errors identify the affected nodes. */
import { type Cache, TTLCache } from '@mtaio/core'
import { CacheNode, DistributedCache } from '@mtaio/distributed'
import { CacheConnectionError, CacheError, CacheKeyError } from '@mtaio/exceptions'

async function read(cache: Cache<string>, key: string): Promise<void> {
  try {
    console.log(await cache.getOrThrow(key))
  } catch (error) {
    if (error instanceof CacheKeyError) console.log('Key not found')
    else if (error instanceof CacheConnectionError) console.log('Connection failed')
    else if (error instanceof CacheError) console.log(`Cache error: ${error.message}`)
    else throw error
  }
}

const local = new TTLCache<string>()
await read(local, 'absent') // → Key not found

// A server that has gone down.
const node = new CacheNode({ port: 0 })
await node.start()
await node.stop()
await using remote = new DistributedCache<string>({ nodes: [node.address], operationTimeout: 0.5 })
await read(remote, 'key') // → Connection failed

await local[Symbol.asyncDispose]()
await read(local, 'key') // → Cache error: …
