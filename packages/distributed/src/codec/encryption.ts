/**
 * Encrypts payloads with AES-256-GCM. An attacker who can read the store or its traffic sees keys, tags, and other
 * metadata, but only the length of a payload. One who can write to it can't forge an encrypted value, move it to
 * another key, or change its expiration or tags. Counters aren't encrypted, because servers increment them.
 *
 * An encrypted entry has two parts. The *seal* authenticates its metadata:
 *
 *   seal      secret ID (8 bytes), salt (16), HMAC-SHA-256 of the key, lifetime, tags, and fingerprint (16)
 *   payload   ciphertext, GCM authentication tag (16 bytes)
 *
 * The parts are separate so that changing the TTL only requires a new seal, without re-encrypting. The salt ties them
 * together.
 *
 * Reusing a nonce with the same key breaks GCM, so each value gets its own key, nonce, and seal key. They're derived
 * from the secret and a random salt with HMAC-SHA-512.
 */
import { createCipheriv, createDecipheriv, createHash, createHmac, randomBytes, timingSafeEqual } from 'node:crypto'
import types from 'node:util/types'
import { isRecord } from '@mtaio/core/engine'
import { CacheConfigError, CacheSerializationError } from '@mtaio/exceptions'
import type { StoredEntry } from '../store/cache-store.js'

/**
 * An encryption key: 32 random bytes, either raw or base64-encoded. Generate one with `openssl rand -base64 32`. A
 * string can contain several keys separated by commas or spaces.
 */
export type EncryptionKey = Uint8Array | string

/** The cryptographic keys derived for a single value. */
export interface ValueKeys {
  /**
   * The ID of the user's encryption key, followed by a random salt. These bytes are stored with the entry so that
   * readers can derive the fields below.
   */
  readonly source: Uint8Array
  readonly key: Uint8Array
  readonly nonce: Uint8Array
  readonly sealKey: Uint8Array
}

const CIPHER = 'aes-256-gcm'
/** The length of a base64-encoded key, without padding. */
const BASE64_LENGTH = 43
const ID_BYTES = 8
export const SOURCE_BYTES = ID_BYTES + 16
const TAG_BYTES = 16
const MAC_BYTES = 16

export class Encryption {
  /** The configured secrets by ID. The first one encrypts new values. */
  readonly #secrets = new Map<string, Uint8Array>()

