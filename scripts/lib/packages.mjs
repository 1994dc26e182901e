/** Reads the publishable packages' manifests and entry points, and copies their published files. */
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { installedReadme } from './installed-readme.mjs'

/** @typedef {{ folder: string, manifest: Record<string, any> }} Package */

/**
 * Returns the packages of a checkout, each after those that it depends on.
 *
 * @param {string} checkout
 * @returns {Package[]}
 */
export function readPackages(checkout) {
  const byName = new Map()
  for (const name of readdirSync(join(checkout, 'packages'))) {
    const folder = join(checkout, 'packages', name)
    const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
    byName.set(manifest.name, { folder, manifest })
  }
  const ordered = new Set()
  const add = (each) => {
    for (const sibling of siblingsOf(each)) add(byName.get(sibling))
    ordered.add(each)
  }
  for (const each of byName.values()) add(each)
  return [...ordered]
}

/**
 * Returns the names of the other packages of the workspace that a package needs at run time.
 *
 * @param {Package} each
 * @returns {string[]}
 */
export function siblingsOf({ manifest: { dependencies = {} } }) {
  return Object.keys(dependencies).filter((name) => dependencies[name].startsWith('workspace:'))
}

/**
 * Returns what can be imported from a package: `@mtaio/core`, `@mtaio/core/keyv`, …
 *
 * @param {Package} each
 * @returns {string[]}
 */
export function entryPointsOf({ manifest }) {
  const subpaths = Object.keys(manifest.exports).filter((subpath) => subpath !== './package.json')
  return subpaths.map((subpath) => manifest.name + subpath.slice(1))
}

/**
 * Copies the `files` of a built package.
 *
 * @param {Package} each
 * @param {string} target
 * @param {Record<string, unknown>} changes fields that the manifest of the copy has instead; `undefined` removes one
 * @returns {void}
 */
export function copyPackage({ folder, manifest }, target, changes) {
  mkdirSync(target, { recursive: true })
  for (const path of manifest.files.filter((pattern) => !pattern.startsWith('!'))) {
    cpSync(join(folder, path), join(target, path), { recursive: true })
  }
  const readme = readFileSync(join(folder, 'README.md'), 'utf8')
  writeFileSync(join(target, 'README.md'), installedReadme(readme, `packages/${basename(folder)}`))
  const changed = { ...manifest, scripts: undefined, devDependencies: undefined, ...changes }
  writeFileSync(join(target, 'package.json'), `${JSON.stringify(changed, null, 2)}\n`)
}
