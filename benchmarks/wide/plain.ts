/**
 * The simplest way to do each job without mtaio: node-redis, connect-redis, rate-limit-redis, prepared statements, or
 * a `Map`. Values are stored as JSON, except for text, which needs no encoding.
 */
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { RedisStore as SessionStore } from 'connect-redis'
import { RedisStore as LimitStore } from 'rate-limit-redis'
import { createClient } from 'redis'
import { type BasicClient, type Client, type Features, type Memoized, TTL_SECONDS } from './client.js'
import type { Shape } from './values.js'

interface Format {
  write(value: unknown): string
  read(text: string | null | undefined): unknown
}

const FORMATS: Readonly<Record<Shape, Format>> = {
  rows: { write: (value) => JSON.stringify(value), read: (text) => (text == null ? undefined : JSON.parse(text)) },
  text: { write: (value) => value as string, read: (text) => text ?? undefined },
}
const EXPIRES = { expiration: { type: 'EX', value: TTL_SECONDS } } as const
const IF_ABSENT = { ...EXPIRES, condition: 'NX' } as const
const UNLOCK = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end"

export async function plainRedis(url: string, shape: Shape): Promise<Client> {
  const { write, read } = FORMATS[shape]
  // Without a timer per command, node-redis is at its fastest.
  const redis = await createClient({ url, commandOptions: { timeout: 0 } }).connect()
  const unlock = await redis.scriptLoad(UNLOCK)
  const cache = withGetOrSet({
    get: async (key) => read(await redis.get(key)),
    set: (key, value) => redis.set(key, write(value), EXPIRES),
    delete: async (key) => (await redis.del(key)) === 1,
    getMany: async (keys) => (await redis.mGet(keys)).map(read),
    // `MSET` can't set a TTL, so the batch is a pipeline.
    setMany: (entries) => Promise.all(Array.from(entries, ([key, value]) => redis.set(key, write(value), EXPIRES))),
  })
  const features: Features = {
    has: async (key) => (await redis.exists(key)) === 1,
    touch: async (key) => (await redis.expire(key, TTL_SECONDS)) === 1,
    add: async (key, value) => (await redis.set(key, write(value), IF_ABSENT)) === 'OK',
    take: async (key) => read(await redis.getDel(key)),
    increment: (key) => redis.incr(key),
    deleteMany: (keys) => redis.del(keys),
    async withLock(key, work) {
      if ((await redis.set(key, 'token', IF_ABSENT)) !== 'OK') throw new Error(`the lock ${key} is still held`)
      const result = await work()
      await redis.evalSha(unlock, { keys: [key], arguments: ['token'] })
      return result
    },
    memoize: (load) => memoized(cache, load),
    sessionStore: () => new SessionStore({ client: redis }),
    limitStore: () => new LimitStore({ sendCommand: (...command) => redis.sendCommand(command) }),
  }
  return { cache, features, [Symbol.asyncDispose]: () => redis.close() }
}

export function plainSqlite(folder: string, shape: Shape): Client {
  const { write, read } = FORMATS[shape]
  const database = new DatabaseSync(join(folder, 'plain.db'))
  database.exec(`
    PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL;
    CREATE TABLE cache (key TEXT PRIMARY KEY, value TEXT, expires_at INTEGER)`)
  const select = database.prepare('SELECT value FROM cache WHERE key = ? AND expires_at > ?')
  const insert = database.prepare('INSERT OR REPLACE INTO cache VALUES (?, ?, ?)')
  const remove = database.prepare('DELETE FROM cache WHERE key = ?')
  const get = (key: string) => read(select.get(key, Date.now())?.value as string | undefined)
  const set = (key: string, value: unknown) => insert.run(key, write(value), Date.now() + TTL_SECONDS * 1000)
  const cache = withGetOrSet({
    get: async (key) => get(key),
    set: async (key, value) => set(key, value),
    delete: async (key) => remove.run(key).changes === 1,
    getMany: async (keys) => keys.map(get),
    async setMany(entries) {
      database.exec('BEGIN')
      for (const [key, value] of entries) set(key, value)
      database.exec('COMMIT')
    },
  })
  return { cache, [Symbol.asyncDispose]: async () => database.close() }
}

export function plainMap(shape: Shape): Client {
  const { write, read } = FORMATS[shape]
  const texts = new Map<string, string>()
  const cache = withGetOrSet({
    get: async (key) => read(texts.get(key)),
    set: async (key, value) => texts.set(key, write(value)),
    delete: async (key) => texts.delete(key),
    getMany: async (keys) => keys.map((key) => read(texts.get(key))),
    async setMany(entries) {
      for (const [key, value] of entries) texts.set(key, write(value))
    },
  })
  return { cache, [Symbol.asyncDispose]: async () => {} }
}

function withGetOrSet(cache: Omit<BasicClient, 'getOrSet'>): BasicClient {
  return {
    ...cache,
    async getOrSet(key, load) {
      const cached = await cache.get(key)
      if (cached !== undefined) return cached
      const loaded = await load()
      await cache.set(key, loaded)
      return loaded
    },
  }
}

function memoized<A>(cache: BasicClient, load: (argument: A) => Promise<unknown>): Memoized<A> {
  const keyOf = (argument: A): string => `find:${typeof argument === 'object' ? JSON.stringify(argument) : argument}`
  const invalidate = (argument: A) => cache.delete(keyOf(argument))
  return {
    find: (argument) => cache.getOrSet(keyOf(argument), () => load(argument)),
    invalidate,
    evict: invalidate,
    put: (argument, value) => cache.set(keyOf(argument), value),
  }
}
