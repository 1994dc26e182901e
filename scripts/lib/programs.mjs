/**
 * Detects the external programs that some tests need. If one is missing, its tests are skipped, or fail if `CI` is set.
 */
import { accessSync, constants, existsSync, readdirSync } from 'node:fs'
import { delimiter, join } from 'node:path'

const DEBIAN_POSTGRES = '/usr/lib/postgresql'
const SWC = new URL('../../tests/integrations/frameworks/node_modules/@swc/core', import.meta.url)
const SWC_IS_MISSING = 'tests of decorators compiled by SWC. `npm run test:deep` installs SWC and runs them.'

/** Each is looked for where its helper in tests/kit/servers looks. */
const PROGRAMS = [
  {
    tests: 'tests against Redis, Redis Cluster, and Sentinel',
    debianPackage: 'redis-server',
    variable: 'MTAIO_REDIS_SERVER',
    isInstalled: () => isOnPath('redis-server') || isOnPath('valkey-server'),
  },
  {
    tests: 'tests against PostgreSQL',
    debianPackage: 'postgresql',
    variable: 'MTAIO_POSTGRES_BIN',
    isInstalled: () => process.platform !== 'win32' && (isOnPath('initdb') || hasDebianPostgres()),
  },
  {
    tests: 'tests of commands from Redis 7.2',
    debianPackage: 'valkey',
    variable: 'MTAIO_VALKEY',
    isInstalled: () => existsSync('/opt/mtaio/valkey/bin/valkey-server'),
    isDeep: true,
  },
  {
    tests: 'tests against MySQL',
    debianPackage: 'mysql-8.4',
    variable: 'MTAIO_MYSQLD',
    isInstalled: () => existsSync('/opt/mtaio/mysql-8.4/bin/mysqld'),
    isDeep: true,
  },
  {
    tests: 'tests against MariaDB',
    debianPackage: 'mariadb-server',
    variable: 'MTAIO_MARIADBD',
    isInstalled: () => isOnPath('mariadbd') || existsSync('/usr/sbin/mariadbd'),
    isDeep: true,
  },
  {
    tests: 'tests in a browser',
    debianPackage: 'chromium',
    variable: 'MTAIO_CHROMIUM',
    isInstalled: () => existsSync('/usr/bin/chromium') || existsSync('/usr/bin/chromium-browser'),
    isDeep: true,
  },
  {
    tests: 'tests through PgBouncer',
    debianPackage: 'pgbouncer',
    isInstalled: () => isOnPath('pgbouncer') || existsSync('/usr/sbin/pgbouncer'),
    isDeep: true,
  },
  {
    tests: 'tests through twemproxy',
    debianPackage: 'nutcracker',
    isInstalled: () => isOnPath('nutcracker') || existsSync('/usr/sbin/nutcracker'),
    isDeep: true,
  },
  {
    tests: 'tests of the alerts and the Grafana dashboard',
    debianPackage: 'promtool',
    isInstalled: () => isOnPath('promtool'),
    isDeep: true,
  },
]

/**
 * @param {{ isDeep: boolean }} run
 * @returns {string[]} for each missing program, which tests need it and how to get it
 */
export function whatIsMissing(run) {
  const lines = PROGRAMS.filter(({ isDeep }) => run.isDeep || !isDeep)
    .filter(({ variable, isInstalled }) => !(variable && process.env[variable]) && !isInstalled())
    .map(({ tests, debianPackage, variable }) => {
      if (process.platform === 'win32')
        return `${tests}. They need ${debianPackage} and POSIX signals: run them in WSL.`
      const install = `Install ${debianPackage} (on Debian or Ubuntu: .ci/install ${debianPackage})`
      return `${tests}. ${install}${variable ? `, or set ${variable} to its path` : ''}.`
    })
  return hasSwc() ? lines : [...lines, SWC_IS_MISSING]
}

/**
 * Only the deep run installs SWC, so the quick tests skip its cases even if `CI` is set.
 *
 * @returns {boolean}
 */
export function hasSwc() {
  return existsSync(SWC)
}

/**
 * The folder alone proves nothing, because PostgreSQL's client is installed there, too.
 *
 * @returns {boolean}
 */
function hasDebianPostgres() {
  const versions = existsSync(DEBIAN_POSTGRES) ? readdirSync(DEBIAN_POSTGRES) : []
  return versions.some((version) => existsSync(join(DEBIAN_POSTGRES, version, 'bin/initdb')))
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
