/**
 * Names on the servers. Every key of a cache begins with its name, so that an ACL rule such as `~mtaio*` covers all of them:
 *
 *   mtaio:user:1                 the entry `user:1`
 *   mtaio/sessions:42            the entry `42` of the namespace `sessions`
 *   mtaio//loading:user:1        who loads `user:1` for all clients
 *   mtaio//refreshed:user:1      the latest that has ended of forced loads of `user:1` that overlap
 *   mtaio//replaced:user:1       the latest of those whose result is stored
 *   mtaio//commit/t              which transaction of the hash tag `t` is committing
 *   mtaio#//space/sessions       the marker of the namespace `sessions`
 *   mtaio#//spare/sessions       a copy of it, so that one eviction does not take the whole namespace
 *   mtaio#//tag/sessions:user:7  the marker of its tag `user:7`
 *   mtaio#//prefixes/sessions    its latest `deleteByPrefix` calls
 *   mtaio#//format               which record formats are in use
 *   mtaio#//nodes                the nodes that its clients use
 *   mtaio#//{notes}7             which nodes have missed changes (`note.ts`)
 *   mtaio#//hits                 the hits and misses that its clients report
 *   mtaio#//listeners            exists while near caches listen on the channel `mtaio#//changes`
 *   mtaio//clear/sessions        a signal: set and deleted at once, so that near caches hear of a `clear`
 *   mtaio//tag-deleted:user:7    the same for `deleteByTag`, and `tag-expired` for `expireByTag`
 *   mtaio+18f3…:user:1           a large record on its way to its key
 *
 * Near caches track the prefixes `mtaio:` and `mtaio/`. Markers are outside of these, because ordinary writes change them.
 *
 * In a Redis Cluster a script can only use keys of one slot, and no shard may be needed for all keys. There a namespace has a marker
 * in each slot in which it has entries, `mtaio#//{ab}space/sessions`, and a tag's marker shares a hash tag with its signals.
 *
 * Names of namespaces are never empty and hold neither `/` nor `:`, so no entry is ever named like a key of the cache itself.
 */

import type { RecordPlace } from './envelope.js'
import { murmur3 } from './hash.js'
import { SLOT_COUNT, slotOf } from './slot.js'

export type SignalKind = 'clear' | 'tag-deleted' | 'tag-expired'

/** What a key under the tracked prefixes stands for. `path` is the names of a namespace, joined by `/`. */
export type ParsedKey = { readonly kind: 'entry' | SignalKind; readonly path: string; readonly name: string }

export const TAG_SEED = 0x746167

/** A namespace as it is named on the servers. */
export class KeySpace {
  /** What the keys of its entries begin with, up to the colon. */
  readonly path: string
  /** Its own and those of the namespaces above it, the cache itself first, where keys need not share a slot. */
  readonly markers: readonly string[]
  /** `path` without the name of the cache. */
  readonly #suffix: string
  readonly #suffixes: readonly string[]
  readonly #prefix: string

  /** @param names - of the namespace, from the outermost one inward */
  constructor(
    readonly root: string,
    readonly names: readonly string[] = [],
  ) {
    const suffixes = ['']
    for (const name of names) suffixes.push(`${suffixes.at(-1)}/${name}`)
    this.#suffixes = suffixes
    this.#suffix = suffixes.at(-1)!
    this.path = root + this.#suffix
    this.#prefix = `${this.path}:`
    this.markers = suffixes.map((suffix) => `${root}#//space${suffix}`)
  }

  get owner(): number {
    return this.root.length & 0xff
  }

  keyOf(name: string): string {
    return this.#prefix + name
  }

  placeOf(key: string): RecordPlace {
    return { key, owner: this.owner, depth: this.markers.length }
  }

