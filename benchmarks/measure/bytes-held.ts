/** Measures the reachable memory in bytes, both on and off the heap. Needs `--expose-gc`. */
import { setTimeout as delay } from 'node:timers/promises'

export async function bytesHeld(): Promise<number> {
  // A typed array's memory is freed shortly after the array itself is collected.
  for (let time = 0; time < 3; time++) {
    await globalThis.gc!()
    await delay(5)
  }
  const { heapUsed, external } = process.memoryUsage()
  return heapUsed + external
}
