import type { ConsistencyOptions } from '../api/options.js'
import { valid } from './invalid.js'

const LEVELS: readonly unknown[] = [undefined, 'one', 'quorum', 'all']

/** @throws CacheConfigError if `consistency` isn't one of the levels or `undefined` */
export function checkConsistency({ consistency }: ConsistencyOptions): void {
  valid(LEVELS.includes(consistency), 'consistency', "'one', 'quorum' or 'all'", consistency)
}
