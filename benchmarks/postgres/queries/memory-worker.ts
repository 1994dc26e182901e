/** A worker process that sends distinct SQL strings through `ReadClient` and measures its own memory. */
import { TTLCache } from '@mtaio/core'
import { bytesHeld } from '../../measure/bytes-held.js'
import { serve } from '../../measure/worker-process.js'
import { PRODUCTS, selectById } from './catalogue.js'
import { openPool, readOnlyConnections } from './connections.js'
import type { MemoryFigures } from './results.js'

const CONNECTIONS = 4
/** The cache is so small that nearly all growth is outside of it. */
const CACHED_RESULTS = 10
/**
 * The client evicts half of its remembered SQL strings at a time, so its memory rises and falls. The samples span more
 * than one such cycle.
 */
const SAMPLES = 16
const TEXTS_PER_SAMPLE = 250

export interface TextSender {
  /** Sends queries until the total number of SQL strings reaches `texts`. */
  sendUpTo(texts: number): Promise<MemoryFigures>
}

/** One query in eight differs only in its literal values, and is cached. The rest each have a unique shape. */
function textOf(index: number): string {
  const select = selectById('products', index % PRODUCTS)
  return index % 8 === 0 ? `${select} LIMIT ${index + 1}` : select.replace('"Product_id"', `"id_${index}"`)
}

await serve(async (url: string): Promise<TextSender> => {
  const connections = readOnlyConnections(url, new TTLCache({ maxSize: CACHED_RESULTS }))
  const pool = openPool(url, connections, CONNECTIONS)
  let sent = 0
  const sendUntil = async (total: number): Promise<void> => {
    const keepSending = async (): Promise<void> => {
      while (sent < total) await pool.query(textOf(sent++))
    }
    await Promise.all(Array.from({ length: CONNECTIONS }, keepSending))
  }
  // This opens the connections, and loads the code.
  await sendUntil(4 * CONNECTIONS)
  const bytesAtStart = await bytesHeld()
  return {
    async sendUpTo(texts) {
      let bytes = 0
      for (let left = SAMPLES - 1; left >= 0; left--) {
        await sendUntil(texts - left * TEXTS_PER_SAMPLE)
        bytes = Math.max(bytes, (await bytesHeld()) - bytesAtStart)
      }
      return { texts, bytes, stats: connections.getStats!() }
    },
  }
})
