/** The transaction recipe from docs/pools.md, which explains its rules. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { aroundTransaction } from '@mtaio/core'

/** Loaders get their connection from `reader()`, and all other queries get theirs from `db()`. */
export function trackTransactions(cache, { mainDb, readDb }) {
  const current = new AsyncLocalStorage()

  const reader = () => current.getStore()?.tx ?? readDb

  function db() {
    // When `Promise.all` rejects, its other branches keep running. On the pool, their writes would commit.
    if (current.getStore()?.hasFailed) throw new Error('the transaction was rolled back')
    return current.getStore()?.tx ?? mainDb
  }

  async function transaction(body) {
    if (db() !== mainDb) return body() // joins the open transaction
    return aroundTransaction(cache, () =>
      mainDb.transaction(async (tx) => {
        const state = { tx }
        try {
          return await current.run(state, body)
        } catch (error) {
          state.hasFailed = true
          throw error
        } finally {
          delete state.tx // or a late loader could cache another request's uncommitted rows
        }
      }),
    )
  }

  return { reader, db, transaction }
}
