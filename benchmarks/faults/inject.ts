/** Injects one round's scheduled failures into the servers, and ends each one on time. */

import type { TimedFault } from './fault.js'
import { sleep } from './load.js'
import type { Member } from './member.js'

/** Resolves when every fault has ended and every process is running. */
export async function injectFaults(members: readonly Member[], faults: readonly TimedFault[]): Promise<void> {
  await Promise.all(
    faults.map(async ({ fault, node, share, from, until }) => {
      const member = members[node]!
      await sleep(from)
      if (fault.what === 'pause') {
        member.pause()
        await sleep(until - from)
        member.resume()
      } else if (fault.what === 'crash' || fault.what === 'loss') {
        await member.kill()
        await sleep(until - from)
        await member.restart({ isEmpty: fault.what === 'loss' })
      } else {
        member.proxy.begin(fault, share)
        await sleep(until - from)
        member.proxy.end(fault)
      }
    }),
  )
}
