/** Repeats the policy contract with unusual capacities. `policy-contract.test.ts` covers the ordinary ones. */
import { describe, it } from 'vitest'
import { POLICIES } from '../../../packages/policies/src/index.js'
import { policyContract } from '../../../packages/policies/src/testing/index.js'

describe.each(Object.entries(POLICIES))('%s satisfies the policy contract', (_, make) => {
  for (const { name, run } of policyContract(() => make(Number.POSITIVE_INFINITY))) it(`without bounds: ${name}`, run)
  // A store may pass its remaining capacity, which can be negative.
  for (const { name, run } of policyContract(() => make(-1))) it(`without room: ${name}`, run)
})
