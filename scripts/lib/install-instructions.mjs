/** Tells the user how to install the tarballs that `npm run pack` wrote. */
import { existsSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { root } from './run.mjs'

/**
 * pnpm, Yarn, and Bun save a path as it's given, and an absolute one then fails on other machines. If the tarballs are
 * inside a project, the paths are therefore relative to it.
 *
 * @param {string} folder the absolute path of the folder that holds the tarballs
 * @param {{ all: readonly string[], core: readonly string[] }} tarballs the file names for each kind of installation
 * @returns {string} a text whose last line installs all packages
 */
export function installInstructions(folder, { all, core }) {
  const project = projectOf(folder)
  /** @type {(name: string) => string} */
  const pathOf = (name) => {
    const path = join(folder, name)
    return project === undefined ? path : `./${relative(project, path).replaceAll(sep, '/')}`
  }
  const introduction =
    project === undefined
      ? 'Run one of these in your project. To commit the tarballs, or to use pnpm, Yarn, or Bun, pack them into your project instead.'
      : `Run one of these in ${project}, or \`add\` the same files with pnpm, Yarn, or Bun.`
  return [
    introduction,
    `Only @mtaio/core and its dependencies, for in-memory caching:\n${installCommand(core.map(pathOf))}`,
    `All packages:\n${installCommand(all.map(pathOf))}`,
  ].join('\n\n')
}

/**
 * @param {string} folder
 * @returns {string | undefined} the nearest project that contains the folder, unless that's this checkout
 */
function projectOf(folder) {
  if (existsSync(join(folder, 'package.json'))) return folder === resolve(root) ? undefined : folder
  return dirname(folder) === folder ? undefined : projectOf(dirname(folder))
}

/**
 * @param {readonly string[]} paths
 * @returns {string}
 */
function installCommand(paths) {
  return `npm install ${paths.map(quoted).join(' ')}`
}

/**
 * @param {string} path
 * @returns {string} the path as one word of a command line
 */
function quoted(path) {
  if (process.platform === 'win32') return `"${path}"`
  return /^[\w./@+-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`
}
