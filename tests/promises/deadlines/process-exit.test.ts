/** A finished script exits without calling `close()`, even if its sockets had to try several addresses. */
import { describe, expect, it } from 'vitest'
import { runScript } from '#kit/clients/run-script.js'
import { IPV6_FIRST } from '#kit/faults/fake-dns.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { makeCertificate } from '../../../packages/distributed/test-support/secure-server.js'
import { HAS_POSTGRES, usePostgres } from '../../integrations/postgres/database.js'

/** Less than the minute after which `cachedDriver` closes an idle connection anyway. */
const EXIT_TIMEOUT = 40_000

const postgres = usePostgres()

describe('when localhost resolves to ::1 first and the server listens on IPv4', { timeout: 2 * EXIT_TIMEOUT }, () => {
  it('a script with near caches exits, with and without TLS', async () => {
    const { cert, private: key } = await makeCertificate()
    const [plain] = await startNodes(1)
    const [secure] = await startNodes(1, { tls: { cert, key } })
    const servers = [
      { nodes: [`localhost:${plain!.port}`] },
      { nodes: [`localhost:${secure!.port}`], tls: { ca: cert } },
    ]
    const script = `
      ${IPV6_FIRST}
      import { DistributedCache } from '@mtaio/distributed'
      const values = []
      for (const server of ${JSON.stringify(servers)}) {
        const cache = new DistributedCache({ ...server, nearCache: true, operationTimeout: '20s' })
        await cache.set('key', 'value')
        values.push(await cache.get('key'))
      }
      console.log(JSON.stringify(values))`
    expect(await runScript(script, EXIT_TIMEOUT)).toEqual(['value', 'value'])
  })

  it.runIf(HAS_POSTGRES)('a script with cachedDriver exits once it has ended its pool', async () => {
    const connectionString = (await postgres.open()).url.replace('127.0.0.1', 'localhost')
    const script = `
      ${IPV6_FIRST}
      import { cachedDriver } from '@mtaio/core/pg'
      import pg from 'pg'
      const options = ${JSON.stringify({ connectionString })}
      const { driver, cached, getStats } = cachedDriver(pg, options)
      const pool = new driver.Pool(options)
      while (getStats().hits === 0) await cached(() => pool.query('select name from users'))
      await pool.end()
      console.log(getStats().hits)`
    expect(await runScript(script, EXIT_TIMEOUT)).toBe(1)
  })
})
