/**
 * Builds the program and arguments needed to run a command without a shell.
 *
 * On Windows, `npm`, `npx`, and package binaries are batch files, which Node.js can only start through cmd.exe. That
 * shell would split arguments at spaces and interpret `&` and `%`, so Node.js runs the underlying script instead.
 */
import { existsSync, readFileSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const NODE_MODULES = fileURLToPath(new URL('../../node_modules/', import.meta.url))

/** Where to start npx. It reads every installed package of its project first, which takes seconds at the root of the checkout. */
export const NPX_FOLDER = fileURLToPath(new URL('../npx/', import.meta.url))

/** The commands of the root's development dependencies that scripts run, and the package of each. */
const TOOLS = new Map([
  ['biome', '@biomejs/biome'],
  ['knip', 'knip'],
  ['tsc', 'typescript'],
  ['vitest', 'vitest'],
])

/** @typedef {Pick<NodeJS.Process, 'platform' | 'execPath' | 'env'>} Host */

/**
 * @param {string} command `npm`, `npx`, one of `TOOLS`, or a program that is no batch file
 * @param {readonly string[]} args
 * @param {Host} [host]
 * @returns {[program: string, args: string[]]} the first two arguments of `spawn` or `execFile`
 * @throws Error if npm or the package of a tool is not installed
 */
export function commandLine(command, args, host = process) {
  const folder = packageOf(command, host)
  if (folder === undefined) return [command, [...args]]
  const { bin } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  return [host.execPath, [join(folder, bin[command]), ...args]]
}

/**
 * @param {string} command
 * @param {Host} host
 * @returns {string | undefined} the folder of the package that has the command, or `undefined` if the system can start it
 */
function packageOf(command, host) {
  if (host.platform === 'win32' && (command === 'npm' || command === 'npx')) return npmOnWindows(host)
  const name = TOOLS.get(command)
  return name && join(NODE_MODULES, name)
}

/**
 * Prefers the npm that has started this script. Under pnpm or plain Node there is none, and npm lies beside Node or `npm.cmd`.
 *
 * @param {Host} host
 * @returns {string} the folder of the package
 */
function npmOnWindows({ execPath, env: { npm_execpath: running, PATH = '' } }) {
  const folders = [dirname(execPath), ...PATH.split(delimiter)].map((folder) => join(folder, 'node_modules/npm'))
  if (running !== undefined) folders.unshift(join(running, '../..'))
  const found = folders.find((folder) => existsSync(join(folder, 'bin/npm-cli.js')))
  if (found === undefined) throw new Error(`npm is neither beside ${execPath} nor on the PATH. Install Node with npm.`)
  return found
}
