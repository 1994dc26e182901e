/** Store contract tests: an entry can be read back unchanged until it expires or is invalidated. */

import { deepStrictEqual as equal, ok } from 'node:assert'
import { FOREVER } from '@mtaio/core/engine'
import { NUMBER } from '../codec/encoded.js'
import type { StoredEntry } from '../store/cache-store.js'
import { type StoreChecks, type StoreClient, TTL } from './store-client.js'

const ODD_TEXTS = ['a\0b', 'a\0c', '\x01', '\x010000', "'; --", '%_*?[', '/:', 'ü😀', '\ufeff', '\u{10ffff}', ' ']

/** Extracts the entry fields that a store must preserve exactly. */
function fieldsOf(entry: StoredEntry | undefined): object | undefined {
  if (entry === undefined) return undefined
  const { codec, compressed, expiresAt, fingerprint, loadedTtl } = entry
  const [payload, seal, tags] = [[...entry.payload], entry.seal && [...entry.seal], [...entry.tags]]
  const sliding = [entry.sliding?.window, entry.sliding?.limit]
  return { codec, compressed, payload, expiresAt, sliding, seal, tags, fingerprint, loadedTtl }
}

async function liveKeys(client: StoreClient, prefix: string): Promise<string[]> {
  const keys = new Set<string>()
  for await (const batch of client.space.scan(prefix, client.call)) for (const key of batch) keys.add(key)
  const values = await Promise.all([...keys].map((key) => client.get(key)))
  return [...keys].filter((_, index) => values[index] !== undefined).sort()
}

export const entryChecks: StoreChecks = {
  'every field of an entry comes back as it was given': async (a, b) => {
    const variants: Partial<StoredEntry>[] = [
      {},
      { payload: new Uint8Array(0), codec: 0 },
      { payload: Uint8Array.from({ length: 20_000 }, (_, index) => index), codec: 15, compressed: true },
      { expiresAt: FOREVER },
      { sliding: { window: TTL, limit: FOREVER } },
      { sliding: { window: TTL, limit: a.after(2 * TTL) }, staleFor: 60_000 },
      { seal: Uint8Array.from({ length: 40 }, (_, index) => index) },
      { tags: ['z', ...ODD_TEXTS, 'a'], fingerprint: 'v2 😀', loadedTtl: 1234 },
    ]
    for (const fields of variants) {
      const entry = a.entry('value', fields)
      await a.space.write('k', entry, a.call)
      const found = await b.read('k')
      equal([fieldsOf(found.entry), found.staleSince, found.error], [fieldsOf(entry), undefined, undefined])
      ok(found.entry!.staleFor >= entry.staleFor, 'staleFor was shortened')
    }
  },

  'keys are any text, and a scan finds those with its prefix in its namespace': async (a, b) => {
    const many = Array.from({ length: 600 }, (_, index) => `many ${index}`)
    await Promise.all([...ODD_TEXTS, ...many].map((key) => a.write(key, `of ${key}`)))
    await a.in('n').write('many inside', 'other')
    for (const key of ODD_TEXTS) equal(await b.get(key), `of ${key}`)
    equal(await liveKeys(b, ''), [...ODD_TEXTS, ...many].sort())
    equal(await liveKeys(b, 'many'), many.sort())
    equal(await liveKeys(b, 'a\0'), ['a\0b', 'a\0c'])
  },

  'an entry is live, then stale since its expiry, then absent': async (a, b, advance) => {
    const expiresAt = a.after(100_000)
    await a.write('k', 'value', { expiresAt, staleFor: 100_000 })
    equal(await b.get('k'), 'value')
    advance(150_000)
    const stale = await b.read('k')
    equal([stale.entry?.expiresAt, stale.staleSince], [expiresAt, expiresAt])
    advance(100_000)
    equal((await b.read('k')).entry, undefined)
  },

  'a second expiration of a tag does not make a stale value younger': async (a, b, advance) => {
    await a.write('k', 'value', { tags: ['t', 'u'] })
    await b.expireTag('t')
    advance(60_000)
    await b.expireTag('t')
    await b.expireTag('u')
    const { entry, staleSince = FOREVER } = await a.read('k')
    ok(entry !== undefined && staleSince < a.after(-50_000), 'staleSince must be the time of the first expiration')
  },

  'remove tells whether the entry was live, and takes a stale one too': async (a, b) => {
    await a.write('live', 'value')
    await a.write('stale', 'value', { tags: ['t'] })
    await a.expireTag('t')
    equal([await b.remove('live'), await b.remove('live'), await b.remove('stale')], [true, false, false])
    equal((await a.read('stale')).entry, undefined)
  },

  'a prefix reports each live entry that it deletes, once': async (a, b) => {
    const keys = Array.from({ length: 600 }, (_, index) => `p${index}`)
    await Promise.all([...keys, 'other'].map((key) => a.write(key, 'value')))
    await a.write('p stale', 'value', { tags: ['t'] })
    await a.expireTag('t')
    equal(await b.deletePrefix('p'), keys.sort())
    equal([await liveKeys(a, ''), (await a.read('p stale')).entry], [['other'], undefined])
  },

  'increment, if the store has it, adds to a number and keeps its expiry': async (a, b) => {
    if (a.space.increment === undefined) return
    const expiresAt = a.after(TTL)
    equal(await a.space.increment('n', 2, expiresAt, a.call), { value: 2, expiresAt })
    equal(await b.space.increment!('n', 0.5, FOREVER, b.call), { value: 2.5, expiresAt })
    const { codec, payload } = (await a.read('n')).entry!
    equal([codec, Buffer.from(payload).readDoubleBE()], [NUMBER, 2.5])
    await a.write('text', '12345678')
    equal([await b.space.increment!('text', 1, expiresAt, b.call), await a.get('text')], [undefined, '12345678'])
  },

  'one client has the lease of a key until it gives it back': async (a, b) => {
    const lease = (client: StoreClient, key = 'k') => client.space.lease(key, TTL, client.call)
    const taken = (await Promise.all([lease(a), lease(b)])).filter((release) => release !== undefined)
    equal(taken.length, 1)
    ok((await lease(b, 'other')) && (await lease(b.in('n'))), 'a lease must not block other keys')
    equal((await a.read('k')).entry, undefined)
    await taken[0]!()
    ok(await lease(b), 'a released lease must be available again')
  },
}
