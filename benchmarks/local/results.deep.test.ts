import { describe, expect, it } from 'vitest'
import { CELL_NAMES, SYNC_CELLS } from './cells.js'
import { chartOf } from './chart.js'
import { CONTENDERS } from './contenders.js'
import { cellOf, lossesIn, type Results, reportOf } from './results.js'

/** Results for every library and operation. mtaio is slower in one of them. */
const row = Object.fromEntries(CELL_NAMES.map((name) => [name, cellOf([10, 20, 30], [20, 20, 90])]))
const rows = Object.fromEntries(Object.keys(CONTENDERS).map((name) => [name, row]))
const results: Results = {
  node: 'v20',
  machine: '2 cores',
  rounds: 3,
  contenders: { mtaio: { version: '1.0.0', eviction: 'LRU' } },
  speed: { '1,000 entries': { ...rows, mtaio: { ...row, miss: cellOf([20], [10]) } }, '10,000 entries': rows },
  million: { mtaio: { bytes: 50, growthMs: 3, expiryMs: 1 }, 'lru-cache': { bytes: 73 } },
}

describe('local benchmark results', () => {
  it('report the median, minimum, and maximum of the per-round speed ratios', () => {
    expect(cellOf([10, 20, 30], [20, 20, 90])).toEqual({ ratio: 2, least: 1, most: 3, ns: 20 })
  })

  it('list every measurement in which mtaio is slower', () => {
    expect(lossesIn(results.speed)).toEqual(['mtaio, miss, 1,000 entries: 0.5'])
    expect(reportOf(results)).toContain('mtaio, miss, 1,000 entries: 0.5')
  })

  it('are charted with one ratio per workload and operation, and losses in a distinct color', () => {
    const svg = chartOf(results)
    const tiles = [...svg.matchAll(/<rect [^>]*fill="([^"]+)"\/>\s*<text [^>]*>([\d.]+)×</g)]
    expect(tiles).toHaveLength(2 * Object.keys(SYNC_CELLS).length)
    const loss = tiles.find(([, , ratio]) => ratio === '0.50')!
    expect(tiles.filter(([, fill]) => fill === loss[1])).toEqual([loss])
    for (const name of ['1,000 entries', '10,000 entries']) expect(svg).toContain(`>${name}<`)
  })
})
