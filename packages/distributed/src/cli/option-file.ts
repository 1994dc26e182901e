import { readFileSync } from 'node:fs'
import { CacheConfigError } from '@mtaio/exceptions'

/**
 * The text of a file that an option names, without a byte order mark. Windows PowerShell writes UTF-16 with such a mark.
 *
 * @throws CacheConfigError naming the option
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
