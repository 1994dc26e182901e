/** Entries that were loaded after a removal. Their versions are lower than the removal's, so repeating it loses them. */
import type { Cache } from '@mtaio/core'

/** The Redis keys that would expire five minutes after `removeEntries`. */
export const TRACES = ['mtaio:views', 'mtaio:cart', 'mtaio#//tag:pages']

/** What `readEntries` returns after `reloadEntries`. */
export const RELOADED = [150, ['loaded', 'added'], 'loaded']

export async function removeEntries(cache: Cache<any>): Promise<void> {
  await Promise.all([cache.delete('views'), cache.deleteMany(['cart']), cache.deleteByTag('pages')])
}

export async function reloadEntries(cache: Cache<any>): Promise<void> {
  const ttl = '1d'
  await cache.getOrSet('views', () => 100, { ttl })
  for (let i = 0; i < 50; i++) await cache.increment('views')
  await cache.getOrSet('cart', () => ['loaded'], { ttl })
  await cache.transaction(async (txn) => txn.set('cart', [...(await txn.get('cart')), 'added'], ttl))
  await cache.getOrSet('page', () => 'loaded', { ttl, tags: ['pages'] })
}

export function readEntries(cache: Cache<any>): Promise<unknown[]> {
  return Promise.all(['views', 'cart', 'page'].map((key) => cache.get(key)))
}
