/** `npm run bench -- postgres/writers`: the CPU time that a statement takes on the server, with and without triggers. It needs Linux. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { benchmarkCommand, hasDefaultOptions } from '../measure/command-line.js'
import { saveResult } from '../measure/result-file.js'
import { startPostgres } from '../test-support.js'
import { createTables, pgbench, updateScript } from './database.js'
import { type StatementCpu, statementCpuTable, WRITERS } from './results.js'

const FULL = { rounds: 5, statementsPerWriter: 1000 }
const QUICK = { rounds: 1, statementsPerWriter: 200 }
const TICKS_PER_SECOND = Number(execFileSync('getconf', ['CLK_TCK'], { encoding: 'utf8' }))

const { quick } = benchmarkCommand('postgres/writers', 'Measures the CPU time that the triggers add to a statement.')
  .option('--quick', 'one short round', false)
  .parse()
  .opts<{ quick: boolean }>()
const { rounds, statementsPerWriter } = quick ? QUICK : FULL

const postgres = await startPostgres({ settings: { fsync: 'on' } })
await createTables(postgres)
const postmaster = await postgres.psql("select split_part(pg_read_file('postmaster.pid'), chr(10), 1)")

/** Returns the CPU time of all connections that have ended, ms. The kernel adds it to their parent's `cutime` and `cstime`. */
async function cpuOfEndedConnections(): Promise<number> {
  const writers = "select count(*) from pg_stat_activity where application_name = 'pgbench'"
  while ((await postgres.psql(writers)) !== '0') await sleep(50)
  // A process disappears from `pg_stat_activity` shortly before its parent reaps it.
  await sleep(200)
  const fields = readFileSync(`/proc/${postmaster}/stat`, 'utf8').split(') ')[1].split(' ')
  return ((Number(fields[13]) + Number(fields[14])) * 1000) / TICKS_PER_SECOND
}

async function cpuPerStatement(table: string): Promise<number> {
  const before = await cpuOfEndedConnections()
  await pgbench(postgres, ['-M', 'extended', '-c', `${WRITERS}`, '-t', `${statementsPerWriter}`], updateScript(table))
  return ((await cpuOfEndedConnections()) - before) / (WRITERS * statementsPerWriter)
}

const results = { plain: [] as number[], followed: [] as number[] } satisfies StatementCpu
for (let round = 0; round < rounds; round++) {
  results.plain.push(await cpuPerStatement('plain_counters'))
  results.followed.push(await cpuPerStatement('counters'))
}

console.log(statementCpuTable(results))
const [version] = (await postgres.psql('show server_version')).split(' ')
saveResult('postgres/writers', results, {
  isComplete: hasDefaultOptions(),
  usesRedis: false,
  versions: { PostgreSQL: version },
})
await postgres.stop()
