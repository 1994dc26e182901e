/**
 * Reads and validates the files that the TLS options name. Node.js ignores an empty key or certificate and an invalid CA, so
 * without these checks, a command would start and then fail every handshake.
 */
import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto'
import { CacheConfigError } from '@mtaio/exceptions'
import { readOptionFile } from './option-file.js'

type TlsFiles = { readonly [part in 'key' | 'cert' | 'ca']?: string | undefined }

interface PemFile<T> {
  readonly text: string
  readonly parsed: T
}

/**
 * Returns the contents of the files.
 *
 * @param caOption - the name of the command's option for the CA file
 * @throws CacheConfigError if a file is unreadable, empty, or invalid, or if the key doesn't match the certificate
 */
export function readTlsFiles(paths: TlsFiles, caOption: string, passphrase?: string): TlsFiles {
  const key = paths.key === undefined ? undefined : readKey(paths.key, passphrase)
  const cert = paths.cert === undefined ? undefined : readCertificate(paths.cert, '--tls-cert')
  const ca = paths.ca === undefined ? undefined : readCertificate(paths.ca, caOption)
  if (key && cert && !cert.parsed.checkPrivateKey(key.parsed)) {
    throw new CacheConfigError(
      `--tls-key doesn't match the first certificate in ${paths.cert}: use the key that the certificate was issued for`,
    )
  }
  return { key: key?.text, cert: cert?.text, ca: ca?.text }
}

function readKey(path: string, passphrase: string | undefined): PemFile<KeyObject> {
  const text = readOptionFile(path, '--tls-key')
  try {
    return { text, parsed: createPrivateKey({ key: text, passphrase }) }
  } catch (cause) {
    const problem = text.includes('ENCRYPTED')
      ? 'is encrypted, and the passphrase is missing or wrong: decrypt the key, or give a server --tls-passphrase'
      : describeInvalid(text, 'private key')
    throw new CacheConfigError(`the --tls-key file ${path} ${problem}`, { cause })
  }
}

function readCertificate(path: string, option: string): PemFile<X509Certificate> {
  const text = readOptionFile(path, option)
  try {
    return { text, parsed: new X509Certificate(text) }
  } catch (cause) {
    throw new CacheConfigError(`the ${option} file ${path} ${describeInvalid(text, 'certificate')}`, { cause })
  }
}

function describeInvalid(text: string, expected: string): string {
  const problem = text.trim() === '' ? 'is empty' : 'is invalid'
  return `${problem}: it must contain a complete ${expected} in PEM format (-----BEGIN ${expected.toUpperCase()}-----)`
}
