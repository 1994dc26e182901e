/** `@mtaio/distributed/testing`: the guarantees of every `CacheStore` as test cases. */
export type { ContractCase } from '@mtaio/core/testing'
export { type StoreContractSubject, type StoreFixture, storeContract } from './store-contract.js'
