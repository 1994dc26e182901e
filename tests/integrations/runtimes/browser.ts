/** The imports that a browser application would use. */
import { TTLCache } from '@mtaio/core'
import { withCache } from '@mtaio/decorators'

export const double = withCache(new TTLCache<number>())((n: number) => 2 * n)
