/**
 * SQL that the follower's connection and the readers' connections both ask. It names its schema, so it suits any
 * `search_path`.
 */

/** Names the server and the database. A restart, a failover and a database that was made anew all change it. */
export const SERVER_SQL = `pg_catalog.concat_ws(' ', extract(epoch from pg_catalog.pg_postmaster_start_time()),
  (select oid from pg_catalog.pg_database where datname operator(pg_catalog.=) pg_catalog.current_database()))`

const NAMES =
  `TimeZone DateStyle IntervalStyle timezone_abbreviations extra_float_digits bytea_output client_encoding lc_monetary
  lc_numeric lc_time default_text_search_config standard_conforming_strings transform_null_equals array_nulls xmlbinary xmloption
  quote_all_identifiers gin_fuzzy_search_limit search_path`.split(/\s+/)

/**
 * With these, users steer a search to or from an approximate index, such as those of pgvector, or let it go further.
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
 * The settings that a server may lack, with their defaults. Those of an extension exist only once the connection has
 * loaded it, and the default keeps the text the same before and after that.
 *
 * The functions of these extensions are marked as immutable all the same. Those of pg_trgm that read its thresholds are
 * not, so they are never cached.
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

/** The values of the settings that can change the answer to a cacheable statement, as one text. */
export const SETTINGS_SQL = `array[${VALUES.join(', ')}]::pg_catalog.text`
