/**
 * `@mtaio/core/http`: stores for HTTP responses. Use `HttpCacheStore` with undici's cache interceptor, and
 * `WebCacheStorage` with code that expects the Web Cache API (`caches`), such as Hono's cache middleware.
 */
export type { HttpStoreOptions } from './http/options.js'
export { HttpCacheStore } from './http/undici.js'
export { type MatchOptions, WebCache, WebCacheStorage } from './http/web-cache.js'
