/**
 * Records the scenario on real servers. To replace the logs in `recorded/`, which the quick tests read, run:
 *
 *     MTAIO_RECORD=1 npx vitest run tests/integrations/binlog/record && npx biome format --write tests/integrations/binlog
 */
import { writeFile } from 'node:fs/promises'
import { hostname } from 'node:os'
import mysql from 'mysql2/promise'
import { expect, it, onTestFinished } from 'vitest'
import { MYSQL_KINDS, type MysqlServer, requireMysql, startMysql } from '#kit/servers/mysql-server.js'
import { Connection } from '../../../packages/core/src/integrations/mysql/connection.js'
import { LogReader } from '../../../packages/core/src/integrations/mysql/reader.js'
import { Schema } from '../../../packages/core/src/integrations/mysql/schema.js'
import { endOfLog, inspect } from '../../../packages/core/src/integrations/mysql/server.js'
import { pathOf, type Recording, replay, SETUP, STEPS, TABLES } from './scenario.js'

const TIMEOUT = 120_000

async function connectTo(database: MysqlServer): Promise<Connection> {
  const connection = await Connection.open(() => mysql.createConnection(database.url('blog')), TIMEOUT)
  onTestFinished(() => connection.close())
  return connection
}

async function record(database: MysqlServer): Promise<Recording> {
  await database.query(`create database blog; use blog; ${SETUP}`)
  const [control, log] = [await connectTo(database), await connectTo(database)]
  const answers: Recording['answers'] = {}
  const recorder = {
    async query(sql: string): Promise<string[][]> {
      const rows = await control.query(sql)
      answers[sql] = Array.from(rows, (row) => row.map((cell) => (cell === hostname() ? 'localhost' : cell)))
      return rows
    },
  }
  const server = await inspect(recorder)
  const schema = new Schema(recorder, server, TABLES)
  const start = await endOfLog(control, server)
  const reader = new LogReader(await schema.refresh(), schema, start)
  await log.requestLog(start)
  const steps: Recording['steps'] = []
  for (const [sql] of STEPS) {
    await database.query(sql, 'blog')
    const end = await endOfLog(control, server)
    const events: string[] = []
    while (!reader.hasReached(end)) {
      for (const event of await log.events()) {
        reader.take(event)
        events.push(Buffer.from(event).toString('base64'))
      }
    }
    steps.push({ events, end })
  }
  return { answers, start, steps }
}

for (const kind of MYSQL_KINDS) {
  it.runIf(requireMysql(kind))(`a live ${kind} binlog yields the expected row keys`, { timeout: TIMEOUT }, async () => {
    const recording = await record(await startMysql(kind))
    if (process.env.MTAIO_RECORD) await writeFile(pathOf(kind), JSON.stringify(recording))
    expect(await replay(recording)).toEqual(STEPS)
  })
}
