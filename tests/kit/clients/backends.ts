/** For each of the three backends, a function that returns the `createCache` URL of a new, empty store. */
import { startNodes } from '../servers/started-nodes.js'
import { tempPath } from './cache-files.js'

export const BACKENDS: readonly (readonly [name: string, urlOf: () => Promise<string>])[] = [
  ['memory', async () => 'memory:'],
  ['SQLite', async () => `file:${tempPath()}`],
  ['a cache server', async () => (await startNodes(1))[0]!.address],
]
