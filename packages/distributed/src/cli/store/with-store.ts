/** Keeps a store open for the duration of a CLI command. */
import type { Connection } from '../connection.js'
import { EXIT, warn } from '../terminal.js'
import { OpenFile } from './file.js'
import type { Access, OpenStore } from './open-store.js'
import { OpenRedis } from './redis.js'

/** Runs `use` and closes the store. @throws CacheConnectionError if it cannot be reached */
export async function withStore<R>(
  connection: Connection,
  access: Access,
  use: (store: OpenStore) => Promise<R>,
): Promise<R> {
  const store = connection.isFile ? new OpenFile(connection, access) : new OpenRedis(connection, access)
  const { client } = store
  try {
    // `optionalCall` makes this fail immediately if no server is listening, instead of waiting for the timeout.
    await client.store.ready?.(client.optionalCall({}, 1))
    return await use(store)
  } finally {
    await store.close()
  }
}

/**
 * Warns about any parts of the store that weren't reached, and sets exit code 3 if there are any.
 *
 * @param earlier - Warnings from an earlier step of the same command.
 */
export async function reportGaps(store: OpenStore, earlier: readonly string[] = []): Promise<string[]> {
  const gaps = [...new Set([...earlier, ...(await store.findGaps())])]
  for (const gap of gaps) warn(gap)
  if (gaps.length > 0) process.exitCode = EXIT.partial
  return gaps
}
