import { randomBytes } from 'node:crypto'
import { CacheConfigError, CacheSerializationError } from '@mtaio/exceptions'
import fc from 'fast-check'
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

/** Encrypted and through the envelope, as on a node. */
const storedBy = (encryption: Encryption): StoredEntry =>
  decodeRecord(encodeRecord(encryption.encrypt(KEY, entry), at(0), { key: KEY, owner: 0, depth: 1 }), KEY)

describe('Encryption', () => {
  const one = new Encryption([OLD])

  it.each([',', ', ', ' ', '\n'])('takes all keys of a string that lists them with %j', (separator) => {
    const both = new Encryption([NEW, OLD].map((key) => key.toString('base64')).join(separator))
    expect([...both.secrets].map((secret) => Buffer.from(secret))).toEqual([NEW, OLD])
  })

  it('refuses a list with a key that was cut short', () => {
    expect(() => new Encryption(`${NEW.toString('base64')},abc`)).toThrow(CacheConfigError)
  })

  it('decrypts what it encrypted, which cannot be read on the nodes', () => {
    const there = storedBy(one)
    expect(Buffer.from(there.payload).includes('secret')).toBe(false)
    expect(one.decrypt(KEY, there)).toMatchObject(entry)
  })

  it('encrypts no two values alike', () => {
    const seen = new Set<string>()
    for (let i = 0; i < 100; i++) seen.add(Buffer.from(one.encrypt(KEY, entry).payload).toString('hex'))
    expect(seen.size).toBe(100)
  })

  it('rotates keys: the first encrypts, all decrypt', () => {
    const during = new Encryption([NEW, OLD])
    const after = new Encryption([NEW])
    const [old, fresh] = [storedBy(one), storedBy(during)]
    expect(during.decrypt(KEY, old)).toMatchObject(entry)
    expect(after.decrypt(KEY, fresh)).toMatchObject(entry)
    expect(() => after.decrypt(KEY, old)).toThrow(/`encryption`/)
    expect(() => one.decrypt(KEY, fresh)).toThrow(CacheSerializationError)
  })

  it('refuses a value under another key, or with another lifetime, codec, fingerprint or tags, also by its head', () => {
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

  it('refuses the payload of another value of the same key', () => {
    expect(() => one.decrypt(KEY, { ...storedBy(one), payload: storedBy(one).payload })).toThrow(/was changed/)
  })

  it('law: refuses any change of any bit of payload or seal, and a payload that is cut off', () => {
    const there = storedBy(one)
    const { payload, seal } = there
    fc.assert(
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

  it('seals a new lifetime without the payload, also under an older key, and not for an entry that was changed', () => {
    const during = new Encryption([NEW, OLD])
    const there = storedBy(one)
    const head = { ...there, payload: NO_BYTES }
    const lifetime = { expiresAt: FOREVER, sliding: undefined }
    const seal = during.reseal(KEY, head, { ...head, ...lifetime })
    expect(one.decrypt(KEY, { ...there, ...lifetime, seal })).toMatchObject({ ...entry, ...lifetime })
    const forged = { ...head, tags: [] }
    expect(() => during.reseal(KEY, forged, { ...forged, ...lifetime })).toThrow(/was changed/)
  })

  it('refuses values that are not encrypted, and without keys those that are', () => {
    expect(() => one.decrypt(KEY, entry)).toThrow(/cannot read 'key': .*`namespace`/)
    const none = new Encryption(undefined)
    expect(none.decrypt(KEY, none.encrypt(KEY, entry))).toBe(entry)
    expect(() => none.decrypt(KEY, storedBy(one))).toThrow(/`encryption`/)
  })

  it('refuses an invalid key without showing it', () => {
    const secret = 'c2hvcnQgc2VjcmV0'
    for (const keys of [[], 5, secret, [OLD, secret], [undefined], null]) {
      const making = () => new Encryption(keys as never)
      expect(making).toThrow(CacheConfigError)
      expect(making).not.toThrow(secret)
    }
    expect(one.decrypt(KEY, storedBy(new Encryption(OLD.toString('base64'))))).toMatchObject(entry)
  })
})
