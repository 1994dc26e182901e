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
  /** If a relation has row security, the roles to which no policy applies. The SQL of release 1.6 does not say. */
  readonly exemptRoles?: readonly string[]
  /** With `exemptRoles`, the hash of the catalog for which they hold. */
  readonly definitions?: string | null
  /** The built-in types of all values. */
  readonly types: readonly string[]
  /** The types that text is turned into while the statement runs. */
  readonly casts: readonly Type[]
  /** The types of its constants and parameters, or of their elements. The SQL of release 1.6 does not say. */
  readonly inputs?: readonly Type[]
  readonly calls: readonly FunctionCall[]
}

interface Type {
  readonly name: string
  /** `pg_type.typcategory` */
  readonly category: string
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
 * - `read-only`: the statement is not cached, but leaves rows and its session as they are.
 * - `may-write`: the statement may change rows or its session.
 * - `unknown`: the statement is treated as `may-write` for now.
 */
export type ShapeVerdict = Cacheable | Refusal
export type Refusal = { readonly kind: 'read-only' | 'may-write' | 'unknown'; readonly reason: string }

interface Cacheable {
  readonly kind: 'cacheable'
  readonly tags: readonly string[]
  /** Whether PostgreSQL may read one of the statement's values as a time, and so `'now'` as the present. */
  readonly takesTime: boolean
}

/** Returns the verdict on one shape for a session's role. */
export type VerdictByRole = (role: string) => ShapeVerdict

/**
 * The nodes that only compute. PostgreSQL 14 has shorter names for some of them.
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
/** The node of `current_date`, `current_user` and the like. */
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
/** The same for the extensions that PostgreSQL ships. `unaccent` depends on a dictionary of text search. */
const STEADY_EXTENSION_FUNCTIONS = ['unaccent']
/**
 * The functions of those extensions that are marked as immutable, but are not. `isn_weak` reads and changes the session
 * before PostgreSQL 18, and hstore's `populate_record` turns stored text into any type.
 */
const MISLABELLED_FUNCTIONS = ['isn_weak', 'populate_record']

/**
 * Types such as `regclass` look up names of objects that `mtaio.definitions` does not cover. It covers those of text
 * search.
 */
const NAMES_OBJECT = /^_?(reg(?!config|dictionary)|aclitem)/

/** Text may become a string, a number, a boolean or an enum. As a time, it may be `'now'`. */
const STEADY_CATEGORIES = ['S', 'N', 'B', 'E']
const STEADY_TYPES = ['uuid', 'json', 'jsonb', 'interval', 'inet', 'unknown']

export function unknown(reason: string): Refusal {
  return { kind: 'unknown', reason }
}

/** @param tagsByOid - the tags of each followed table */
export function verdictsOn(analysis: Analysis, tagsByOid: ReadonlyMap<string, readonly string[]>): VerdictByRole {
  const verdict = verdictWithoutPolicies(analysis, tagsByOid)
  const secured = analysis.relations.find(({ hasRowSecurity }) => hasRowSecurity)
  if (secured === undefined || verdict.kind === 'may-write') return always(verdict)
  // The parse tree does not show what a policy reads and calls.
  return onlyFor(analysis.exemptRoles ?? [], verdict, { kind: 'may-write', reason: `${secured.name} has row security` })
}

export function always(verdict: ShapeVerdict): VerdictByRole {
  return () => verdict
}

function onlyFor(roles: readonly string[], verdict: ShapeVerdict, otherwise: Refusal): VerdictByRole {
  return (role) => (roles.includes(role) ? verdict : otherwise)
}

function verdictWithoutPolicies(analysis: Analysis, tagsByOid: ReadonlyMap<string, readonly string[]>): ShapeVerdict {
  const sideEffect = possibleSideEffectOf(analysis)
  if (sideEffect !== undefined) return { kind: 'may-write', reason: sideEffect }
  const hiddenInput = hiddenInputOf(analysis)
  if (hiddenInput !== undefined) return { kind: 'read-only', reason: hiddenInput }
  const { relations, inputs } = analysis
  // With all names at once, one run of the application shows which tables to follow.
  const unfollowed = relations.filter(({ root }) => !tagsByOid.has(root)).map(({ name }) => name)
  if (unfollowed.length > 0) {
    return {
      kind: 'read-only',
      reason: `${unfollowed.join(', ')} ${unfollowed.length > 1 ? 'are' : 'is'} not followed`,
    }
  }
  // A health check such as `select 1` asks whether the server is there.
  if (relations.length === 0) return { kind: 'read-only', reason: 'it reads no table' }
  const tags = [...new Set(relations.flatMap(({ root }) => tagsByOid.get(root)!))]
  return { kind: 'cacheable', tags, takesTime: inputs?.every(isSteadyType) !== true }
}

/** Returns why the statement may do more than read, if it may. */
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

/** Returns why the result may change although no table does, if it may. */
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
  // Users mark functions as immutable that are not, so that an index accepts them. So only compiled code is believed.
  if (!isCompiled || MISLABELLED_FUNCTIONS.includes(name)) return false
  return volatility === 'i' || (volatility === 's' && STEADY_EXTENSION_FUNCTIONS.includes(name))
}

function isSteadyType({ name, category }: Type): boolean {
  return STEADY_CATEGORIES.includes(category) || STEADY_TYPES.includes(name)
}