  /** The name of an entry; `undefined` for keys that are not of this namespace. */
  nameOf(key: string): string | undefined {
    return key.startsWith(this.#prefix) ? key.slice(this.#prefix.length) : undefined
  }

  /** Whether the key is that of an entry of this namespace or of one within it. */
  contains(key: string): boolean {
    return key.startsWith(this.#prefix) || key.startsWith(`${this.path}/`)
  }

  /** `markers` for the entries in one slot of a Redis Cluster. */
  markersIn(slot: number): string[] {
    return this.#suffixes.map((suffix) => `${this.root}#//{${hashTagOf(slot)}}space${suffix}`)
  }

  /** @param hashTag - in a Redis Cluster: `hashTagForTag(tag)` */
  tagMarkerOf(tag: string, hashTag = ''): string {
    return `${this.root}#//${hashTag}tag${this.#suffix}:${tag}`
  }

  tagSignalOf(kind: SignalKind, tag: string, hashTag = ''): string {
    return `${this.root}//${hashTag}${kind}${this.#suffix}:${tag}`
  }

  get clearSignal(): string {
    return `${this.root}//clear${this.#suffix}`
  }

  get prefixLog(): string {
    return `${this.root}#//prefixes${this.#suffix}`
  }

  leaseOf(name: string): string {
    return `${this.path}//loading:${name}`
  }

  refreshedOf(name: string): string {
    return `${this.path}//refreshed:${name}`
  }

  replacedOf(name: string): string {
    return `${this.path}//replaced:${name}`
  }

  /** @param hashTag - what the keys of the transaction have in common */
  commitOf(hashTag: string): string {
    return `${this.path}//commit/${hashTag}`
  }

  /** A pattern for SCAN that matches the entries whose names start with `prefix`. */
  patternOf(prefix = ''): string {
    return `${escapeGlob(this.#prefix + prefix)}*`
  }

  /** A pattern that matches the entries of this namespace and of those within it, and some other keys. */
  get patternBelow(): string {
    return `${escapeGlob(this.path)}[:/]*`
  }

  /** A pattern that matches the markers of the whole cache, and some other keys. */
  get markerPattern(): string {
    return `${escapeGlob(this.root)}#//*`
  }

  /** A pattern that matches its own markers in a Redis Cluster. */
  get slotMarkerPattern(): string {
    return `${escapeGlob(this.root)}#//{*}space${escapeGlob(this.#suffix)}`
  }

  /** Whether the key is a marker of this namespace, of one within it, or of one of their tags. Spares are not. */
  ownsMarker(key: string): boolean {
    const suffix = this.#parseMarker(key)?.[2]
    return suffix !== undefined && `${suffix}/`.startsWith(`${this.#suffix}/`)
  }

  isTagMarker(key: string): boolean {
    return this.#parseMarker(key)?.[1] === 'tag'
  }

  #parseMarker(key: string): RegExpExecArray | null {
    return /^#\/\/(?:\{\w+\})?(space|tag)([^:]*)/.exec(key.slice(this.root.length))
  }
}

/**
 * True if a key that holds no record may be kept by a cache whose name begins with ours. To the cache `shop`, the marker
 * `shop:prod#//space` looks like its entry `prod#//space`.
 *
 * @param name - the key without our prefix
 */
export function mayBeBookkeeping(name: string): boolean {
  return /\/\/|\+[0-9a-f]{28}[:/]/.test(name)
}

/** The key of the spare of a namespace's marker. */
export function spareOf(marker: string): string {
  return marker.replace('#//space', '#//spare')
}

export function isSpare(key: string, root: string): boolean {
  return key.startsWith('#//spare', root.length)
}

/** A key in the slot of a marker that never exists, for steps that need no key of their own. */
export function unusedKeyBeside(marker: string): string {
  return marker.replace('#//', '#//unused')
}

export function formatKeyOf(root: string): string {
  return `${root}#//format`
}

export function nodeListKeyOf(root: string): string {
  return `${root}#//nodes`
}

export function listenersKeyOf(root: string): string {
  return `${root}#//listeners`
}

/** Where writers publish the keys that they change. */
export function channelOf(root: string): string {
  return `${root}#//changes`
}

/** What a key of the cache `root` stands for; `undefined` if it is neither an entry nor a signal. */
export function parseKey(root: string, key: string): ParsedKey | undefined {
  if (!key.startsWith(root)) return undefined
  const rest = key.slice(root.length)
  const entry = /^((?:\/[^/:]+)*):/.exec(rest)
  if (entry !== null) return { kind: 'entry', path: entry[1]!.slice(1), name: rest.slice(entry[0].length) }
  const signal = /^\/\/(?:\{\w+\})?(clear|tag-deleted|tag-expired)((?:\/[^/:]+)*)(?::|$)/.exec(rest)
  if (signal === null) return undefined
  return { kind: signal[1] as SignalKind, path: signal[2]!.slice(1), name: rest.slice(signal[0].length) }
}

/** The namespace that `parseKey` named. */
export function spaceAt(root: string, path: string): KeySpace {
  return new KeySpace(root, path === '' ? [] : path.split('/'))
}

/** Where a large record waits for the script that moves it to its key. Near caches are not told of such keys. */
export function waitingKeyOf(root: string, key: string, version: Uint8Array): string {
  return `${root}+${Buffer.from(version).toString('hex')}${key.slice(root.length)}`
}

export function escapeGlob(text: string): string {
  return text.replace(/[\\*?[\]^-]/g, '\\$&')
}

/** The hash tag that puts the marker and the signals of a tag into one slot. */
export function hashTagForTag(tag: string): string {
  return `{${(murmur3(tag, TAG_SEED) >>> 12).toString(36)}}`
}

let hashTags: readonly string[] | undefined

/** The first number in base 36 that a Redis Cluster places in the slot. Never to be changed: every client must name markers alike. */
function hashTagOf(slot: number): string {
  if (hashTags === undefined) {
    const found = new Array<string>(SLOT_COUNT)
    for (let number = 0, left = SLOT_COUNT; left > 0; number++) {
      const tag = number.toString(36)
      const at = slotOf(tag)
      if (found[at] !== undefined) continue
      found[at] = tag
      left--
    }
    hashTags = found
  }
  return hashTags[slot]!
}
