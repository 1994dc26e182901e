/** Tests caches whose client has no password, because the server logs it in by its certificate. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { DistributedCache } from '@mtaio/distributed'
import { Redis } from 'ioredis'
import { Redis as Valkey } from 'iovalkey'
import { describe, expect, it } from 'vitest'
import {
  closeAfterTest,
  freePort,
  requireValkey,
  startRedisServer,
  temporaryFolder,
} from '#kit/servers/redis-server.js'
import { makeCertificate } from '../../../../packages/distributed/test-support/secure-server.js'

const path = requireValkey()

describe.runIf(path)('a Sentinel client that logs in by certificate', () => {
  it.each([
    ['ioredis', Redis],
    ['iovalkey', Valkey as never],
  ])('works with %s', async (_, Client) => {
    const { cert, private: key } = await makeCertificate()
    const folder = temporaryFolder()
    const file = (name: string, text: string): string => {
      writeFileSync(join(folder, name), text)
      return join(folder, name)
    }
    const pem = file('tls.pem', `${cert}\n${key}`)
    const files = `tls-cert-file ${pem}\ntls-key-file ${pem}\ntls-ca-cert-file ${pem}`
    const port = await freePort()
    // The certificate's common name is `localhost`.
    const users = 'user default off resetpass\nuser localhost on ~* &* +@all'
    const master = `${files}\ntls-port ${port}\ntls-auth-clients-user CN\n${users}\nsave ""`
    await startRedisServer({ path, args: [file('master.conf', master)] })
    const watching = `${files}\ntls-replication yes\nsentinel monitor cache 127.0.0.1 ${port} 1`
    const sentinel = await startRedisServer({ path, args: [file('sentinel.conf', watching), '--sentinel'] })

    const client = new Client({
      name: 'cache',
      sentinels: [{ host: '127.0.0.1', port: sentinel.port }],
      enableTLSForSentinelMode: true,
      tls: { ca: cert, cert, key },
    })
    closeAfterTest(() => client.disconnect())
    expect(await client.acl('WHOAMI')).toBe('localhost')

    const cache = new DistributedCache({ nodes: [client], operationTimeout: 20, nearCache: true })
    closeAfterTest(() => cache.close())
    await cache.set('key', 'value')
    expect([await cache.get('key'), await client.exists('mtaio:key')]).toEqual(['value', 1])
  })
})
