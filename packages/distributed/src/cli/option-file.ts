import { readFileSync } from 'node:fs'
import { CacheConfigError } from '@mtaio/exceptions'

/**
 * Reads the text file passed to a CLI option, and strips any byte order mark. UTF-16 is supported because Windows
 * PowerShell writes it.
 *
 * @throws CacheConfigError if the file can't be read.
 */
export function readOptionFile(path: string, option: string): string {
  try {
    const bytes = readFileSync(path)
    const mark = bytes.toString('hex', 0, 2)
    if (mark === 'feff') bytes.swap16()
    return bytes.toString(mark === 'fffe' || mark === 'feff' ? 'utf16le' : 'utf8').replace(/^\ufeff/, '')
  } catch (cause) {
    throw new CacheConfigError(`${option} cannot be read: ${(cause as Error).message}`, { cause })
  }
}
