/** The test suite that Keyv publishes for its stores, over a local cache and over a cluster. */
import { createRequire } from 'node:module'
import { TTLCache } from '@mtaio/core'
import { KeyvStore } from '@mtaio/core/keyv'
import { DistributedCache } from '@mtaio/distributed'
import { CacheNode } from '@mtaio/distributed/node'
import * as vitest from 'vitest'

const require = createRequire(import.meta.url)
// The suite has no release for Keyv 6.
const { Keyv } = require('keyv-5')
const { default: keyvTestSuite, keyvIteratorTests } = require('@keyv/test-suite')

vitest.describe('over TTLCache', () => {
  const cache = new TTLCache()
  keyvTestSuite(vitest, Keyv, () => new KeyvStore(cache))
  keyvIteratorTests(vitest, Keyv, () => new KeyvStore(cache))
})

vitest.describe('over DistributedCache', () => {
  let node: CacheNode
  let cache: DistributedCache
  vitest.beforeAll(async () => {
    node = new CacheNode({ port: 0 })
    await node.start()
    cache = new DistributedCache({ nodes: [node.address] })
  })
  vitest.afterAll(async () => {
    await cache.close()
    await node.stop()
  })
  keyvTestSuite(vitest, Keyv, () => new KeyvStore(cache))
  keyvIteratorTests(vitest, Keyv, () => new KeyvStore(cache))
})
