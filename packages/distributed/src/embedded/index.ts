export { CacheNode, type CacheNodeOptions, type CacheNodeStats } from './cache-node.js'
export { NodeEngine, type NodeTlsOptions } from './deprecated-options.js'
