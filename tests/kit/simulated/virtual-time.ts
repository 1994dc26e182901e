/** Runs a test against simulated servers, so that it takes milliseconds and has the same result every time. */
import type { Settings } from '../../../simulation/src/deployments/client.js'
import { Testbed, type TestbedOptions } from '../../../simulation/src/testbed.js'

export type { SimulatedClient } from '../../../simulation/src/deployments/client.js'
export type { SimulatedNode } from '../../../simulation/src/deployments/node.js'
export type { Settings, Testbed }

/** Makes every read and write wait for two of three replicas. */
export const MAJORITY_QUORUMS: Settings = { replicationFactor: 3, readQuorum: 2, quorum: 'strict' }

/** Virtual time advances whenever `test` waits, so it can await cache calls and `testbed.sleep` directly. */
export async function inVirtualTime<R>(
  { servers, ...options }: TestbedOptions & { readonly servers: number },
  test: (testbed: Testbed) => Promise<R>,
): Promise<R> {
  const testbed = new Testbed(servers, options)
  try {
    return await testbed.run(test(testbed))
  } finally {
    testbed.close()
  }
}
