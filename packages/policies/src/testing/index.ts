/** `@mtaio/policies/testing`: a conformance suite for custom eviction policies. */
export { type PolicyCase, policyContract } from './policy-contract.js'
