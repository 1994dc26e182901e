/** Measures the server memory per untagged entry, including its share of the library's metadata. */
import type { ClientName } from './clients.js'
import { Deployment } from './deployment.js'
import type { EntrySize } from './results.js'
import { WEIGHED } from './suites.js'
import type { Shape } from './values.js'

const ENTRIES = 1024
const IN_FLIGHT = 16
const TIME_LIMIT_MS = 60_000

export async function measureEntrySizes(sizes: readonly number[], shape: Shape): Promise<EntrySize[]> {
  const rows = sizes.map((size) => ({ size, bytes: {} as Record<string, number> }))
  for (const [client, label] of Object.entries(WEIGHED) as [ClientName, string][]) {
    // A server of its own, so that all keys are this client's.
    await using deployment = await Deployment.start('one', [client], shape)
    const worker = deployment.worker(client)
    for (const { size, bytes } of rows) {
      await worker.call('prepare', 'cold', size)
      const { calls } = await worker.call('run', 'cold', IN_FLIGHT, TIME_LIMIT_MS, ENTRIES)
      bytes[label] = Math.round((await deployment.storedBytes()) / calls)
      await deployment.deleteColdKeys()
    }
  }
  return rows
}
