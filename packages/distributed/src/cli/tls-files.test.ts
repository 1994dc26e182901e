import { createPrivateKey, generateKeyPairSync, X509Certificate } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { temporaryFolder } from '#kit/servers/redis-server.js'
import { makeCertificate } from '../../test-support/secure-server.js'
import { CacheNode } from '../embedded/index.js'
import { connectionOf } from './connection.js'
import { settingsOf } from './node/settings.js'

type Values = Record<string, string>

const { cert, private: key } = await makeCertificate()
const PEM = { type: 'pkcs8', format: 'pem' } as const

function file(content: string | Buffer): string {
  const path = join(temporaryFolder(), 'tls.pem')
  writeFileSync(path, content)
  return path
}

const withPair = (values: Values): Values => ({ 'tls-key': file(key), 'tls-cert': file(cert), ...values })
const serverTls = (values: Values): unknown => settingsOf(withPair(values), {}).node.tls
const clientTls = (values: Values): unknown =>
  connectionOf({ values: withPair(values), lists: { url: ['127.0.0.1:1'] } }, {}).options.tls

describe.each([
  ['a server command', serverTls, 'tls-client-ca'],
  ['a client command', clientTls, 'tls-ca'],
])('%s', (_name, read, caOption) => {
  it.each(['tls-key', 'tls-cert', caOption])('rejects a blank or invalid --%s file', (option) => {
    const [right, wrong] = option === 'tls-key' ? [key, cert] : [cert, key]
    expect(() => read({ [option]: file('\r\n') })).toThrow(new RegExp(`--${option} file .*tls.pem is empty`))
    for (const content of ['text', wrong, right.slice(0, 200), new X509Certificate(cert).raw]) {
      expect(() => read({ [option]: file(content) })).toThrow(new RegExp(`--${option} file .*tls.pem .*PEM`))
    }
  })

  it("rejects a key that doesn't match the certificate", () => {
    const other = generateKeyPairSync('ed25519').privateKey.export(PEM)
    expect(() => read({ 'tls-key': file(other) })).toThrow(/--tls-key doesn't match/)
  })

  it('accepts one PEM file that combines the key, certificates, and comments', () => {
    const text = `# Bundle\n${key}\n${cert}\n${cert}\n`
    const path = file(text)
    const tls = read({ 'tls-key': path, 'tls-cert': path, [caOption]: path })
    expect(tls).toMatchObject({ key: text, cert: text, ca: text })
  })
})

it.each(['tls-key', 'tls-cert', 'tls-client-ca'])('a server command rejects an empty --%s file', (option) => {
  for (const content of ['', '\ufeff']) {
    expect(() => serverTls({ [option]: file(content) })).toThrow(new RegExp(`--${option} file .*tls.pem is empty`))
  }
})

it('a client command uses the default TLS settings if its TLS files are empty', () => {
  expect(clientTls({ 'tls-key': file(''), 'tls-cert': file(''), 'tls-ca': file('') })).toEqual({})
})

it('accepts an encrypted key only with its passphrase', () => {
  const encrypted = createPrivateKey(key).export({ ...PEM, cipher: 'aes-128-cbc', passphrase: 'secret' })
  const values = { 'tls-key': file(encrypted) }
  expect(serverTls({ ...values, 'tls-passphrase': 'secret' })).toMatchObject({ key: encrypted, passphrase: 'secret' })
  expect(() => serverTls(values)).toThrow(/is encrypted/)
})

it.each([
  { key, cert: '' },
  { key: '', cert },
  { key: [], cert: [] },
])('CacheNode rejects an empty key or certificate (%#)', (tls) => {
  expect(() => new CacheNode({ tls })).toThrow(/needs a certificate/)
})
