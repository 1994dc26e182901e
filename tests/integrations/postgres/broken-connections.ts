/** Breaks database connections, and detects whether that would crash an application. */
import { onTestFinished, vi } from 'vitest'
import type { Database } from './database.js'

/** Collects the errors that would crash an application during this test, and silences the ones that recipes log. */
export function watchUncaughtErrors(): string[] {
  const messages: string[] = []
  const record = (error: Error): void => void messages.push(error.message)
  const log = vi.spyOn(console, 'error').mockImplementation(() => {})
  process.on('uncaughtExceptionMonitor', record)
  onTestFinished(() => {
    process.off('uncaughtExceptionMonitor', record)
    log.mockRestore()
  })
  return messages
}

/** The `application_name` of connections that `terminateConnections` leaves open. */
export const SPARED = 'spared'

/** Terminates the other connections to a database, as a server restart does, and waits for them to exit. */
export async function terminateConnections(database: Database): Promise<void> {
  await database.query(`
    select pg_terminate_backend(pid, 30000) from pg_stat_activity
    where datname = current_database() and usename = current_user
      and pid <> pg_backend_pid() and application_name <> '${SPARED}'`)
}
