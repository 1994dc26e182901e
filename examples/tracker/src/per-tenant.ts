import type { Cache } from '@mtaio/core'
import { type WithCacheOptions, withCache } from '@mtaio/decorators'

interface TenantService {
  readonly cache: Cache
  readonly tenant: string
}

/** Caches a method's results in its service's cache, separately for each tenant. */
export const cachedPerTenant = (options: WithCacheOptions & { keyThis?: never }) =>
  withCache((self: TenantService) => self.cache, { ...options, keyThis: (self) => self.tenant })
