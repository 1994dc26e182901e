/** TLS setup for test servers. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { makeCertificate } from '../../../packages/distributed/test-support/secure-server.js'

/** Returns the server settings for a new `localhost` certificate, and the CA certificate that clients must trust. */
export async function prepareTls(): Promise<{ settings: Record<string, string>; ca: string }> {
  const { cert, private: key } = await makeCertificate()
  const folder = await mkdtemp(join(tmpdir(), 'mtaio-tls-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  const settings = { ssl_cert: join(folder, 'cert.pem'), ssl_key: join(folder, 'key.pem') }
  await writeFile(settings.ssl_cert, cert)
  await writeFile(settings.ssl_key, key)
  return { settings, ca: cert }
}
