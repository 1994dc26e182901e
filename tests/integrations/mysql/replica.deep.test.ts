/** A MariaDB replica of a MySQL primary, whose changes have no GTIDs of MariaDB's kind. */
import { expect, it } from 'vitest'
import { requireMysql, startMysql } from '#kit/servers/mysql-server.js'
import { BLOG, eventually, failureOf, openDatabase, probeBlog, RENAME_ADA } from './database.js'

it.runIf(requireMysql('mysql') && requireMysql('mariadb'))(
  'followMysql rejects a MariaDB replica of a MySQL primary until log_slave_updates is on',
  async () => {
    // MariaDB supports neither MySQL's default collation nor its default authentication plugin.
    const settings = { collation_server: 'utf8mb4_general_ci', mysql_native_password: 'ON' }
    const [primary, replica] = await Promise.all([startMysql('mysql', { settings }), startMysql('mariadb')])
    const database = await openDatabase(replica)
    await primary.query(`create user replica identified with mysql_native_password; grant replication slave on *.* to replica;
      create database ${database.name}; use ${database.name}; ${BLOG}`)
    const [end] = await primary.query('show binary log status')
    await replica.query(`change master to master_host = '127.0.0.1', master_port = ${primary.port}, master_user = 'replica',
      master_log_file = '${end!.File}', master_log_pos = ${end!.Position}, master_use_gtid = no; start replica`)
    const write = (sql: string) => primary.query(`set names utf8mb4 collate utf8mb4_general_ci; ${sql}`, database.name)
    const name = () => database.value('select name from users where id = 1')
    await write("update users set name = 'Eve' where id = 1")
    await eventually(name).toBe('Eve')
    expect(await failureOf(database.follow())).toMatchObject({
      code: 'MYSQL_SETUP',
      message: expect.stringContaining('log_slave_updates = ON'),
    })

    await replica.restart({ signal: 'SIGTERM', settings: { log_slave_updates: 'ON' } })
    const gone = await probeBlog(await database.follow())
    await write(RENAME_ADA)
    await eventually(name).toBe('Augusta')
    expect(await gone()).toEqual(['user 1'])
  },
)
