/** Parses eviction policy names from the command line. */
import { CacheConfigError } from '@mtaio/exceptions'
import { POLICIES, type PolicyName } from '@mtaio/policies'
import { quote } from './terminal.js'

export const POLICY_NAMES = Object.keys(POLICIES) as PolicyName[]

/**
 * Accepts the spellings of the code, the docs and the papers: `wTinyLfu`, `w-tinylfu`, `W-TinyLFU`, `EvictionPolicy.LRU`.
 *
 * @throws CacheConfigError listing the policies
 */
export function parsePolicy(text: string): PolicyName {
  const policy = POLICY_NAMES.find((name) => normalize(name) === normalize(text))
  if (policy === undefined) throw new CacheConfigError(`unknown policy ${quote(text)}: use ${POLICY_NAMES.join(', ')}`)
  return policy
}

function normalize(name: string): string {
  return name.toLowerCase().replace(/evictionpolicy\.|[-_\s]/g, '')
}
