/** The built-in policies, keyed by the names used on the command line and in reports. */
import { adaptive } from './adaptive.js'
import { fifo } from './fifo.js'
import { lfu } from './lfu.js'
import { lru } from './lru.js'
import type { PolicyFactory } from './policy.js'
import { s3Fifo } from './s3-fifo.js'
import { sieve } from './sieve.js'
import { wTinyLfu } from './w-tinylfu.js'

/**
 * All built-in policies by name, for comparing them or selecting one from configuration. Importing this adds every
 * policy to your bundle.
 */
export const POLICIES = {
  lru,
  lfu,
  fifo,
  sieve,
  's3-fifo': s3Fifo,
  'w-tinylfu': wTinyLfu,
  adaptive,
} as const satisfies Record<string, PolicyFactory>

/** One of the names in {@link POLICIES}. */
export type PolicyName = keyof typeof POLICIES
