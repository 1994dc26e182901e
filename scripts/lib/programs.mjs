/** The programs that some tests need. Without one, its tests are skipped; where `CI` is set, they fail. */
import { accessSync, constants, existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'

const PROGRAMS = [
  {
    tests: 'tests against real Redis servers, a Cluster and Sentinels',
    debianPackage: 'redis-server',
    variable: 'MTAIO_REDIS_SERVER',
    isInstalled: () => isOnPath('redis-server') || isOnPath('valkey-server'),
  },
  {
    tests: 'tests against PostgreSQL',
    debianPackage: 'postgresql',
    variable: 'MTAIO_POSTGRES_BIN',
    isInstalled: () => isOnPath('initdb') || existsSync('/usr/lib/postgresql'),
  },
  {
    tests: 'tests in a browser',
    debianPackage: 'chromium',
    variable: 'MTAIO_CHROMIUM',
    isInstalled: () => isOnPath('chromium') || isOnPath('chromium-browser'),
    isDeep: true,
  },
]

/**
 * @param {{ isDeep: boolean }} run
 * @returns {string[]} for each missing program, which tests need it and how to get it
 */
export function whatIsMissing(run) {
  return PROGRAMS.filter(({ isDeep }) => run.isDeep || !isDeep)
    .filter(({ variable, isInstalled }) => !process.env[variable] && !isInstalled())
    .map(
      ({ tests, debianPackage, variable }) =>
        `${tests}. Install ${debianPackage} (on Debian or Ubuntu: .ci/install ${debianPackage}), or give its path in ${variable}.`,
    )
}

/**
 * @param {string} name
 * @returns {boolean}
 */
function isOnPath(name) {
  return (process.env.PATH ?? '').split(delimiter).some((folder) => {
    try {
      accessSync(join(folder, name), constants.X_OK)
      return true
    } catch {
      return false
    }
  })
}
