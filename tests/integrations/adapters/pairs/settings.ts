/** The settings that every adapter is tested with. To cover a new option, add an entry to `OPTIONS`. */
import { deserialize, serialize } from 'node:v8'
import type { Cache, StandardSchema } from '@mtaio/core'
import type { CreateCacheOptions } from '@mtaio/distributed'
import { deepRepeats } from '#kit/deep-repeats.js'
import { requireRedis } from '#kit/servers/redis-server.js'
import { convertingCodec } from '../converting-codec.js'

export type Backend = 'memory' | 'SQLite' | 'Redis'
/** The types in a value that only some codecs preserve. */
export type FragileType = 'bytes' | 'Buffer' | 'Map'

export interface Setting {
  options?: CreateCacheOptions
  /** Returns the handle that the application passes to the adapter. @defaultValue the cache itself */
  handleOf?: (cache: Cache) => Cache
  /** An adapter that stores any of these types must always miss, and report the codec. */
  loses?: FragileType[]
  /** Why every adapter misses, without a report. */
  alwaysMisses?: string
  /** The backends to use in `npm test`. The deep run uses all. @defaultValue SQLite */
  quickOn?: Backend[]
}

/** Describes the application's own values, so it rejects everything that an adapter stores. */
const USER: StandardSchema = {
  '~standard': { version: 1, validate: () => ({ issues: [{ message: 'not a user' }] }) },
}

const BACKENDS: Backend[] = requireRedis() ? ['memory', 'SQLite', 'Redis'] : ['memory', 'SQLite']

const OPTIONS: Record<string, Setting> = {
  'the defaults': { quickOn: ['memory'] },
  'the JSON codec': { options: { codec: 'json' }, loses: ['bytes', 'Buffer', 'Map'] },
  'a lossless custom codec': { options: { codec: { encode: serialize, decode: deserialize } }, quickOn: ['memory'] },
  'a custom codec without Buffer and Map': {
    options: { codec: convertingCodec((bytes) => new Uint8Array(bytes), Object.fromEntries) },
    loses: ['Buffer', 'Map'],
    quickOn: ['memory'],
  },
  compression: { options: { compression: true } },
  encryption: { options: { encryption: Buffer.alloc(32, 7) }, quickOn: ['Redis'] },
  'a schema': { handleOf: (cache) => cache.namespace('users', { schema: USER }), quickOn: ['memory'] },
  'a near cache': { options: { nearCache: true }, quickOn: ['SQLite', 'Redis'] },
  originals: { handleOf: (cache) => cache.namespace('kept', { originals: true }) },
  'a nested namespace': { handleOf: (cache) => cache.namespace('tenants').namespace('7'), quickOn: ['memory'] },
  'enabled: false': { options: { enabled: false }, alwaysMisses: 'that is its purpose', quickOn: ['memory'] },
}

export const SETTINGS = Object.entries(OPTIONS).flatMap(([name, setting]) =>
  BACKENDS.flatMap((backend) => {
    const row = [name, backend, setting] as const
    return (setting.quickOn ?? ['SQLite']).includes(backend) ? [row] : deepRepeats(row)
  }),
)
