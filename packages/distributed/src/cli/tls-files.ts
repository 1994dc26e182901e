/**
 * Reads and validates the files that the TLS options name. Node.js ignores an empty key or certificate and an invalid CA, so
 * without these checks, a command would start and then fail every handshake.
 */
import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto'
import { CacheConfigError } from '@mtaio/exceptions'
import { readOptionFile } from './option-file.js'

type TlsFiles = { readonly [part in 'key' | 'cert' | 'ca']?: string | undefined }

interface PemFile {
  readonly option: string
  readonly path: string
  readonly text: string
}

/**
 * Returns the contents of the files. A client ignores empty files, because it can connect without a certificate or its own CA.
 *
 * @throws CacheConfigError if a file is unreadable or invalid, or if the key doesn't match the certificate
 */
export function readTlsFiles(paths: TlsFiles, side: 'client' | 'server', passphrase?: string): TlsFiles {
  const read = (option: string, path: string | undefined): PemFile | undefined => {
    if (path === undefined) return undefined
    const text = new TextDecoder().decode(readOptionFile(path, option))
    return side === 'client' && text === '' ? undefined : { option, path, text }
  }
  const key = read('--tls-key', paths.key)
  const cert = read('--tls-cert', paths.cert)
  const ca = read(side === 'client' ? '--tls-ca' : '--tls-client-ca', paths.ca)

  const privateKey = key && parseKey(key, passphrase)
  const certificate = cert && parseCertificate(cert)
  if (ca) parseCertificate(ca)
  if (privateKey && certificate && !certificate.checkPrivateKey(privateKey)) {
    throw new CacheConfigError(
      `--tls-key doesn't match the first certificate in ${paths.cert}: use the key that the certificate was issued for`,
    )
  }
  return { key: key?.text, cert: cert?.text, ca: ca?.text }
}

function parseKey({ option, path, text }: PemFile, passphrase: string | undefined): KeyObject {
  try {
    return createPrivateKey({ key: text, passphrase })
  } catch (cause) {
    const problem = text.includes('ENCRYPTED')
      ? 'is encrypted, and the passphrase is missing or wrong: decrypt the key, or pass --tls-passphrase if you are starting a server'
      : describeInvalid(text, 'private key')
    throw new CacheConfigError(`the ${option} file ${path} ${problem}`, { cause })
  }
}

function parseCertificate({ option, path, text }: PemFile): X509Certificate {
  try {
    return new X509Certificate(text)
  } catch (cause) {
    throw new CacheConfigError(`the ${option} file ${path} ${describeInvalid(text, 'certificate')}`, { cause })
  }
}

function describeInvalid(text: string, expected: string): string {
  const problem = text.trim() === '' ? 'is empty' : 'is invalid'
  return `${problem}: it must contain a complete ${expected} in PEM format (-----BEGIN ${expected.toUpperCase()}-----), saved as UTF-8 rather than UTF-16`
}
