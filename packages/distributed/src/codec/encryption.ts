/**
 * Encrypts payloads with AES-256-GCM. An attacker who reads a store or its network learns only lengths. One who writes there cannot
 * make up a sealed value, move it to another key, or change its expiry or tags. Counters are not sealed, because servers add to them.
 *
 *   seal      8 bytes id of the secret, 16 salt, 16 of an HMAC-SHA-256 over the key, the lifetime, the tags and the fingerprint
 *   payload   the ciphertext, 16 bytes tag of GCM
 *
 * The seal is apart from the payload, so a new TTL needs a new seal and no new ciphertext. The salt ties the two together.
 *
 * GCM is broken by a nonce that is used twice with one key. So each value has a key and a nonce of its own: HMAC-SHA-512 of a random
 * salt under the secret gives the key, the nonce, and the key of the seal.
 */
import { createCipheriv, createDecipheriv, createHash, createHmac, randomBytes, timingSafeEqual } from 'node:crypto'
import types from 'node:util/types'
import { CacheConfigError, CacheSerializationError } from '@mtaio/exceptions'
import type { StoredEntry } from '../store/cache-store.js'

/** 32 random bytes, or their base64: `openssl rand -base64 32`. A string may list several, separated by commas or spaces. */
export type EncryptionKey = Uint8Array | string

/** The keys of one value. */
export interface ValueKeys {
  /** The id of the secret and the salt, from which they are derived. */
  readonly source: Uint8Array
  readonly key: Uint8Array
  readonly nonce: Uint8Array
  readonly sealKey: Uint8Array
}

const CIPHER = 'aes-256-gcm'
/** The characters of a key in base64, without padding. */
const BASE64_LENGTH = 43
const ID_BYTES = 8
export const SOURCE_BYTES = ID_BYTES + 16
const TAG_BYTES = 16
const MAC_BYTES = 16

export class Encryption {
  /** By their ids. The first one encrypts. */
  readonly #secrets = new Map<string, Uint8Array>()

