export { CacheNode, type CacheNodeOptions, type CacheNodeStats } from './cache-node.js'
