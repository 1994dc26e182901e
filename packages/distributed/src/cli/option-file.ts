import { readFileSync } from 'node:fs'
import { CacheConfigError } from '@mtaio/exceptions'

/**
 * Reads the file passed to a CLI option.
 *
 * @throws CacheConfigError if the file can't be read.
 */
export function readOptionFile(path: string, option: string): Buffer {
  try {
    return readFileSync(path)
  } catch (cause) {
    throw new CacheConfigError(`${option} cannot be read: ${(cause as Error).message}`, { cause })
  }
}
