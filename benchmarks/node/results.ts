/** Types and table formatting for the results stored in `results/node.json`. */
import type { Spread } from '../measure/ratios.js'
import { markdownTable } from '../report/markdown-table.js'
import { count } from '../report/numbers.js'

export interface Comparison {
  readonly command: string
  readonly pipeline: number
  /** The median commands per second for redis-server. */
  readonly redisPerSecond: number
  /** The throughput of `CacheNode` relative to redis-server, compared round by round. */
  readonly ratio: Spread
}

export interface NodeResults {
  readonly comparisons: readonly Comparison[]
}

export function nodeTable({ comparisons }: NodeResults): string {
  const rows = comparisons.map(({ command, pipeline, redisPerSecond, ratio }) => [
    command,
    String(pipeline),
    `${count(redisPerSecond)}/s`,
    ratio.median.toFixed(2),
    `${ratio.min.toFixed(2)}–${ratio.max.toFixed(2)}`,
  ])
  return markdownTable(['Command', 'Pipeline', 'redis-server', 'CacheNode', 'Range across rounds'], rows)
}
