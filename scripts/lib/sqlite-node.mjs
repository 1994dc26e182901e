/** Finds other versions of Node than the one that is running. They come from npm. */
import { execFileSync } from 'node:child_process'
import { isBuiltin } from 'node:module'
import { commandLine, NPX_FOLDER } from './command-line.mjs'

export const hasSqlite = isBuiltin('node:sqlite')

/** @type {Map<number, string>} */
const paths = new Map()

/** @returns {string} the path of a Node that has `node:sqlite`: this one, or else the oldest release line with it */
export function sqliteNode() {
  return hasSqlite ? process.execPath : nodeFromNpm(22)
}

/** @returns {string} the path of Node 24 or later, which runs tests and simulations with less CPU than its predecessors */
export function fastNode() {
  return Number.parseInt(process.versions.node, 10) >= 24 ? process.execPath : nodeFromNpm(24)
}

/**
 * @param {number} major
 * @returns {string}
 */
function nodeFromNpm(major) {
  const command = ['-y', '--prefer-offline', '-p', `node@${major}`, 'node', '-p', 'process.execPath']
  const path =
    paths.get(major) ?? execFileSync(...commandLine('npx', command), { cwd: NPX_FOLDER, encoding: 'utf8' }).trim()
  paths.set(major, path)
  return path
}
