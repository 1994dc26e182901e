/** Runs the set-up of docs/queries.md as it is printed. */
import { type CachedDriver, type CachedDriverOptions, cachedDriver } from '@mtaio/core/pg'
import { onTestFinished } from 'vitest'
import { blockWith, evaluate } from '../../repository/docs/printed.js'
import { requireFramework } from '../postgres/database.js'

/** The copy of pg that the ORMs load. */
export const pg = requireFramework('pg')

export const withoutImports = (code: string): string => code.replace(/^import .*/gm, '')

/** Adds an application's own pool options where the page says to put them. */
export function withPoolSettings(code: string, settings: object): string {
  return code.replace('const poolConfig = {', `$& ...${JSON.stringify(settings)},`)
}

/** Returns the names that the set-up defines. */
export async function runSetUp(
  url: string,
  poolSettings: object = {},
): Promise<Omit<CachedDriver<any>, 'close'> & { pool: any }> {
  function patientDriver(module: any, options: CachedDriverOptions): CachedDriver<any> {
    // With the default timeout, reads on a busy machine would give up waiting for a poll.
    const made = cachedDriver(module, { ...options, timeout: '30s' })
    onTestFinished(made.close)
    return made
  }
  const code = withPoolSettings(withoutImports(blockWith('queries.md', 'cachedDriver(')), poolSettings)
  const body = `${code}\nreturn { driver, cached, uncached, ReadClient, sync, getStats, pool, poolConfig }`
  const setUp = await evaluate<any>(body, { cachedDriver: patientDriver, pg, url })
  onTestFinished(() => setUp.pool.end())
  return setUp
}
