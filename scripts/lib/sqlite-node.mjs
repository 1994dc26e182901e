/** Locates other Node.js versions, fetching them from npm when needed. */
import { execFileSync } from 'node:child_process'
import { isBuiltin } from 'node:module'
import { commandLine, NPX_FOLDER } from './command-line.mjs'

export const hasSqlite = isBuiltin('node:sqlite')

/** @type {Map<string, string>} */
const paths = new Map()

/** @returns {string} the path of a Node that has `node:sqlite`: this one, or else the oldest release line with it */
export function sqliteNode() {
  return hasSqlite ? process.execPath : nodeFromNpm('22')
}

/** @returns {string} the path of Node 24 or later, which runs tests and simulations with less CPU than its predecessors */
export function fastNode() {
  return Number.parseInt(process.versions.node, 10) >= 24 ? process.execPath : nodeFromNpm('24')
}

/**
 * @param {string} version a major, or an exact version
 * @returns {string} the path of that Node
 */
export function nodeFromNpm(version) {
  const command = ['-y', '--prefer-offline', '-p', `node@${version}`, 'node', '-p', 'process.execPath']
  const path =
    paths.get(version) ?? execFileSync(...commandLine('npx', command), { cwd: NPX_FOLDER, encoding: 'utf8' }).trim()
  paths.set(version, path)
  return path
}
