/**
 * Discovers the caches and namespaces that have entries on the servers.
 *
 * A root namespace can contain colons, so a key such as `shop:prod:user:1` doesn't show where the namespace ends.
 * Format 2 records store its length, so this module groups keys by prefix and reads a few record headers from each
 * group.
 */
import { FORMAT } from '../../redis/format/envelope.js'
import { parseKey } from '../../redis/format/keys.js'
import { type KeySample, readHeader, type Servers, sampleKeys } from './sample.js'

export interface Survey extends KeySample {
  /** The full namespace paths, such as `mtaio/users`, in sorted order. */
  readonly namespaces: readonly string[]
}

/** Limits on the number of record headers to read, per key prefix and in total. */
const HEADERS_PER_GROUP = 16
const MAX_HEADERS = 2000

/** Discovers namespaces from a sample of the servers' keys. Never rejects. */
export async function findNamespaces(servers: Servers): Promise<Survey> {
  const { keys, isComplete } = await sampleKeys(servers, '*')
  const candidates = candidatesAmong([...keys.keys()])
  const paths = await Promise.all(candidates.slice(0, MAX_HEADERS).map((key) => pathOf(servers, keys.get(key)!, key)))
  const namespaces = [...new Set(paths.filter((path) => path !== undefined))].sort()
  return { keys, namespaces, isComplete: isComplete && candidates.length <= MAX_HEADERS }
}

/**
 * Picks a few keys per prefix in round-robin order, so that a truncated list still covers as many prefixes as possible.
 */
function candidatesAmong(keys: readonly string[]): string[] {
  const markers = keys.filter((key) => key.includes('#//'))
  const roots = [...new Set(markers.map((key) => key.slice(0, key.indexOf('#//'))))]
  const withColon = roots.filter((root) => root.includes(':')).sort((a, b) => b.length - a.length)
  const sizes = new Map<string, number>()
  const rounds: string[][] = Array.from({ length: HEADERS_PER_GROUP }, () => [])
  for (const key of keys) {
    const root = withColon.find((each) => key.startsWith(each)) ?? ''
    const end = key.indexOf(':', root.length)
    const group = key.slice(0, end)
    if (end <= 0 || group.includes('//')) continue
    const size = sizes.get(group) ?? 0
    sizes.set(group, size + 1)
    rounds[size]?.push(key)
  }
  return rounds.flat()
}

async function pathOf(servers: Servers, node: string, key: string): Promise<string | undefined> {
  const header = await readHeader(servers, node, key)
  if (header === undefined) return undefined
  const root = key.slice(0, header.format === FORMAT ? header.rootLength : key.search(/[:/]/))
  const parsed = parseKey(root, key)
  if (root === '' || parsed?.kind !== 'entry') return undefined
  return parsed.path === '' ? root : `${root}/${parsed.path}`
}
