/** Charts the single-server results, with one panel per operation and concurrency level. */
import type { Saved } from '../measure/result-file.js'
import { type Bar, barChart, type Panel } from '../report/bar-chart.js'
import { bytes } from '../report/numbers.js'
import { acrossSizes, type Cell, OPERATION_TITLES, type RedisResults } from './results.js'

const SHOWN = ['mtaio', 'node-redis', 'BentoCache', 'async-cache-dedupe', 'cacheable']

export function chartOf({ suites, environment }: Saved<RedisResults>): string {
  const groups = acrossSizes(suites.server!)
  const sizes = groups[0].map(({ size }) => bytes(size)).join(', ')
  const versions = Object.entries(environment.versions).map((pair) => pair.join(' '))
  return barChart({
    title: 'Speed on one Redis server relative to hand-written code',
    notes: [
      'Calls per second; longer is faster. ioredis and node-redis run GET and SET with JSON, and have no tags.',
      `A bar is the geometric mean over values of ${sizes}. The line below it spans the worst size and the best.`,
      versions.join(', '),
      environment.machine,
    ],
    baseline: { value: 1, label: 'ioredis' },
    panels: groups.map(panelOf),
  })
}

function panelOf(cells: readonly Cell[]): Panel {
  const [{ operation, inFlight, contenders }] = cells
  const barOf = (label: string): Bar => {
    const ratios = cells.map((cell) => cell.contenders[label].ratio)
    const value = ratios.reduce((product, ratio) => product * ratio) ** (1 / ratios.length)
    const emphasis = label === 'mtaio' ? 'ours' : 'other'
    return { label, value, from: Math.min(...ratios), to: Math.max(...ratios), text: `${value.toFixed(2)}×`, emphasis }
  }
  return {
    title: `${OPERATION_TITLES[operation]} · ${inFlight === 1 ? 'one call' : `${inFlight} calls`} at a time`,
    bars: SHOWN.filter((label) => label in contenders).map(barOf),
  }
}