  /**
   * @param keys - The first key encrypts, and any of them can decrypt. `undefined` disables encryption.
   * @throws CacheConfigError for an invalid key. The message never contains the key.
   */
  constructor(keys: EncryptionKey | readonly EncryptionKey[] | undefined) {
    if (isRecord(keys)) {
      throw new CacheConfigError(
        'encryption must be a key or an array of keys, not an object: write [newKey, oldKey]. If you use `acceptPlain`, first rewrite your entries as the upgrade guide shows',
      )
    }
    for (const secret of keys === undefined ? [] : [keys].flat().flatMap(secretsIn)) {
      if (!types.isUint8Array(secret) || secret.length !== 32) {
        throw new CacheConfigError(
          'an encryption key must be 32 bytes, raw or base64-encoded: generate one with `openssl rand -base64 32`',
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

  /**
   * The user's raw encryption keys. They're needed to decrypt entries in the legacy storage format 0, which uses
   * different key IDs.
   */
  get secrets(): Iterable<Uint8Array> {
    return this.#secrets.values()
  }

  /** @param key - The full key, including the cache and namespace names, as in `mtaio/users:7`. */
  encrypt(key: string, entry: StoredEntry): StoredEntry {
    if (!this.isOn) return entry
    const keys = this.newKeys()
    return {
      ...entry,
      seal: computeEntryMac(keys, key, entry),
      payload: encryptBytes(keys, entry.payload, Buffer.from(key)),
    }
  }

  /** @throws CacheSerializationError if `verify` fails or the payload was modified */
  decrypt(key: string, entry: StoredEntry): StoredEntry {
    const keys = this.verify(key, entry)
    if (keys === undefined) return entry
    return { ...entry, seal: undefined, payload: decryptBytes(keys, entry.payload, Buffer.from(key), key) }
  }

  /**
   * Authenticates an entry's metadata, but not its payload. Returns the derived keys if the entry is encrypted.
   *
   * @throws CacheSerializationError if the entry should be encrypted but isn't, was modified, or uses an unknown secret
   */
  verify(key: string, entry: StoredEntry): ValueKeys | undefined {
    const { seal } = entry
    if (seal === undefined) {
      if (!this.isOn) return undefined
      const why =
        'it is not encrypted: a client without `encryption` wrote it; to switch encryption on, start empty in another `namespace`, or if you used `acceptPlain`, rewrite your entries as the upgrade guide shows'
      throw unreadable(key, why)
    }
    const keys = this.keysFrom(seal.subarray(0, SOURCE_BYTES), key)
    if (timingSafeEqual(seal, computeEntryMac(keys, key, entry))) return keys
    throw unreadable(key, CHANGED)
  }

  /**
   * Recomputes the seal (the HMAC that authenticates an entry's metadata) after a TTL change. `changed` is a copy of
   * `entry` with the new TTL.
   *
   * @throws CacheSerializationError if `entry` fails `verify`
   */
  reseal(key: string, entry: StoredEntry, changed: StoredEntry): Uint8Array | undefined {
    const keys = entry.seal && this.verify(key, entry)
    return keys && computeEntryMac(keys, key, changed)
  }

  newKeys(): ValueKeys {
    const [id] = this.#secrets.keys()
    return this.keysFrom(Buffer.concat([Buffer.from(id!, 'hex'), randomBytes(SOURCE_BYTES - ID_BYTES)]), '')
  }

  /**
   * Derives a value's cryptographic keys from `source`, which holds an encryption key ID and a salt.
   *
   * @param key - The cache key, for the error message.
   * @throws CacheSerializationError if this client doesn't have that encryption key
   */
  keysFrom(source: Uint8Array, key: string): ValueKeys {
    const secret = this.#secrets.get(idIn(source))
    if (secret === undefined) {
      throw unreadable(key, 'it is encrypted with a key that this client lacks: add that one to `encryption`')
    }
    const bytes = createHmac('sha512', secret).update(source.subarray(ID_BYTES)).digest()
    return { source, key: bytes.subarray(0, 32), nonce: bytes.subarray(32, 44), sealKey: bytes.subarray(44) }
  }
}

/**
 * Splits a list of keys and decodes each one. A base64 decoder stops at padding, so decoding the whole list would
 * silently drop all keys but the first.
 */
function secretsIn(key: EncryptionKey): Uint8Array[] {
  if (typeof key !== 'string') return [key]
  const parts = key.split(/[,;\s]+|(?<==)(?!=)/).filter((part) => part !== '')
  // If every part is too short to be a key, treat the input as a single key that was wrapped over several lines.
  const isList = parts.some((part) => part.length >= BASE64_LENGTH)
  return (isList ? parts : [key]).map((part) => Buffer.from(part, 'base64'))
}

const CHANGED = 'it was changed, or moved from another key'

/** @param context - Additional data that's authenticated but not encrypted. */
export function encryptBytes({ key, nonce }: ValueKeys, bytes: Uint8Array, context: Uint8Array): Uint8Array {
  const cipher = createCipheriv(CIPHER, key, nonce)
  cipher.setAAD(context)
  const text = cipher.update(bytes)
  cipher.final()
  return Buffer.concat([text, cipher.getAuthTag()])
}

/** @throws CacheSerializationError for the key `name` if the ciphertext or its context was modified */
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

function computeEntryMac({ source, sealKey }: ValueKeys, key: string, entry: StoredEntry): Uint8Array {
  const { codec, compressed, expiresAt, sliding, tags, fingerprint = '' } = entry
  const mac = createHmac('sha256', sealKey)
  // Prefix each part with its length so that different lists can't produce the same HMAC input.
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

/** Returns the encryption key ID at the start of `bytes`, in hexadecimal. */
function idIn(bytes: Uint8Array): string {
  return Buffer.from(bytes.subarray(0, ID_BYTES)).toString('hex')
}

function unreadable(fullKey: string, why: string, cause?: unknown): CacheSerializationError {
  const key = fullKey.slice(fullKey.indexOf(':') + 1)
  return new CacheSerializationError(`cannot read '${key}': ${why}`, { key, cause })
}
