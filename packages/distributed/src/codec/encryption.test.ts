import { randomBytes } from 'node:crypto'
import { CacheConfigError, CacheSerializationError } from '@mtaio/exceptions'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { at, entryWith, FOREVER, flipped, NOW } from '../../test-support/records.js'
import { decodeRecord, encodeRecord, NO_BYTES } from '../redis/format/envelope.js'
import type { StoredEntry } from '../store/cache-store.js'
import { Encryption } from './encryption.js'

const OLD = randomBytes(32)
const NEW = randomBytes(32)
const KEY = 'app:key'

const entry = entryWith({
  codec: 2,
  expiresAt: NOW,
  sliding: { window: 1000, limit: NOW + 5000 },
  tags: ['users', 'a'],
  fingerprint: 'v1',
  payload: new TextEncoder().encode('the secret'),
})

/** Returns the entry as a server would: encrypted, encoded as an envelope, and decoded again. */
const storedBy = (encryption: Encryption): StoredEntry =>
  decodeRecord(encodeRecord(encryption.encrypt(KEY, entry), at(0), { key: KEY, rootLength: 0, depth: 1 }), KEY)

describe('Encryption', () => {
  const one = new Encryption([OLD])

  it.each([',', ', ', ' ', '\n'])('parses a string of keys separated by %j', (separator) => {
    const both = new Encryption([NEW, OLD].map((key) => key.toString('base64')).join(separator))
    expect([...both.secrets].map((secret) => Buffer.from(secret))).toEqual([NEW, OLD])
  })

  it('rejects a key list that contains a truncated key', () => {
    expect(() => new Encryption(`${NEW.toString('base64')},abc`)).toThrow(CacheConfigError)
  })

  it('stores no plaintext, and decrypts back to the original entry', () => {
    const there = storedBy(one)
    expect(Buffer.from(there.payload).includes('secret')).toBe(false)
    expect(one.decrypt(KEY, there)).toMatchObject(entry)
  })

  it('produces a different ciphertext each time for the same value', () => {
    const seen = new Set<string>()
    for (let i = 0; i < 100; i++) seen.add(Buffer.from(one.encrypt(KEY, entry).payload).toString('hex'))
    expect(seen.size).toBe(100)
  })

  it('encrypts with the first key and decrypts with any key, so that keys can be rotated', () => {
    const during = new Encryption([NEW, OLD])
    const after = new Encryption([NEW])
    const [old, fresh] = [storedBy(one), storedBy(during)]
    expect(during.decrypt(KEY, old)).toMatchObject(entry)
    expect(after.decrypt(KEY, fresh)).toMatchObject(entry)
    expect(() => after.decrypt(KEY, old)).toThrow(/`encryption`/)
    expect(() => one.decrypt(KEY, fresh)).toThrow(CacheSerializationError)
  })

  it('rejects an entry whose cache key or metadata was changed, even when reading only the header', () => {
    const there = storedBy(one)
    const forged: [string, Partial<StoredEntry>][] = [
      ['app:other', {}],
      [KEY, { expiresAt: NOW + 1000 }],
      [KEY, { sliding: undefined }],
      [KEY, { sliding: { window: 2000, limit: NOW + 5000 } }],
      [KEY, { sliding: { window: 1000, limit: FOREVER } }],
      [KEY, { codec: 0 }],
      [KEY, { compressed: true }],
      [KEY, { tags: [] }],
      [KEY, { tags: ['users', 'a', 'more'] }],
      [KEY, { tags: ['usersa'] }],
      [KEY, { fingerprint: 'v2' }],
      [KEY, { fingerprint: undefined, tags: ['v1', 'users', 'a'] }],
    ]
    expect(one.verify(KEY, { ...there, payload: NO_BYTES })).toBeDefined()
    for (const [key, fields] of forged) {
      const changed = { ...there, ...fields }
      expect(() => one.decrypt(key, changed), JSON.stringify(fields)).toThrow(CacheSerializationError)
      expect(() => one.verify(key, { ...changed, payload: NO_BYTES })).toThrow(CacheSerializationError)
    }
  })

  it('rejects a payload swapped in from another write of the same key', () => {
    expect(() => one.decrypt(KEY, { ...storedBy(one), payload: storedBy(one).payload })).toThrow(/was changed/)
  })

  it('rejects a truncated payload, and any flipped bit in the payload or authentication tag', async () => {
    const there = storedBy(one)
    const { payload, seal } = there
    await fc.assert(
      fc.property(fc.nat(8 * payload.length - 1), fc.nat(8 * seal!.length - 1), (bit, bitOfSeal) => {
        const changes = [
          { payload: flipped(payload, bit) },
          { payload: payload.slice(0, bit >> 3) },
          { seal: flipped(seal!, bitOfSeal) },
        ]
        for (const each of changes)
          expect(() => one.decrypt(KEY, { ...there, ...each })).toThrow(CacheSerializationError)
      }),
      { numRuns: 300 },
    )
  })

  it('authenticates a new TTL from the header alone, even with an old key, but not a forged header', () => {
    const during = new Encryption([NEW, OLD])
    const there = storedBy(one)
    const header = { ...there, payload: NO_BYTES }
    const lifetime = { expiresAt: FOREVER, sliding: undefined }
    const seal = during.reseal(KEY, header, { ...header, ...lifetime })
    expect(one.decrypt(KEY, { ...there, ...lifetime, seal })).toMatchObject({ ...entry, ...lifetime })
    const forged = { ...header, tags: [] }
    expect(() => during.reseal(KEY, forged, { ...forged, ...lifetime })).toThrow(/was changed/)
  })

  it('rejects unencrypted values when enabled, and encrypted values when disabled', () => {
    expect(() => one.decrypt(KEY, entry)).toThrow(/cannot read 'key': .*`namespace`/)
    const none = new Encryption(undefined)
    expect(none.decrypt(KEY, none.encrypt(KEY, entry))).toBe(entry)
    expect(() => none.decrypt(KEY, storedBy(one))).toThrow(/`encryption`/)
  })

  it('rejects an invalid key without including it in the error', () => {
    const secret = 'c2hvcnQgc2VjcmV0'
    for (const keys of [[], 5, secret, [OLD, secret], [undefined], null]) {
      const making = () => new Encryption(keys as never)
      expect(making).toThrow(CacheConfigError)
      expect(making).not.toThrow(secret)
    }
    expect(one.decrypt(KEY, storedBy(new Encryption(OLD.toString('base64'))))).toMatchObject(entry)
  })
})
