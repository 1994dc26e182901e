/**
 * Keeps tests and benchmarks away from the developer's own servers and repositories. They start examples, the CLI, and
 * database clients, which all read their settings from the environment.
 */

const DEVELOPER_SETTINGS = [
  // The examples and recipes.
  /^((CACHE|DATABASE|POSTGRES|REDIS)_(URL|ADDRESS)|CACHE_SIZE|NODES|PORT)$/,
  // The CLI, database clients, and telemetry exporters.
  /^(MTAIO_|PG|MYSQL_|MARIADB_|REDISCLI_|OTEL_)/,
  // Git sets these in hooks. They would redirect commands from a temporary repository to the developer's.
  /^GIT_(DIR|COMMON_DIR|WORK_TREE|INDEX_FILE)$/,
  // These change the output of child processes.
  /^(FORCE_COLOR|NODE_NO_WARNINGS)$/,
]

/** The variables that configure the tests themselves. */
const TEST_SETTINGS =
  /^MTAIO_(CASES|SEED|THIRD|RECORD|REDIS_SERVER|VALKEY|POSTGRES(_\d+)?_BIN|MYSQLD|MARIADBD|CHROMIUM)$/

/** @param {Record<string, string | undefined>} [env] */
export function removeDeveloperSettings(env = process.env) {
  for (const name of Object.keys(env)) {
    if (DEVELOPER_SETTINGS.some((pattern) => pattern.test(name)) && !TEST_SETTINGS.test(name)) delete env[name]
  }
}
