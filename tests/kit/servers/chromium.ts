/** Finds a browser for tests. If none is installed, browser tests are skipped locally and fail on CI. */
import { existsSync } from 'node:fs'

const PLACES = ['/usr/bin/chromium', '/usr/bin/chromium-browser']

/**
 * Returns `MTAIO_CHROMIUM` if it's set, or else the path of Debian's Chromium.
 *
 * @throws Error when there is none and `CI` is set
 */
export function findChromium(): string | undefined {
  const reported = process.env.MTAIO_CHROMIUM
  const found = reported || PLACES.find((path) => existsSync(path))
  if (found === undefined && process.env.CI)
    throw new Error('no Chromium is installed: install it, or set MTAIO_CHROMIUM')
  return found
}
