/** Adapts each disk cache to a common `get` and `set` interface, using its best settings. Every entry has a TTL. */
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { SqliteCache } from '@mtaio/distributed/sqlite'

export interface FileCache {
  get(key: string): unknown
  set(key: string, value: object): unknown
  close(): unknown
}

const TTL_MS = 3_600_000
/** These libraries are installed separately from the workspace. The path is relative to `dist/file`. */
const requirePeer = createRequire(new URL('../../file/peers/package.json', import.meta.url))

export const OURS = 'mtaio'
export const REFERENCE = 'raw statements'

export const CONTENDERS: Readonly<Record<string, (folder: string) => FileCache | Promise<FileCache>>> = {
  [REFERENCE](folder) {
    const { DatabaseSync } = requirePeer('node:sqlite')
    const database = new DatabaseSync(join(folder, 'cache.db'))
    database.exec(`
      PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA cache_size = -16384;
      CREATE TABLE IF NOT EXISTS cache (key TEXT PRIMARY KEY, value TEXT, expires_at INTEGER)`)
    const select = database.prepare('SELECT value FROM cache WHERE key = ? AND expires_at > ?')
    const upsert = database.prepare(`
      INSERT INTO cache VALUES (?, ?, ?)
      ON CONFLICT DO UPDATE SET value = excluded.value, expires_at = excluded.expires_at`)
    select.setReturnArrays(true)
    return {
      get: (key) => JSON.parse(select.get(key, Date.now())[0]),
      set: (key, value) => upsert.run(key, JSON.stringify(value), Date.now() + TTL_MS),
      close: () => database.close(),
    }
  },

  [OURS]: (folder) =>
    new SqliteCache({ path: join(folder, 'cache.db'), defaultTtl: TTL_MS / 1000, operationTimeout: 60 }),

  async '@keyv/sqlite'(folder) {
    const { Keyv } = requirePeer('keyv')
    const { KeyvSqlite } = requirePeer('@keyv/sqlite')
    const store = new KeyvSqlite(`sqlite://${join(folder, 'cache.db')}`)
    for (const pragma of ['journal_mode = WAL', 'synchronous = NORMAL', 'cache_size = -16384']) {
      await store.query(`PRAGMA ${pragma}`)
    }
    const keyv = new Keyv({ store, ttl: TTL_MS })
    return { get: (key) => keyv.get(key), set: (key, value) => keyv.set(key, value), close: () => keyv.disconnect() }
  },

  async 'BentoCache files'(folder) {
    const { BentoCache, bentostore } = await import('bentocache')
    const { fileDriver } = await import('bentocache/drivers/file')
    const store = bentostore().useL2Layer(fileDriver({ directory: folder, pruneInterval: false }))
    const cache = new BentoCache({ default: 'file', ttl: TTL_MS, stores: { file: store } })
    return {
      get: (key) => cache.get({ key }),
      set: (key, value) => cache.set({ key, value }),
      close: () => cache.disconnectAll(),
    }
  },

  cacache(folder) {
    const cacache = requirePeer('cacache')
    return {
      get: async (key) => JSON.parse((await cacache.get(folder, key)).data),
      set: (key, value) =>
        cacache.put(folder, key, JSON.stringify(value), { metadata: { until: Date.now() + TTL_MS } }),
      close: () => undefined,
    }
  },
}
