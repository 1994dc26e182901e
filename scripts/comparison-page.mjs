/** `node scripts/comparison-page.mjs`: writes the table of behaviour in docs/comparison.md from benchmarks/results. */
import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { align } from './options-page.mjs'

const PAGE = new URL('../docs/comparison.md', import.meta.url)
const RESULTS = new URL('../benchmarks/results/behaviour.json', import.meta.url)
const LIBRARIES = [
  'TTLCache',
  'DistributedCache',
  'lru-cache',
  'node-cache',
  'keyv',
  'cache-manager',
  'cacheable',
  'bentocache',
]

/** Probes in benchmarks/behaviour → what the page calls them. */
const ROWS = {
  'ttl-unit': 'a TTL of 2 means',
  'ttl-zero': 'a TTL of 0',
  'fill-after-delete': 'a key is deleted while its old value loads',
  'failing-loader': 'ten callers share a load that fails',
  'store-fails-get-other': 'server down: `get` of a key that is not in memory',
  'store-fails-set': 'server down: `set`',
  'store-fails-load': 'server down: loading',
}

/** Returns the page with its table up to date. */
export function comparisonPage(page = readFileSync(PAGE, 'utf8')) {
  return page.replace(
    /(<!-- behaviour -->\n)[\s\S]*?(<!-- end -->)/,
    (_all, start, end) => `${start}\n${behaviourTable()}\n\n${end}`,
  )
}

function behaviourTable() {
  const { columns } = JSON.parse(readFileSync(RESULTS, 'utf8'))
  const shown = LIBRARIES.map((name) => columns.find(({ library }) => library === name))
  return align([
    ['', ...LIBRARIES],
    [
      'version',
      ...shown.map(({ library, version }) => (/^(TTL|Distributed)Cache$/.test(library) ? 'this one' : version)),
    ],
    ...Object.entries(ROWS).map(([probe, title]) => [title, ...shown.map(({ cells }) => cells[probe])]),
  ])
}

if (process.argv[1] === fileURLToPath(import.meta.url)) writeFileSync(PAGE, comparisonPage())
