/** Types and table formatting for the results stored in `results/tags.json`. */
import { markdownTable } from '../report/markdown-table.js'
import { bytes, count } from '../report/numbers.js'
import type { Census } from './census.js'
import type { Settings } from './worker.js'

/** Memory is the growth since before the first of these entries was written. */
export interface Stage extends Census, Omit<Settings, 'port'> {
  readonly stage: 'written' | 'invalidated' | 'swept'
  readonly clientBytes: number
  /** How long the stage took. */
  readonly seconds: number
}

export interface TagResults {
  readonly stages: readonly Stage[]
}

export function tagTable({ stages }: TagResults): string {
  const heads = [
    'Tags',
    'TTL',
    'Stage',
    'Server',
    'Markers (included)',
    'Client',
    'Keys without a TTL',
    'Longest marker TTL',
  ]
  const rows = stages.map((each) => [
    count(each.tags),
    each.ttlSeconds === 'forever' ? 'none' : minutes(each.ttlSeconds),
    each.stage === 'swept' ? `${count(each.seconds)} s later` : each.stage,
    bytes(each.serverBytes),
    bytes(each.bookkeepingBytes),
    bytes(each.clientBytes),
    count(each.keysWithoutTtl),
    each.longestTagTtlSeconds === 0 ? '–' : minutes(each.longestTagTtlSeconds),
  ])
  return markdownTable(heads, rows)
}

function minutes(seconds: number): string {
  return `${Math.round(seconds / 60)} min`
}
