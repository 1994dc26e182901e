/** Runs the write-back recipe in docs/hooks.md on PostgreSQL, with the SQL that the page prints. */
import { memoryLimit, TTLCache } from '@mtaio/core'
import { expect, it, onTestFinished, vi } from 'vitest'
import { requirePostgres, startPostgres } from '#kit/servers/postgres-server.js'
import { requireFramework } from '../../integrations/postgres/database.js'
import { blockWith, evaluate } from './printed.js'

it.runIf(requirePostgres())('the write-back recipe keeps the latest edit, and logs a failed save', async () => {
  const server = await startPostgres()
  const pool = new (requireFramework('pg').Pool)({ connectionString: server.url() })
  onTestFinished(() => pool.end().then(() => server.stop()))
  await pool.query(`create table drafts as select 'k' as id, 'old' as text, 'epoch'::timestamptz as edited_at`)
  const sql = blockWith('hooks.md', 'UPDATE drafts')
  const db = {
    save: (...values: unknown[]) => pool.query(sql, values),
    find: async (id: string) => (await pool.query('select text from drafts where id = $1', [id])).rows[0].text,
  }
  const error = vi.fn()
  const code = blockWith('hooks.md', 'getDraft').replace(/^import .*/gm, '')
  vi.useFakeTimers({ toFake: ['Date'] })
  onTestFinished(() => void vi.useRealTimers())
  function editInNewCache(text: string): Promise<TTLCache> {
    vi.advanceTimersByTime(1000)
    const names = { TTLCache, memoryLimit, db, text, console: { error } }
    return evaluate(`${code}; await editDraft('k', text); return drafts`, names)
  }

  const [earlier, later] = [await editInNewCache('earlier'), await editInNewCache('later')]
  await later.close()
  await earlier.close()
  expect([await db.find('k'), error.mock.calls]).toEqual(['later', []])

  await pool.query('drop table drafts')
  await (await editInNewCache('lost')).close()
  expect(error).toHaveBeenCalledOnce()
})
