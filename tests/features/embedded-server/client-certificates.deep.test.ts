import { expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { CacheNode } from '../../../packages/distributed/src/embedded/index.js'
import { makeCertificate } from '../../../packages/distributed/test-support/secure-server.js'

it('CacheNode with tls.ca and requestCert accepts only clients that have a certificate', async () => {
  const { cert, private: key } = await makeCertificate()
  await using node = new CacheNode({ port: 0, tls: { key, cert, ca: cert, requestCert: true } })
  await node.start()
  await openCache([node], { tls: { ca: cert, cert, key } }).set('k', 'v')
  const stranger = openCache([node], { tls: { ca: cert }, operationTimeout: 0.3 })
  await expect(stranger.get('k')).rejects.toThrow()
})
