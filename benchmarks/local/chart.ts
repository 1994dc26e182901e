/** Charts mtaio's speed relative to the reference library, with one row per workload and one column per operation. */
import { escaped, text } from '../report/bar-chart.js'
import { twoDigits } from '../report/numbers.js'
import { SYNC_CELLS } from './cells.js'
import { REFERENCE } from './contenders.js'
import type { Results } from './results.js'

/** A ratio gets the color of the first row whose `from` it reaches. White text has at least 4.5:1 contrast on each. */
const VERDICTS = [
  { from: 1.05, label: 'faster', fill: '#2b6cb0' },
  { from: 0.95, label: 'within 5%', fill: '#6b727b' },
  { from: 0, label: 'slower', fill: '#c2410c' },
] as const
/** Column headings for the cells whose internal names need explaining. */
const HEADINGS: Readonly<Record<string, string>> = {
  'hit Zipf': 'hit',
  'hit fresh': 'hit, key just built',
  evict: 'set and evict',
  mixed: 'reads and writes',
}

const WIDTH = 880
const MARGIN = 16
const LABEL_WIDTH = 140
const TOP = 92
const ROW_HEIGHT = 30
const GAP = 3

export function chartOf({ node, machine, contenders, speed }: Results): string {
  const title = `Speed of mtaio relative to ${REFERENCE}`
  const cells = Object.keys(SYNC_CELLS)
  const columnWidth = Math.floor((WIDTH - 2 * MARGIN - LABEL_WIDTH) / cells.length)
  const left = (column: number): number => MARGIN + LABEL_WIDTH + column * columnWidth

  const headings = cells.map((cell, column) =>
    text(left(column + 0.5), TOP - 9, HEADINGS[cell] ?? cell, 'text-anchor="middle"'),
  )
  const rows = Object.entries(speed).flatMap(([workload, { mtaio }], row) => {
    const top = TOP + row * ROW_HEIGHT
    return [
      text(left(0) - 10, top + 18, workload, 'text-anchor="end" font-size="13"'),
      ...cells.flatMap((cell, column) =>
        mtaio?.[cell] ? tile(left(column), top, columnWidth, mtaio[cell].ratio) : [],
      ),
    ]
  })
  const bottom = TOP + Object.keys(speed).length * ROW_HEIGHT
  const height = bottom + 34
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${height}" width="${WIDTH}" height="${height}" role="img" aria-label="${escaped(title)}" font-family="system-ui, -apple-system, 'Segoe UI', Helvetica, Arial, sans-serif" font-size="12">`,
    `<title>${escaped(title)}</title>`,
    text(MARGIN, 30, title, 'font-size="17" font-weight="600"'),
    ...legend(),
    text(
      MARGIN,
      52,
      'Synchronous calls per second. Unless a row says otherwise: 10,000 entries, keys of 12 characters, a TTL of one hour.',
    ),
    ...headings,
    ...rows,
    text(
      MARGIN,
      bottom + 20,
      `${REFERENCE} ${contenders[REFERENCE]?.version}, Node ${node}, ${machine}`,
      'font-size="11"',
    ),
    '</svg>',
    '',
  ].join('\n')
}

function tile(left: number, top: number, columnWidth: number, ratio: number): string {
  const label = twoDigits(ratio)
  const { fill } = VERDICTS.find(({ from }) => ratio >= from)!
  const width = columnWidth - GAP
  return [
    `<rect x="${left}" y="${top}" width="${width}" height="${ROW_HEIGHT - GAP}" rx="3" fill="${fill}"/>`,
    `<text x="${left + width / 2}" y="${top + 18}" fill="#ffffff" text-anchor="middle" font-size="13">${label}×</text>`,
  ].join('\n')
}

function legend(): string[] {
  return VERDICTS.map(({ label, fill }, index) => {
    const left = WIDTH - MARGIN - 270 + index * 100
    return `<rect x="${left}" y="19" width="12" height="12" rx="2" fill="${fill}"/>${text(left + 17, 30, label)}`
  })
}
