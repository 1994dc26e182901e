/** The lint and type checks. `npm run lint` and CI share this list, so that one can't pass while the other fails. */
import { run } from './run.mjs'

const TYPESCRIPT_7 = 'scripts/typescript-7/node_modules/typescript-7/bin/tsc'

/** @typedef {Record<string, () => Promise<{ ok: boolean, output: string }>>} Checks each check by its name */

/**
 * The checks of `npm test`.
 *
 * @type {Checks}
 */
export const QUICK_CHECKS = {
  'type check: sources': () => types('tsconfig.sources.json'),
  'type check: dashboard': () => types('packages/distributed/page/tsconfig.json'),
  lint: () => run('biome', ['check', '--error-on-warnings', '.']),
}

/**
 * The checks that the deep run adds.
 *
 * @type {Checks}
 */
export const DEEP_CHECKS = {
  'type check: tests, examples, and benchmarks': () => types('tsconfig.tests.json'),
}

/** @param {string} project the path of a tsconfig.json */
function types(project) {
  return run(process.execPath, [TYPESCRIPT_7, '--noEmit', '-p', project])
}
