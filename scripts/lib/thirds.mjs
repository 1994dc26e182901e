/**
 * The deep run covers a third of the random cases and simulated histories. The commit hash selects the third, so each
 * run is reproducible, and a few consecutive commits cover all cases.
 */
import { spawnSync } from 'node:child_process'

/** The seed of fast-check, unless `MTAIO_SEED` names another. */
export const DEFAULT_SEED = 20_261_123

/**
 * @param {Record<string, string | undefined>} env
 * @returns {number | undefined} the third that `MTAIO_THIRD` names, from 1 to 3, unless `MTAIO_CASES` overrides it
 * @throws RangeError if it names none of the three
 */
export function namedThird({ MTAIO_CASES, MTAIO_THIRD }) {
  if (MTAIO_CASES || !MTAIO_THIRD) return undefined
  if (!/^[123]$/.test(MTAIO_THIRD)) throw new RangeError(`MTAIO_THIRD must be 1, 2 or 3, not '${MTAIO_THIRD}'`)
  return Number(MTAIO_THIRD)
}

/**
 * @param {Record<string, string | undefined>} env
 * @param {string | undefined} commit its hash, or `undefined` without git
 * @returns {number | undefined} the third that the deep run draws, or `undefined` if `MTAIO_CASES` says how many cases run
 */
export function thirdOfDeepRun(env, commit) {
  if (env.MTAIO_CASES) return undefined
  return namedThird(env) ?? (commit === undefined ? 1 : Number(BigInt(`0x${commit}`) % 3n) + 1)
}

/**
 * @param {string} folder
 * @returns {string | undefined} the hash of the commit that is checked out there, if git knows one
 */
export function commitIn(folder) {
  const { status, stdout } = spawnSync('git', ['rev-parse', 'HEAD'], { cwd: folder, encoding: 'utf8' })
  return status === 0 ? stdout.trim() : undefined
}

/**
 * No third is empty: of fewer than three cases, some belong to several thirds.
 *
 * @param {number} total how many cases there are
 * @param {number} third from 1 to 3
 * @returns {{ first: number, count: number }} its cases, which are numbered from 0
 */
export function casesOfThird(total, third) {
  const first = Math.floor((total * (third - 1)) / 3)
  return { first, count: Math.max(1, Math.floor((total * third) / 3) - first) }
}
