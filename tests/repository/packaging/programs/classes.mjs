/** Prints as JSON whether the entries of a package have the same classes. */
import { args, load } from './load.mjs'

const distributed = await load('@mtaio/distributed')
const { SqliteCache } = await load('@mtaio/distributed/sqlite')
const { CacheNode } = await load('@mtaio/distributed/node')
const core = await load('@mtaio/core')
const engine = await load('@mtaio/core/engine')

console.log(
  JSON.stringify({
    SqliteCache: distributed.createCache(args[0]) instanceof SqliteCache,
    CacheNode: distributed.CacheNode === CacheNode,
    systemClock: core.systemClock === engine.systemClock,
  }),
)
