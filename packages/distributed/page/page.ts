/** The dashboard's browser script, which polls `/api/state` and renders the result. */
import './page.css'
import {
  type ClusterState,
  COLUMNS,
  hitRateOf,
  lookupsOf,
  MAX_INTERVALS,
  type NodeState,
  notesOf,
  rowOf,
  totalOf,
  totalsOf,
} from '../src/cli/dashboard/state.js'
import { element } from './element.js'
import { lineChart } from './line-chart.js'

type Total = ReturnType<typeof totalOf>

/** Each chart's title, and a function that computes its value from one poll's totals. */
const CHARTS: readonly [title: string, figure: (total: Total) => number][] = [
  ['commands/s', ({ commands }) => commands],
  ['lookups/s on the servers', lookupsOf],
  ['p95 latency, ms', ({ p95 }) => p95],
  ['evictions/s', ({ evictions }) => evictions],
]
/**
 * Extra time allowed between polls before a chart shows a gap. An unresponsive server delays each poll by the request
 * timeout, which is one interval or one second, whichever is longer.
 */
const POLL_DELAY_MS = 1500

/** Groups the statistics of all servers or caches by poll time, and returns the most recent polls, oldest first. */
function pollsOf<Figures extends { readonly at: number }>(
  sources: readonly { readonly intervals: readonly Figures[] }[],
): [at: number, figures: Figures[]][] {
  const polls = new Map<number, Figures[]>()
  for (const figures of sources.flatMap(({ intervals }) => intervals)) {
    polls.set(figures.at, [...(polls.get(figures.at) ?? []), figures])
  }
  // Trim the merged history, because a server that's down retains older polls than the others.
  return [...polls].sort(([a], [b]) => a - b).slice(-MAX_INTERVALS)
}

function chartsOf({ nodes, caches, at: now, interval }: ClusterState): HTMLElement[] {
  const times = { now, maxGap: 2 * interval + POLL_DELAY_MS }
  const polls = pollsOf(nodes)
  const charts = CHARTS.map(([title, figure]) => {
    const points = polls.map(([at, rates]) => ({ at, value: figure(totalOf(rates)) }))
    return lineChart({ title, points, ...times })
  })
  const points = pollsOf(caches).map(([at, reads]) => ({ at, value: 100 * hitRateOf(reads) }))
  return points.length === 0 ? charts : [lineChart({ title: 'hit rate, %', points, ...times }), ...charts]
}

function nodeRow(node: NodeState): HTMLElement {
  const [name = '', ...texts] = rowOf(node)
  const cells = texts.map((text) => element('td', text))
  if (node.sample === undefined) {
    cells[0]!.setAttribute('colspan', String(COLUMNS.length - 1))
    return element('tr.down', element('th', name), ...cells)
  }
  // On narrow screens, each cell shows the name of its column.
  for (const [index, cell] of cells.entries()) cell.dataset.column = COLUMNS[index + 1]
  return element('tr', element('th', name), ...cells)
}

function show(state: ClusterState): void {
  const down = state.nodes.filter(({ sample }) => sample === undefined).length
  announce(down === 0 ? '' : `${down} ${down === 1 ? 'node is' : 'nodes are'} down`)

  const totals = totalsOf(state).map(([name, figure]) => element('div', element('dt', name), element('dd', figure)))
  document.getElementById('totals')!.replaceChildren(...totals)

  document.getElementById('charts')!.replaceChildren(...chartsOf(state))
  document.getElementById('note')!.textContent = notesOf(state).join('\n')

  const head = element('thead', element('tr', ...COLUMNS.map((column) => element('th', column))))
  document.getElementById('nodes')!.replaceChildren(head, element('tbody', ...state.nodes.map(nodeRow)))
}

/** Updates the alert only when its text changes, because screen readers announce every update. */
function announce(message: string): void {
  const alert = document.getElementById('alert')!
  if (alert.textContent !== message) alert.textContent = message
}

async function update(): Promise<void> {
  let interval = 1000
  try {
    const response = await fetch('/api/state', { signal: AbortSignal.timeout(10_000) })
    if (!response.ok) throw new Error(`HTTP ${response.status}`)
    const state = (await response.json()) as ClusterState
    interval = state.interval
    show(state)
  } catch (error) {
    announce(`Not updating: mtaio dashboard is not responding (${(error as Error).message})`)
  }
  setTimeout(() => void update(), interval)
}

// Make the scrollable area focusable so that keyboard users can scroll it.
document.getElementById('scrolls')!.tabIndex = 0
void update()
