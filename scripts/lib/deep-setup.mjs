/** Explains a failure of `npm run unit` in a checkout that lacks what only `npm run test:deep` sets up. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { deepTestFiles } from './test-files.mjs'

/** Installing and building these takes a minute, which most tests don't need. */
const DEEP_SETUP = ['tests/integrations/frameworks/node_modules', 'packages/core/dist']

/**
 * @param {readonly string[]} args Vitest's arguments
 * @param {string} checkout
 * @returns {string | undefined} the command to run instead, if the arguments select a deep test that may need it
 */
export function deepSetupHint(args, checkout) {
  if (DEEP_SETUP.every((path) => existsSync(join(checkout, path)))) return undefined
  const files = deepTestFiles()
  // A word after a flag is the flag's value, such as part of a test's name.
  const words = args.filter((arg, at) => !arg.startsWith('-') && !args[at - 1]?.startsWith('-'))
  const filters = words.filter((arg) => files.some((file) => file.includes(arg) || arg.endsWith(file)))
  if (filters.length === 0) return undefined
  return (
    'If a module is missing: some deep tests need the frameworks and the built packages. To set those up and run the ' +
    `tests, use:\n  npm run test:deep -- ${filters.join(' ')}`
  )
}
