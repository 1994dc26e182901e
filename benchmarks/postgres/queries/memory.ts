/** Measures memory use outside the cache after a number of distinct SQL strings, and again after ten times as many. */
import { startWorker } from '../../measure/worker-process.js'
import type { PostgresServer } from '../../test-support.js'
import { createCatalogue } from './catalogue.js'
import type { TextSender } from './memory-worker.js'
import type { MemoryFigures } from './results.js'

export async function measureMemory(server: PostgresServer, texts: number): Promise<[MemoryFigures, MemoryFigures]> {
  const url = await createCatalogue(server, 'distinct_texts', true)
  const worker = await startWorker<TextSender>(new URL('memory-worker.js', import.meta.url), 'memory', url)
  const few = await worker.call('sendUpTo', texts)
  const many = await worker.call('sendUpTo', 10 * texts)
  await worker.stop()
  return [few, many]
}
