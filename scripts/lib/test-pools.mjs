/** Vitest's pools, which choose the Node that a test file runs on. */
import { ForksPoolWorker } from 'vitest/node'
import { fastNode, sqliteNode } from './sqlite-node.mjs'

/**
 * Runs files on the Node that has started the tests. Node 20 lacks `node:sqlite`, so a file can ask for a later one in a comment of
 * its own: `@vitest-environment-options { "needsSqlite": true }`.
 */
export const ownNodePool = poolOf('own-node', ({ environment }) => {
  const needsSqlite = Object.values(environment.options ?? {}).some((each) => each?.needsSqlite)
  return needsSqlite ? sqliteNode() : process.execPath
})

export const fastNodePool = poolOf('fast-node', fastNode)

/**
 * @param {string} name
 * @param {(options: import('vitest/node').PoolOptions) => string} nodeFor
 * @returns {import('vitest/node').PoolRunnerInitializer}
 */
function poolOf(name, nodeFor) {
  return { name, createPoolWorker: (options) => new WorkerOnNode(options, name, nodeFor(options)) }
}

class WorkerOnNode extends ForksPoolWorker {
  #node

  /**
   * @param {import('vitest/node').PoolOptions} options
   * @param {string} pool Vitest reuses a worker only if it has the name of its pool
   * @param {string} node the path of the program
   */
  constructor(options, pool, node) {
    super(options)
    this.name = pool
    this.#node = node
  }

  /** Vitest has no option for the program that it forks. It forks before its first `await`. */
  start() {
    const { execPath } = process
    process.execPath = this.#node
    try {
      return super.start()
    } finally {
      process.execPath = execPath
    }
  }
}
