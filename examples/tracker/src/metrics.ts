import type { Cache } from '@mtaio/core'
import { collectCaches } from '@mtaio/core/prometheus'
import { cachedMethod } from '@mtaio/decorators'
import { Registry } from 'prom-client'
import { Issues } from './issues.js'
import { Reports } from './reports.js'

/** Returns a registry with the metrics of the cache, and of each cached method across all tenants. */
export function collectMetrics(cache: Cache): Registry {
  const registry = new Registry()
  collectCaches(
    {
      tracker: cache,
      'Issues.find': cachedMethod(Issues.prototype, 'find'),
      'Issues.dueBy': cachedMethod(Issues.prototype, 'dueBy'),
      'Reports.summary': cachedMethod(Reports.prototype, 'summary'),
    },
    { registry },
  )
  return registry
}
