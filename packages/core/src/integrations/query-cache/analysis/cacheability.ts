/**
 * Pure functions that decide from PostgreSQL's analysis of a query whether its results can be cached.
 *
 * The rules use allowlists, so features added in later PostgreSQL versions bypass the cache by default.
 */

/** What `mtaio.reads_v2` returns for a statement that it can parse. */
export interface Analysis {
  /** The kinds of node in the parse tree, such as `JOINEXPR`. */
  readonly nodes: readonly string[]
  /** Whether the statement changes or locks rows. */
  readonly writes: boolean
  readonly hasSystemColumn: boolean
  /** The tables that the statement reads. `root` is the table's OID or, for a partition, its root table's OID. */
  readonly relations: readonly { readonly name: string; readonly root: string; readonly hasRowSecurity: boolean }[]
  /** The roles that are exempt from row security, if a relation uses it. */
  readonly exemptRoles: readonly string[]
  /** The hash of the catalog version that `exemptRoles` is valid for. */
  readonly definitions: string | null
  /** The built-in types of all values. */
  readonly types: readonly string[]
  /** The types that the statement casts text to at runtime. */
  readonly casts: readonly Type[]
  /** The types of the statement's constants and parameters, or of their elements. */
  readonly inputs: readonly Type[]
  readonly calls: readonly FunctionCall[]
}

interface Type {
  readonly name: string
  /** The type's category code from `pg_type.typcategory`, such as `S` for strings. */
  readonly category: string
}

interface FunctionCall {
  readonly name: string
  /** Immutable, stable or volatile. */
  readonly volatility: 'i' | 's' | 'v'
  readonly isBuiltIn: boolean
  /** Whether the function is written in C, as extension functions typically are. */
  readonly isCompiled: boolean
}

/**
 * The caching decision for a query shape (the SQL without its values).
 *
 * - `cacheable`: The result depends only on the tagged tables, the query's values, and the session.
 * - `read-only`: The statement isn't cached, but doesn't change rows or the session.
 * - `may-write`: The statement may change rows or the session.
 * - `unknown`: The statement is treated as `may-write` for now.
 */
export type Cacheability = Cacheable | Refusal
export type Refusal = { readonly kind: 'read-only' | 'may-write' | 'unknown'; readonly reason: string }

interface Cacheable {
  readonly kind: 'cacheable'
  readonly tags: readonly string[]
  /**
   * Whether PostgreSQL may parse one of the statement's values as a date or time, in which case `'now'` would mean the
   * current time.
   */
  readonly takesTime: boolean
}

/** Returns the caching decision for a query when it runs as the given database role. */
export type CacheabilityByRole = (role: string) => Cacheability

/**
 * Parse tree nodes that have no side effects of their own and only depend on their inputs. PostgreSQL 14 has shorter
 * names for some of them.
 *
 * @see `src/include/nodes/primnodes.h`
 */
const NODES = new Set(
  `QUERY RANGETBLENTRY RTE RTEPERMISSIONINFO RANGETBLREF RANGETBLFUNCTION ALIAS FROMEXPR JOINEXPR TARGETENTRY COMMONTABLEEXPR
  SETOPERATIONSTMT SORTGROUPCLAUSE WINDOWCLAUSE GROUPINGSET SUBLINK VAR CONST PARAM OPEXPR BOOLEXPR FUNCEXPR NAMEDARGEXPR AGGREF
  GROUPINGFUNC WINDOWFUNC SCALARARRAYOPEXPR DISTINCTEXPR NULLIFEXPR NULLTEST BOOLEANTEST CASEEXPR CASE CASEWHEN WHEN CASETESTEXPR
  COALESCEEXPR COALESCE MINMAXEXPR MINMAX ARRAYEXPR ARRAY ROWEXPR ROW ROWCOMPAREEXPR ROWCOMPARE FIELDSELECT SUBSCRIPTINGREF
  RELABELTYPE COERCEVIAIO ARRAYCOERCEEXPR COLLATEEXPR COLLATE`.split(/\s+/),
)
/** The parse tree node for expressions such as `current_date` and `current_user`. */
const SQL_VALUE = 'SQLVALUEFUNCTION'

/** The stable built-in functions that depend only on their arguments, the catalog and the settings in `settings.ts`. */
const STEADY_FUNCTIONS = [
  /^(jsonb?_(agg|object_agg|build_array|build_object)|to_jsonb?|row_to_json|array_to_json)$/,
  /^(concat|concat_ws|format|array_to_string|textanycat|anytextcat|to_char|to_date|to_number|to_timestamp)$/,
  /^(date_trunc|date_part|extract|generate_series|date|time|timestamp|timestamptz|timestamptz_(pl|mi)_interval)$/,
  /^(date|timestamp|timestamptz)_(eq|ne|lt|le|gt|ge)_(date|timestamp|timestamptz)$/,
  /^(to_tsvector|(plain|phrase|websearch_)?to_tsquery|ts_match_t[tq]|ts_headline)$/,
  // The casts between money and numbers depend on `lc_monetary`. Prisma reads each money column through one.
  /^(numeric|money)$/,
]
/**
 * Stable functions from PostgreSQL's bundled extensions that are safe to cache. `unaccent` depends on a text search
 * dictionary.
 */
