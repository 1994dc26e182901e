/**
 * Tests of the cache in a file need `node:sqlite`, which Node 20 lacks. There they run on a Node 22 from npm. A test file asks for
 * that in a comment of its own: `@vitest-environment-options { "needsSqlite": true }`.
 */
import { execFileSync } from 'node:child_process'
import { isBuiltin } from 'node:module'
import { commandLine } from './command-line.mjs'

/** The oldest release line that has it. */
const NODE = 'node@22'

export const hasSqlite = isBuiltin('node:sqlite')

/** @type {string | undefined} */
let found = hasSqlite ? process.execPath : undefined

/** @returns {string} the path of a Node that has `node:sqlite` */
export function sqliteNode() {
  const command = ['-y', '--prefer-offline', '-p', NODE, 'node', '-p', 'process.execPath']
  found ??= execFileSync(...commandLine('npx', command), { encoding: 'utf8' }).trim()
  return found
}

/** @returns {Promise<import('vitest/node').PoolRunnerInitializer | 'forks'>} vitest's `pool` */
export async function sqlitePool() {
  if (hasSqlite) return 'forks'
  const { ForksPoolWorker } = await import('vitest/node')

  class SqliteWorker extends ForksPoolWorker {
    /** Vitest has no option for the program that it forks. It forks before its first `await`. */
    start() {
      const { execPath } = process
      process.execPath = sqliteNode()
      try {
        return super.start()
      } finally {
        process.execPath = execPath
      }
    }
  }

  return {
    name: 'forks-with-sqlite',
    createPoolWorker(options) {
      const needsSqlite = Object.values(options.environment.options ?? {}).some((each) => each?.needsSqlite)
      return needsSqlite ? new SqliteWorker(options) : new ForksPoolWorker(options)
    },
  }
}
