/** Runs a test against simulated servers, so that it takes milliseconds and has the same result every time. */
import { Testbed, type TestbedOptions } from '../../../simulation/src/testbed.js'

export type { Settings, SimulatedClient } from '../../../simulation/src/deployments/client.js'
export type { SimulatedNode } from '../../../simulation/src/deployments/node.js'
export type { Testbed }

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
