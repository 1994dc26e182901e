/** The interface that each cache implements for the drill. The rest of the shop is the same for all of them. */
import type { Store as RateLimitStore } from 'express-rate-limit'
import type { Store as SessionStore } from 'express-session'
import type { Connection, Database, Product } from '../database.js'
import type { Page } from '../page.js'

export const TTL_SECONDS = 600
/** A session cannot be loaded from elsewhere, so every contender waits this long for one. */
export const SESSION_TIMEOUT_SECONDS = 5

export interface Backends {
  readonly database: Database
  readonly redisPort: number
  readonly productCount: number
}

export interface Contender {
  readonly sessionStore: SessionStore
  readonly rateLimitStore: RateLimitStore
  page(id: number): Promise<Page>
  /** Inside a transaction, the caller passes that transaction's connection. */
  product(id: number, connection?: Connection): Promise<Product>
  /** Runs a transaction that changes a product, and then invalidates the cached product. */
  changeProduct<R>(id: number, transaction: () => Promise<R>): Promise<R>
  /** Adds one to the counter that all pages share. */
  countView(): Promise<unknown>
}