  /**
   * @param keys - the first encrypts, all of them decrypt; `undefined` leaves entries as they are
   * @throws CacheConfigError for an invalid key; the message does not contain it
   */
  constructor(keys: EncryptionKey | readonly EncryptionKey[] | undefined) {
    for (const secret of keys === undefined ? [] : [keys].flat().flatMap(secretsIn)) {
      if (!types.isUint8Array(secret) || secret.length !== 32) {
        throw new CacheConfigError(
          'an encryption key must have 32 bytes, or be their base64: `openssl rand -base64 32`',
        )
      }
      const digest = createHash('sha256').update('mtaio/key-id').update(secret).digest()
      this.#secrets.set(idIn(digest), Uint8Array.from(secret))
    }
    if (keys !== undefined && this.#secrets.size === 0) throw new CacheConfigError('encryption has no key')
  }

  get isOn(): boolean {
    return this.#secrets.size > 0
  }

  /** For records of format 0, which name their secret in another way. */
  get secrets(): Iterable<Uint8Array> {
    return this.#secrets.values()
  }

  /** @param key - with the names of the cache and its namespaces, as in `mtaio/users:7` */
  encrypt(key: string, entry: StoredEntry): StoredEntry {
    if (!this.isOn) return entry
    const keys = this.newKeys()
    return { ...entry, seal: sealOf(keys, key, entry), payload: encryptBytes(keys, entry.payload, Buffer.from(key)) }
  }

  /** @throws CacheSerializationError as `verify` does, and if the payload was changed */
  decrypt(key: string, entry: StoredEntry): StoredEntry {
    const keys = this.verify(key, entry)
    if (keys === undefined) return entry
    return { ...entry, seal: undefined, payload: decryptBytes(keys, entry.payload, Buffer.from(key), key) }
  }

  /**
   * Checks all of an entry but its payload. Returns its keys, if it is encrypted.
   *
   * @throws CacheSerializationError if it is not encrypted although it has to be, was changed, or its key is missing here
   */
  verify(key: string, entry: StoredEntry): ValueKeys | undefined {
    const { seal } = entry
    if (seal === undefined) {
      if (!this.isOn) return undefined
      const why =
        'it is not encrypted: a client without `encryption` wrote it; use another `namespace` when you switch encryption on'
      throw unreadable(key, why)
    }
    const keys = this.keysFrom(seal.subarray(0, SOURCE_BYTES), key)
    if (timingSafeEqual(seal, sealOf(keys, key, entry))) return keys
    throw unreadable(key, CHANGED)
  }

  /** The seal of `changed`, which is `entry` with another lifetime. @throws CacheSerializationError as `verify` does */
  reseal(key: string, entry: StoredEntry, changed: StoredEntry): Uint8Array | undefined {
    const keys = entry.seal && this.verify(key, entry)
    return keys && sealOf(keys, key, changed)
  }

  newKeys(): ValueKeys {
    const [id] = this.#secrets.keys()
    return this.keysFrom(Buffer.concat([Buffer.from(id!, 'hex'), randomBytes(SOURCE_BYTES - ID_BYTES)]), '')
  }

  /** @throws CacheSerializationError that names `key` if the secret is missing here */
  keysFrom(source: Uint8Array, key: string): ValueKeys {
    const secret = this.#secrets.get(idIn(source))
    if (secret === undefined) {
      throw unreadable(key, 'it is encrypted with a key that this client lacks: add that one to `encryption`')
    }
    const bytes = createHmac('sha512', secret).update(source.subarray(ID_BYTES)).digest()
    return { source, key: bytes.subarray(0, 32), nonce: bytes.subarray(32, 44), sealKey: bytes.subarray(44) }
  }
}

/** Base64 ends at its padding, so a decoder would silently drop the keys after the first. */
function secretsIn(key: EncryptionKey): Uint8Array[] {
  if (typeof key !== 'string') return [key]
  const parts = key.split(/[,;\s]+|(?<==)(?!=)/).filter((part) => part !== '')
  // One key may have been wrapped over several lines.
  const isList = parts.some((part) => part.length >= BASE64_LENGTH)
  return (isList ? parts : [key]).map((part) => Buffer.from(part, 'base64'))
}

const CHANGED = 'it was changed, or moved from another key'

/** @param context - is authenticated, too */
export function encryptBytes({ key, nonce }: ValueKeys, bytes: Uint8Array, context: Uint8Array): Uint8Array {
  const cipher = createCipheriv(CIPHER, key, nonce)
  cipher.setAAD(context)
  const text = cipher.update(bytes)
  cipher.final()
  return Buffer.concat([text, cipher.getAuthTag()])
}

/** @throws CacheSerializationError that names `name` if the bytes or their context were changed */
export function decryptBytes(keys: ValueKeys, bytes: Uint8Array, context: Uint8Array, name: string): Uint8Array {
  try {
    const end = bytes.length - TAG_BYTES
    const decipher = createDecipheriv(CIPHER, keys.key, keys.nonce, { authTagLength: TAG_BYTES })
    decipher.setAAD(context)
    decipher.setAuthTag(bytes.subarray(end))
    const text = decipher.update(bytes.subarray(0, end))
    decipher.final()
    return new Uint8Array(text.buffer, text.byteOffset, text.length)
  } catch (cause) {
    throw unreadable(name, CHANGED, cause)
  }
}

function sealOf({ source, sealKey }: ValueKeys, key: string, entry: StoredEntry): Uint8Array {
  const { codec, compressed, expiresAt, sliding, tags, fingerprint = '' } = entry
  const mac = createHmac('sha256', sealKey)
  // Each with its length, so that no two lists give the same bytes.
  for (const part of [
    key,
    `${[codec, compressed, expiresAt, sliding?.window, sliding?.limit]}`,
    fingerprint,
    ...tags,
  ]) {
    mac.update(`${Buffer.byteLength(part)}:${part}`)
  }
  return Buffer.concat([source, mac.digest().subarray(0, MAC_BYTES)])
}

/** The id of a secret, in hexadecimal. */
function idIn(bytes: Uint8Array): string {
  return Buffer.from(bytes.subarray(0, ID_BYTES)).toString('hex')
}

function unreadable(fullKey: string, why: string, cause?: unknown): CacheSerializationError {
  const key = fullKey.slice(fullKey.indexOf(':') + 1)
  return new CacheSerializationError(`cannot read '${key}': ${why}`, { key, cause })
}
