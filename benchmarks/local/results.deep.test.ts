import { describe, expect, it } from 'vitest'
import { CELL_NAMES, SYNC_CELLS } from './cells.js'
import { chartOf } from './chart.js'
import { CONTENDERS } from './contenders.js'
import { cellOf, lossesIn, type Results, reportOf } from './results.js'

/** Every contender in every cell, mtaio slower in one. */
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

describe('results', () => {
  it('take the median of the ratios of the rounds, and tell how far the rounds lie apart', () => {
    expect(cellOf([10, 20, 30], [20, 20, 90])).toEqual({ ratio: 2, least: 1, most: 3, ns: 20 })
  })

  it('name every cell in which mtaio is slower', () => {
    expect(lossesIn(results.speed)).toEqual(['mtaio, miss, 1,000 entries: 0.5'])
    expect(reportOf(results)).toContain('mtaio, miss, 1,000 entries: 0.5')
  })

  it('are drawn with a number for each workload and operation, and a loss in its own colour', () => {
    const svg = chartOf(results)
    const tiles = [...svg.matchAll(/<rect [^>]*fill="([^"]+)"\/>\s*<text [^>]*>([\d.]+)×</g)]
    expect(tiles).toHaveLength(2 * Object.keys(SYNC_CELLS).length)
    const loss = tiles.find(([, , ratio]) => ratio === '0.50')!
    expect(tiles.filter(([, fill]) => fill === loss[1])).toEqual([loss])
    for (const name of ['1,000 entries', '10,000 entries']) expect(svg).toContain(`>${name}<`)
  })
})
