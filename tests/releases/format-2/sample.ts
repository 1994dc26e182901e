/** One of each kind of key that format 2 keeps on a server, written and read by the working tree. */

import { ManualClock } from '@mtaio/core/testing'
import { CacheNode, DistributedCache } from '@mtaio/distributed'
import { hashTagForTag, KeySpace } from '../../../packages/distributed/src/redis/format/keys.js'
import type { StoredKey } from '../recorded.js'
import { CENTURY, rawClient } from '../stored/case.js'

export interface Recording {
  keys: StoredKey[]
  /** Key names that are used only in Redis Cluster. */
  slotted: string[]
}

export const RECORDING = new URL('../1.0.0/format-2.json', import.meta.url)

class Money {
  constructor(readonly cents: number) {}
}

const END = Date.UTC(2200, 0, 1)
const SECRET = Buffer.alloc(32, 1)
const STALE = { ttl: CENTURY, staleIfError: CENTURY, tags: ['expired'] }
const bytesCodec = {
  encode: (text: unknown) => Buffer.from(`${text}`),
  decode: (bytes: Uint8Array) => `${Buffer.from(bytes)}`,
}

/** The client options and the value for each key. */
const VALUES: Record<string, [options: object, value: unknown]> = {
  bytes: [{}, Uint8Array.of(0, 255)],
  text: [{}, 'Grüße 🌍'],
  object: [
    {},
    [
      { id: 1, at: new Date(0) },
      { id: 2, at: null },
    ],
  ],
  buffer: [{}, Buffer.of(1, 2)],
  number: [{}, -0.125],
  ascii: [{}, 'Ada'],
  special: [{}, new Map([['set', new Set([1n])]])],
  json: [{ codec: 'json' }, { a: [1] }],
  'custom text': [{ codec: { encode: JSON.stringify, decode: JSON.parse } }, { b: 2 }],
  instance: [{ classes: { Money } }, new Money(5)],
  'custom bytes': [{ codec: bytesCodec }, 'own'],
  compressed: [{ compression: true }, 'again and '.repeat(200)],
  encrypted: [{ encryption: SECRET }, 'secret'],
}

export const EXPECTED = {
  values: Object.fromEntries(Object.entries(VALUES).map(([key, [, value]]) => [key, value])),
  tags: ['a', 'größe'],
  sliding: 1,
  loaded: ['first', 'again'],
  counter: 3,
  gone: [undefined, undefined, undefined],
  stale: [undefined, 'stale'],
  nested: 1,
}

type Open = (options?: object) => DistributedCache

async function write(open: Open): Promise<void> {
  const cache = open()
  for (const [key, [options, value]] of Object.entries(VALUES)) await open(options).set(key, value)
  await cache.set('tagged', 1, { tags: ['a', 'größe'], ttl: Number.POSITIVE_INFINITY })
  await writeSliding(open)
  await cache.getOrSet('loaded', () => 'first', { fingerprint: 'build 1', refreshAhead: '1m' })
  await cache.increment('counter', 2)
  await cache.setMany({ deleted: 1, 'prefix:1': 1 })
  await cache.delete('deleted')
  await cache.deleteByPrefix('prefix:')
  await cache.set('by tag', 1, { tags: ['deleted'] })
  await cache.deleteByTag('deleted')
  await cache.getOrSet('stale', () => 'stale', STALE)
  await cache.expireByTag('expired')
  await cache
    .namespace('a')
    .namespace('b')
    .set('nested', 1, { tags: ['a'] })
  await cache.namespace('cleared').clear()
}

/**
 * A client turns `expiresAt` into a TTL, and reads its clock again when it turns that TTL into the stored limit. The limit is `END`
 * to the millisecond only if no time passes in between, so this client's clock stands still.
 */
async function writeSliding(open: Open): Promise<void> {
  const cache = open({ clock: new ManualClock() })
  // Start first, because the client's time jumps when it first learns the server's time.
  await cache.start()
  await cache.set('sliding', 1, { sliding: CENTURY, expiresAt: END })
}

async function read(open: Open): Promise<typeof EXPECTED> {
  const cache = open()
  const values = Object.entries(VALUES).map(async ([key, [options]]) => [key, await open(options).get(key)])
  const load = (fingerprint: string) => cache.getOrSet('loaded', () => 'again', { fingerprint })
  return {
    values: Object.fromEntries(await Promise.all(values)),
    tags: [...((await cache.getEntry('tagged'))?.tags ?? [])],
    sliding: await cache.get('sliding'),
    loaded: [await load('build 1'), await load('build 2')],
    counter: await cache.increment('counter'),
    gone: await Promise.all(['deleted', 'prefix:1', 'by tag'].map((key) => cache.get(key))),
    stale: [await cache.get('stale'), await cache.getOrSet('stale', () => Promise.reject(new Error('down')), STALE)],
    nested: await cache.namespace('a').namespace('b').get('nested'),
  }
}

/** Writes the sample to an empty server, and returns the resulting keys. */
export function record(): Promise<Recording> {
  return onNode(async (open, raw) => {
    await write(open)
    const keys: StoredKey[] = []
    // Skip the server list, which contains the port and isn't part of the format.
    for (const key of (await raw.keys('*')).filter((name) => !name.endsWith('#//nodes')).sort()) {
      const [value, ttl] = [await raw.getBuffer(key), await raw.pttl(key)]
      keys.push({ server: 0, key, base64: value!.toString('base64'), ...(ttl > 0 && { ttl }) })
    }
    const space = new KeySpace('mtaio', ['a'])
    const slotted = [0, 1, 8191, 16_383].flatMap((slot) => space.markersIn(slot))
    return {
      keys,
      slotted: [
        ...slotted,
        space.tagMarkerOf('größe', hashTagForTag('größe')),
        space.tagSignalOf('tag-deleted', 'a', hashTagForTag('a')),
      ],
    }
  })
}

/** Puts recorded keys on an empty node, and reads the sample. */
export function replay(keys: readonly StoredKey[]): Promise<typeof EXPECTED> {
  return onNode(async (open, raw) => {
    for (const { key, base64 } of keys) await raw.set(key, Buffer.from(base64, 'base64'))
    return read(open)
  })
}

async function onNode<R>(use: (open: Open, raw: ReturnType<typeof rawClient>) => Promise<R>): Promise<R> {
  const node = new CacheNode({ port: 0 })
  await node.start()
  const raw = rawClient(node.port)
  const caches: DistributedCache[] = []
  const open: Open = (options) => {
    const cache = new DistributedCache({ nodes: node.address, defaultTtl: CENTURY, operationTimeout: 60, ...options })
    cache.on('error', () => undefined)
    caches.push(cache)
    return cache
  }
  try {
    return await use(open, raw)
  } finally {
    await Promise.all(caches.map((cache) => cache.close()))
    raw.disconnect()
    await node.stop()
  }
}
