/** Reads the stored benchmark results that appear in the docs. */
import { readFileSync } from 'node:fs'
import type { DrillResults } from '../drill/results.js'
import type { FailoverResults } from '../failover/results.js'
import type { FaultResults } from '../faults/results.js'
import type { FileResults } from '../file/results.js'
import type { MemoizedResults } from '../local/memoized-results.js'
import type { PauseResults } from '../local/pauses-results.js'
import type { Results as LocalResults } from '../local/results.js'
import type { Saved } from '../measure/result-file.js'
import type { EstimateResults } from '../memory-estimate/results.js'
import type { MysqlResults } from '../mysql/results.js'
import type { NodeResults } from '../node/results.js'
import type { QueryResults } from '../postgres/queries/results.js'
import type { PostgresResults, StatementCpu } from '../postgres/results.js'
import type { RecoveryResults } from '../recovery/results.js'
import type { RedisResults } from '../redis/results.js'
import type { StartResults } from '../start/results.js'
import type { TagResults } from '../tags/results.js'
import type { WideResults } from '../wide/results.js'

/** Only a complete run is stored, so it has every suite. */
type CompleteRedisResults = RedisResults & { readonly suites: Required<RedisResults['suites']> }

export type Stored = ReturnType<typeof readStored>

export function readStored(root: URL) {
  const fileOf = (name: string): URL => new URL(`benchmarks/results/${name}.json`, root)
  const read = <R>(name: string): R => JSON.parse(readFileSync(fileOf(name), 'utf8'))
  return {
    local: read<LocalResults>('local'),
    memoized: read<MemoizedResults>('memoized'),
    pauses: read<Saved<PauseResults>>('local/pauses'),
    start: read<Saved<StartResults>>('start'),
    estimates: read<Saved<EstimateResults>>('memory-estimate'),
    file: read<Saved<FileResults>>('file'),
    redis: read<Saved<CompleteRedisResults>>('redis'),
    wide: read<Saved<WideResults>>('wide'),
    tags: read<Saved<TagResults>>('tags'),
    postgres: read<Saved<PostgresResults>>('postgres'),
    writers: read<Saved<StatementCpu>>('postgres/writers'),
    queries: read<Saved<QueryResults>>('postgres/queries'),
    mysql: read<Saved<MysqlResults>>('mysql'),
    drill: read<Saved<DrillResults>>('drill'),
    failover: read<Saved<FailoverResults>>('failover'),
    faults: read<Saved<FaultResults>>('faults'),
    recovery: read<Saved<RecoveryResults>>('recovery'),
    node: read<Saved<NodeResults>>('node'),
  }
}
