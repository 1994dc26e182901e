/** Builds the table that compares in-process caches, from the `local` benchmark's results. */
import { FIRST_MISSES } from '../local/cells.js'
import type { Results } from '../local/results.js'
import { DEFAULT_WORKLOAD_NAME } from '../local/workload.js'
import { markdownTable } from '../report/markdown-table.js'
import { twoDigits } from '../report/numbers.js'

/** Maps cell names to column headings. The figures for `getOrSet` hits come from `local/memoized` instead. */
const OPERATIONS = {
  'hit Zipf': 'Hit',
  miss: 'Miss',
  update: 'Update',
  evict: 'Set and evict',
  mixed: 'Reads and writes',
  'async get': '`await get`',
  'getOrSet cold': '`getOrSet`, miss',
  [FIRST_MISSES]: 'First misses',
  'getOrSet mixed': '`getOrSet`, mix',
}

export function localTable({ contenders, speed, million }: Results): string {
  const rows = Object.entries(speed[DEFAULT_WORKLOAD_NAME]).map(([name, cells]) => [
    name.startsWith('mtaio') ? name : `${name} ${contenders[name].version}`,
    ...Object.keys(OPERATIONS).map((cell) => (cell in cells ? twoDigits(cells[cell].ratio) : '–')),
    million[name]?.bytes?.toFixed(0) ?? '–',
  ])
  return markdownTable(['', ...Object.values(OPERATIONS), 'Bytes per entry'], rows)
}
