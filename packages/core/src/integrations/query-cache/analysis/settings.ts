/**
 * SQL expressions used by both the polling connection and the pool's connections. Names are schema-qualified, so they
 * work with any `search_path`.
 */

/**
 * Identifies the server and database. The value changes after a restart or failover, or if the database is recreated.
 */
export const SERVER_SQL = `pg_catalog.concat_ws(' ', extract(epoch from pg_catalog.pg_postmaster_start_time()),
  (select oid from pg_catalog.pg_database where datname operator(pg_catalog.=) pg_catalog.current_database()))`

const NAMES =
  `TimeZone DateStyle IntervalStyle timezone_abbreviations extra_float_digits bytea_output client_encoding lc_monetary
  lc_numeric lc_time default_text_search_config standard_conforming_strings transform_null_equals array_nulls xmlbinary xmloption
  quote_all_identifiers gin_fuzzy_search_limit search_path`.split(/\s+/)

/**
 * Planner settings that can change results, because they affect whether an approximate index, such as pgvector's, is
 * used and how far it's searched.
 */
const PLANNER_NAMES = [
  'enable_indexscan',
  'enable_seqscan',
  'enable_bitmapscan',
  'enable_sort',
  'random_page_cost',
  'work_mem',
]

/**
 * Settings that a server may not have, with their defaults. An extension's settings only exist after the connection
 * loads it, so the default keeps the session hash stable.
 *
 * These extensions mark their functions as immutable even though they depend on settings. pg_trgm isn't listed, because
 * the functions that read its thresholds aren't immutable and are never cached.
 */
const OPTIONAL = {
  'hnsw.ef_search': '40',
  'hnsw.iterative_scan': 'off',
  'hnsw.max_scan_tuples': '20000',
  'hnsw.scan_mem_multiplier': '1',
  'ivfflat.probes': '1',
  'ivfflat.max_probes': '32768',
  'ivfflat.iterative_scan': 'off',
  'isn.weak': 'off',
  'pgcrypto.builtin_crypto_enabled': 'on',
  restrict_nonsystem_relation_kind: '',
}

const VALUES = [
  ...[...NAMES, ...PLANNER_NAMES].map((name) => `pg_catalog.current_setting('${name}')`),
  ...Object.entries(OPTIONAL).map(
    ([name, unset]) => `coalesce(pg_catalog.current_setting('${name}', true), '${unset}')`,
  ),
]

/** A SQL expression that returns, as one string, the settings that can affect a cacheable statement's result. */
export const SETTINGS_SQL = `array[${VALUES.join(', ')}]::pg_catalog.text`
