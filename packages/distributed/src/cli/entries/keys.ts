/** `mtaio keys`: lists the keys in a namespace. */
import { CacheConfigError } from '@mtaio/exceptions'
import { matchesGlob } from '../../embedded/glob.js'
import type { Explanation } from '../../shared-cache/explain/explanation.js'
import { CONNECTION_NOTE, CONNECTION_OPTIONS, type Connection, connectionOf } from '../connection.js'
import type { OpenStore } from '../store/open-store.js'
import { reportGaps, withStore } from '../store/with-store.js'
import { type Command, EXIT, numberOf, parseOptions, print, printable, warn } from '../terminal.js'
import { formatByteSize, formatCount, formatDuration } from '../units.js'
import { listOf, namespaceHint } from './namespace-hint.js'
import { type Selection, select } from './selection.js'

export const keys: Command = {
  help: `mtaio keys [PATTERN]          List the keys of live entries, in no particular order. PATTERN is a glob if it contains
                              *, and a prefix otherwise
  --prefix PREFIX             List only keys that start with this prefix
  --tag TAG                   List only entries with this tag (repeatable)
  -r, --recursive             Include nested namespaces
  --all                       Include stale, expired, deleted, invalidated, and unreadable entries
  -l, --long                  Show each entry's state, TTL, size, and tags
  --limit COUNT               Maximum number of keys to list
  --json                      Print the list as a JSON array`,
  note: CONNECTION_NOTE,
  run: runKeys,
}

interface Listing {
  readonly pattern: string
  readonly all?: boolean | undefined
  readonly limit: number
  readonly format: Format
}

/** How entries are printed, one line each, as they are found. */
interface Format {
  lineOf(entry: Explanation, index: number): string
  /** Returns the closing line of the output, if the format needs one. */
  end(count: number): string | undefined
}

async function runKeys(args: string[]): Promise<void> {
  const options = [...CONNECTION_OPTIONS, 'prefix', 'tag', 'limit'] as const
  const parsed = parseOptions(args, options, ['recursive', 'all', 'long', 'json'], true)
  const { values, lists, positionals } = parsed
  const { recursive = false, all = false, long = false, json } = values
  if (positionals.length > 1)
    throw new CacheConfigError("expected one pattern: quote it so that the shell doesn't expand it, as in 'user:*'")
  const limit = numberOf(values.limit, '--limit') ?? Number.POSITIVE_INFINITY
  if (limit === 0) throw new CacheConfigError('--limit must be at least 1')
  const connection = connectionOf(parsed)
  const [pattern = ''] = positionals
  const selection = {
    names: connection.names,
    isRecursive: recursive,
    matches: matcherOf(pattern, lists.prefix ?? ['']),
    tags: lists.tag ?? [],
    withSizes: long,
  }
  const format = json ? JSON_ARRAY : textFormat({ recursive, all, long })
  await withStore(connection, 'read', async (store) => {
    await list(store, connection, selection, { pattern, all, limit, format })
    await reportGaps(store)
  })
}

function matcherOf(pattern: string, prefixes: readonly string[]): (key: string) => boolean {
  const glob = pattern.includes('*') ? Buffer.from(pattern) : undefined
  return (key) =>
    prefixes.some((prefix) => key.startsWith(prefix)) &&
    (glob === undefined ? key.startsWith(pattern) : matchesGlob(glob, Buffer.from(key)))
}

async function list(store: OpenStore, connection: Connection, selection: Selection, listing: Listing): Promise<void> {
  const { all, limit, format } = listing
  const own = selection.names.join('/')
  const nested = new Set<string>()
  let [count, hidden, unreadable] = [0, 0, 0]
  for await (const { entries, namespaces } of select(store, selection)) {
    for (const path of namespaces) if (path !== own) nested.add(`${connection.options.namespace}/${path}`)
    const shown = all ? entries : entries.filter(({ state }) => state === 'live')
    hidden += entries.length - shown.length
    if (!all) unreadable += entries.filter(({ state }) => state === 'unreadable').length
    const lines = shown.slice(0, limit - count).map((entry) => format.lineOf(entry, count++))
    if (lines.length > 0) print(lines.join('\n'))
    if (count >= limit) break
  }
  const end = format.end(count)
  if (end !== undefined) print(end)

  if (unreadable > 0) warn(`${formatCount(unreadable, 'key is', 'keys are')} unreadable: --all lists them`)
  const hasNested = nested.size > 0 && !selection.isRecursive
  if (hasNested) warn(`use --recursive to include nested namespaces: ${listOf([...nested].sort())}`)
  if (count > 0) return
  process.exitCode = EXIT.negative
  const summary =
    hidden > 0 ? `no live entry matches; --all lists ${formatCount(hidden, 'key')} in other states` : 'no entry matches'
  const hint = hasNested || hidden > 0 ? undefined : await namespaceHint(store, connection)
  warn(hint === undefined ? summary : `${summary}; ${hint}`)
}

const JSON_ARRAY: Format = {
  lineOf: ({ key, namespace, state, ttl, tags, size }, index) =>
    `${index === 0 ? '[' : ','}${JSON.stringify({ key, namespace, state, ttl, tags, size })}`,
  end: (count) => (count === 0 ? '[]' : ']'),
}

/** Puts the fixed-width columns first, so that rows line up even though they're printed as they're found. */
function textFormat({ recursive, all, long }: Record<'recursive' | 'all' | 'long', boolean>): Format {
  const lineOf = ({ key, namespace, state, ttl, size, tags }: Explanation): string => {
    const cells = [
      all || long ? state.padEnd('invalidated'.length) : undefined,
      long ? (state === 'live' ? formatDuration(ttl!) : '-').padStart(11) : undefined,
      long ? (size === undefined ? '-' : formatByteSize(size)).padStart(11) : undefined,
      recursive ? namespace : undefined,
      key,
      long && tags.length > 0 ? `[${tags.join(', ')}]` : undefined,
    ]
    return printable(cells.filter((cell) => cell !== undefined).join('  '))
  }
  return { lineOf, end: () => undefined }
}
