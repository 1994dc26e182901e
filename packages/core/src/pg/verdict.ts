/**
 * Decides from PostgreSQL's analysis of a shape whether its results may be cached. Pure.
 *
 * The lists name what is allowed, so whatever a later PostgreSQL adds is refused.
 */

/** What `mtaio.reads` returns for a statement that it can parse. */
export interface Analysis {
  /** The kinds of node in the parse tree, such as `JOINEXPR`. */
  readonly nodes: readonly string[]
  /** Whether the statement changes or locks rows. */
  readonly writes: boolean
  readonly hasSystemColumn: boolean
  /** `root` is the oid of the table itself, or of the table that it is a partition of. */
  readonly relations: readonly { readonly name: string; readonly root: string; readonly hasRowSecurity: boolean }[]
  /** The built-in types of all values. */
  readonly types: readonly string[]
  /** The types that text is turned into while the statement runs, with `pg_type.typcategory`. */
  readonly casts: readonly { readonly name: string; readonly category: string }[]
  readonly calls: readonly FunctionCall[]
}

interface FunctionCall {
  readonly name: string
  /** Immutable, stable or volatile. */
  readonly volatility: 'i' | 's' | 'v'
  readonly isBuiltIn: boolean
  /** Whether it is written in C, as the functions of extensions are. */
  readonly isCompiled: boolean
}

/**
 * - `cacheable`: the result depends only on the tables with these tags, the values and the session.
 * - `pure`: the statement is not cached, but leaves its session as it is.
 * - `impure`: the statement may change its session.
 * - `unknown`: the statement is treated as impure for now.
 */
export type ShapeVerdict = { readonly kind: 'cacheable'; readonly tags: readonly string[] } | Refusal
export type Refusal = { readonly kind: 'pure' | 'impure' | 'unknown'; readonly reason: string }

/** The nodes that only compute. PostgreSQL 14 has shorter names for some of them. @see `src/include/nodes/primnodes.h` */
const NODES = new Set(
  `QUERY RANGETBLENTRY RTE RTEPERMISSIONINFO RANGETBLREF RANGETBLFUNCTION ALIAS FROMEXPR JOINEXPR TARGETENTRY COMMONTABLEEXPR
  SETOPERATIONSTMT SORTGROUPCLAUSE WINDOWCLAUSE GROUPINGSET SUBLINK VAR CONST PARAM OPEXPR BOOLEXPR FUNCEXPR NAMEDARGEXPR AGGREF
  GROUPINGFUNC WINDOWFUNC SCALARARRAYOPEXPR DISTINCTEXPR NULLIFEXPR NULLTEST BOOLEANTEST CASEEXPR CASE CASEWHEN WHEN CASETESTEXPR
  COALESCEEXPR COALESCE MINMAXEXPR MINMAX ARRAYEXPR ARRAY ROWEXPR ROW ROWCOMPAREEXPR ROWCOMPARE FIELDSELECT SUBSCRIPTINGREF
  RELABELTYPE COERCEVIAIO ARRAYCOERCEEXPR COLLATEEXPR COLLATE`.split(/\s+/),
)
/** The node of `current_date`, `current_user` and the like. */
const SQL_VALUE = 'SQLVALUEFUNCTION'

/** The stable built-in functions that depend only on their arguments, the catalog and the settings in `settings.ts`. */
const STEADY_FUNCTIONS = [
  /^(jsonb?_(agg|object_agg|build_array|build_object)|to_jsonb?|row_to_json|array_to_json)$/,
  /^(concat|concat_ws|format|array_to_string|textanycat|anytextcat|to_char|to_date|to_number|to_timestamp)$/,
  /^(date_trunc|date_part|extract|generate_series|date|time|timestamp|timestamptz|timestamptz_(pl|mi)_interval)$/,
  /^(date|timestamp|timestamptz)_(eq|ne|lt|le|gt|ge)_(date|timestamp|timestamptz)$/,
  /^(to_tsvector|(plain|phrase|websearch_)?to_tsquery|ts_match_t[tq]|ts_headline)$/,
]

/** Types such as `regclass` look up names of objects that `mtaio.definitions` does not cover. It covers those of text search. */
const NAMES_OBJECT = /^_?(reg(?!config|dictionary)|aclitem)/

/** Text may become a string, a number, a boolean or an enum. As a time, it may be `'now'`. */
const STEADY_CATEGORIES = ['S', 'N', 'B', 'E']
const STEADY_TYPES = ['uuid', 'json', 'jsonb', 'interval', 'inet']

export function unknown(reason: string): Refusal {
  return { kind: 'unknown', reason }
}

/** @param tagsByOid - the tags of each followed table */
export function verdictOn(analysis: Analysis, tagsByOid: ReadonlyMap<string, readonly string[]>): ShapeVerdict {
  const sideEffect = possibleSideEffectOf(analysis)
  if (sideEffect !== undefined) return { kind: 'impure', reason: sideEffect }
  const hiddenInput = hiddenInputOf(analysis)
  if (hiddenInput !== undefined) return { kind: 'pure', reason: hiddenInput }
  const { relations } = analysis
  const unfollowed = relations.find(({ root }) => !tagsByOid.has(root))
  if (unfollowed !== undefined) return { kind: 'pure', reason: `${unfollowed.name} is not followed` }
  // A health check such as `select 1` asks whether the server is there.
  if (relations.length === 0) return { kind: 'pure', reason: 'it reads no table' }
  return { kind: 'cacheable', tags: [...new Set(relations.flatMap(({ root }) => tagsByOid.get(root)!))] }
}

/** Returns why the statement may do more than read, if it may. */
function possibleSideEffectOf({ writes, calls, nodes, relations }: Analysis): string | undefined {
  if (writes) return 'it writes or locks rows'
  const call = calls.find((each) => !onlyReads(each))
  if (call !== undefined) return `it calls ${call.name}()`
  const node = nodes.find((name) => !NODES.has(name) && name !== SQL_VALUE)
  if (node !== undefined) return `it has an expression of the kind ${node}`
  // The parse tree does not show what a policy reads and calls.
  const secured = relations.find(({ hasRowSecurity }) => hasRowSecurity)
  return secured && `${secured.name} has row security`
}

/** Users mark functions as immutable that are not, so that an index accepts them. Only the label of compiled code is believed. */
function onlyReads({ name, volatility, isBuiltIn, isCompiled }: FunctionCall): boolean {
  return isBuiltIn ? volatility !== 'v' || name === 'random' : isCompiled && volatility === 'i'
}

/** Returns why the result may change although no table does, if it may. */
function hiddenInputOf({ calls, nodes, hasSystemColumn, types, casts }: Analysis): string | undefined {
  const call = calls.find(
    ({ name, volatility }) => volatility !== 'i' && !STEADY_FUNCTIONS.some((each) => each.test(name)),
  )
  if (call !== undefined) return `it calls ${call.name}()`
  if (nodes.includes(SQL_VALUE)) return 'it reads a value such as current_date'
  if (hasSystemColumn) return 'it reads a system column'
  const type = types.find((name) => NAMES_OBJECT.test(name))
  if (type !== undefined) return `it has a value of the type ${type}`
  const cast = casts.find(({ name, category }) => !STEADY_CATEGORIES.includes(category) && !STEADY_TYPES.includes(name))
  return cast && `it casts text to ${cast.name}`
}