const STEADY_EXTENSION_FUNCTIONS = ['unaccent']
/**
 * Functions in bundled extensions that are incorrectly marked as immutable. `isn_weak` reads and changes session state
 * before PostgreSQL 18, and hstore's `populate_record` casts stored text to any type.
 */
const MISLABELLED_FUNCTIONS = ['isn_weak', 'populate_record']

/**
 * Matches types such as `regclass`, whose values refer to database objects by name. Queries that use them aren't
 * cached, because `mtaio.definitions_v2` doesn't detect changes to all such objects. It does for text search objects, so
 * `regconfig` and `regdictionary` are allowed.
 */
const NAMES_OBJECT = /^_?(reg(?!config|dictionary)|aclitem)/

/**
 * Type categories that text can safely be cast to: string, numeric, boolean, and enum. Dates and times are excluded
 * because the text could be `'now'`.
 */
const STEADY_CATEGORIES = ['S', 'N', 'B', 'E']
const STEADY_TYPES = ['uuid', 'json', 'jsonb', 'interval', 'inet', 'unknown']

export function unknown(reason: string): Refusal {
  return { kind: 'unknown', reason }
}

/** Decides whether an analyzed query is cacheable for each role. @param tagsByOid - The tags of each followed table. */
export function decideCacheability(
  analysis: Analysis,
  tagsByOid: ReadonlyMap<string, readonly string[]>,
): CacheabilityByRole {
  const cacheability = cacheabilityWithoutPolicies(analysis, tagsByOid)
  const secured = analysis.relations.find(({ hasRowSecurity }) => hasRowSecurity)
  if (secured === undefined || cacheability.kind === 'may-write') return always(cacheability)
  // Assume side effects for roles that are subject to row security, because the parse tree doesn't show what a policy
  // reads or calls.
  return onlyFor(analysis.exemptRoles, cacheability, {
    kind: 'may-write',
    reason: `${secured.name} has row security`,
  })
}

export function always(cacheability: Cacheability): CacheabilityByRole {
  return () => cacheability
}

function onlyFor(roles: readonly string[], cacheability: Cacheability, otherwise: Refusal): CacheabilityByRole {
  return (role) => (roles.includes(role) ? cacheability : otherwise)
}

function cacheabilityWithoutPolicies(
  analysis: Analysis,
  tagsByOid: ReadonlyMap<string, readonly string[]>,
): Cacheability {
  const sideEffect = possibleSideEffectOf(analysis)
  if (sideEffect !== undefined) return { kind: 'may-write', reason: sideEffect }
  const hiddenInput = hiddenInputOf(analysis)
  if (hiddenInput !== undefined) return { kind: 'read-only', reason: hiddenInput }
  const { relations, inputs } = analysis
  // List every unfollowed table in the reason, so that one run of the application shows which tables to add.
  const unfollowed = relations.filter(({ root }) => !tagsByOid.has(root)).map(({ name }) => name)
  if (unfollowed.length > 0) {
    return {
      kind: 'read-only',
      reason: `${unfollowed.join(', ')} ${unfollowed.length > 1 ? 'are' : 'is'} not followed`,
    }
  }
  // Don't cache queries without tables, because health checks such as `select 1` must reach the server.
  if (relations.length === 0) return { kind: 'read-only', reason: 'it reads no table' }
  const tags = [...new Set(relations.flatMap(({ root }) => tagsByOid.get(root)!))]
  return { kind: 'cacheable', tags, takesTime: !inputs.every(isSteadyType) }
}

/** Describes a possible side effect of the statement, or returns `undefined` if it's read-only. */
function possibleSideEffectOf({ writes, calls, nodes }: Analysis): string | undefined {
  if (writes) return 'it writes or locks rows'
  const call = calls.find((each) => !onlyReads(each))
  if (call !== undefined) return `it calls ${call.name}()`
  const node = nodes.find((name) => !NODES.has(name) && name !== SQL_VALUE)
  return node && `it has an expression of the kind ${node}`
}

function onlyReads(call: FunctionCall): boolean {
  return call.isBuiltIn ? call.volatility !== 'v' || call.name === 'random' : isSteadyCall(call)
}

/** Returns the reason that the result could change without any table changing, if there is one. */
function hiddenInputOf({ calls, nodes, hasSystemColumn, types, casts }: Analysis): string | undefined {
  const call = calls.find((each) => !isSteadyCall(each))
  if (call !== undefined) return `it calls ${call.name}()`
  if (nodes.includes(SQL_VALUE)) return 'it reads a value such as current_date'
  if (hasSystemColumn) return 'it reads a system column'
  const type = types.find((name) => NAMES_OBJECT.test(name))
  if (type !== undefined) return `it has a value of the type ${type}`
  const cast = casts.find((each) => !isSteadyType(each))
  return cast && `it casts text to ${cast.name}`
}

function isSteadyCall({ name, volatility, isBuiltIn, isCompiled }: FunctionCall): boolean {
  if (isBuiltIn) return volatility === 'i' || STEADY_FUNCTIONS.some((each) => each.test(name))
  // Only trust the volatility of C functions, because users often mislabel their own functions as immutable to use them
  // in an index.
  if (!isCompiled || MISLABELLED_FUNCTIONS.includes(name)) return false
  return volatility === 'i' || (volatility === 's' && STEADY_EXTENSION_FUNCTIONS.includes(name))
}

function isSteadyType({ name, category }: Type): boolean {
  return STEADY_CATEGORIES.includes(category) || STEADY_TYPES.includes(name)
}
