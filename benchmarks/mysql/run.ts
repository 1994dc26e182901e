/** `npm run bench -- mysql` measures the benefits and costs of `followMysql` on MySQL and MariaDB. */
import mysql from 'mysql2/promise'
import { benchmarkCommand, hasDefaultOptions } from '../measure/command-line.js'
import { saveResult } from '../measure/result-file.js'
import { type MysqlKind, startMysql } from '../test-support.js'
import { measureCpuRound, measureLargeUpdate, measureOtherTables, measureReads, WRITERS } from './costs.js'
import { createTables, selectValue } from './database.js'
import { type CpuRound, type MysqlResults, mysqlTable, type ServerResults } from './results.js'

const FULL = { requests: 50_000, rounds: 7, roundSeconds: 2, updatedRows: 1_000_000, busySeconds: 15 }
const QUICK = { requests: 3000, rounds: 1, roundSeconds: 1, updatedRows: 50_000, busySeconds: 2 }

const { quick } = benchmarkCommand('mysql', 'Measures CDC on MySQL and MariaDB: hit rate, stale reads, and overhead.')
  .option('--quick', 'fewer rows and one short round', false)
  .parse()
  .opts<{ quick: boolean }>()
const size = quick ? QUICK : FULL

async function open(title: string, kind: MysqlKind) {
  const server = await startMysql(kind, { settings: { innodb_buffer_pool_size: '512M', sync_binlog: 0 } })
  await server.query('create database bench')
  const url = server.url('bench')
  const pool = mysql.createPool({ uri: url, connectionLimit: WRITERS })
  await createTables(pool, size.updatedRows)
  const [version] = (await selectValue<string>(pool, 'select version()')).split('-')
  return { title, version, server, pid: server.pid, url, pool, cpu: [] as CpuRound[] }
}

const databases = await Promise.all([open('MySQL', 'mysql'), open('MariaDB', 'mariadb')])

console.error('CPU time per commit …')
// This round opens the connections and warms the servers up.
for (const database of databases) await measureCpuRound(database, size.roundSeconds)
for (let round = 0; round < size.rounds; round++) {
  for (const database of databases) database.cpu.push(await measureCpuRound(database, size.roundSeconds))
}

const servers: Record<string, ServerResults> = {}
for (const database of databases) {
  console.error(`${database.title}: hits, other tables and a large update …`)
  servers[database.title] = {
    cpu: database.cpu,
    byRow: await measureReads(database, 'row', size.requests),
    byTable: await measureReads(database, 'table', size.requests),
    otherTables: await measureOtherTables(database, size.busySeconds),
    largeUpdate: await measureLargeUpdate(database),
  }
  // The server would go on cleaning up after the update, and slow the next one.
  await database.pool.end()
  await database.server.stop()
}

const results: MysqlResults = { updatedRows: size.updatedRows, servers }
console.log(`\n${mysqlTable(results)}`)
saveResult('mysql', results, {
  isComplete: hasDefaultOptions(),
  usesRedis: false,
  packages: ['mysql2'],
  versions: Object.fromEntries(databases.map(({ title, version }) => [title, version])),
})
