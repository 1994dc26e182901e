import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { at } from '../../../test-support/records.js'
import { matchesGlob } from '../../embedded/glob.js'
import {
  backupMarkerKey,
  formatKeyOf,
  hashTagForTag,
  isBackupMarkerKey,
  KeySpace,
  nodeListKeyOf,
  parseKey,
  spaceAt,
  temporaryKeyFor,
  unusedKeyBeside,
} from './keys.js'
import { SLOT_COUNT, slotOf } from './slot.js'

/** Fragments of Redis key names, glob patterns, and hash tags. */
const PIECES = [
  ...['/', '//', ':', '#', '#//', '+', '{', '}', '{0}', '*', '?', '[', ']', '[a]', '\\', '^', '-', '\n', 'a', 'é'],
  ...['space', 'spare', 'tag', 'tag-deleted', 'clear', 'loading', 'commit', 'prefixes', 'format', 'nodes', 'unused'],
]
const textWithout = (forbidden: RegExp) =>
  fc.string({ unit: fc.constantFrom(...PIECES.filter((piece) => !forbidden.test(piece))), minLength: 1, maxLength: 3 })
/** Keys and tags can be any string. */
const text = textWithout(/^$/)
const path = fc.array(textWithout(/[/:]/), { maxLength: 2 })
const root = textWithout(/\//)
const spaces = fc.tuple(root, path).map(([name, names]) => new KeySpace(name, names))

const matches = (pattern: string, key: string) => matchesGlob(Buffer.from(pattern), Buffer.from(key))

/** Returns a namespace's internal keys, by kind. */
function ownKeysOf(space: KeySpace): Record<string, string> {
  const [marker, slotted] = [space.markers.at(-1)!, space.markersIn(0).at(-1)!]
  const unused = { unused: unusedKeyBeside(marker), unusedInSlot: unusedKeyBeside(slotted) }
  return {
    marker,
    slotted,
    ...unused,
    spare: backupMarkerKey(marker),
    clear: space.clearSignal,
    prefixes: space.prefixLog,
  }
}

/** Returns the Redis keys that a namespace uses for one key or tag. */
function keysFor(space: KeySpace, name: string): Record<string, string> {
  return {
    entry: space.keyOf(name),
    lease: space.leaseOf(name),
    commit: space.commitOf(name),
    waiting: temporaryKeyFor(space.root, space.keyOf(name), at(0)),
    tag: space.tagMarkerOf(name),
    tagInSlot: space.tagMarkerOf(name, hashTagForTag(name)),
    deleted: space.tagSignalOf('tag-deleted', name),
    expired: space.tagSignalOf('tag-expired', name),
    deletedInSlot: space.tagSignalOf('tag-deleted', name, hashTagForTag(name)),
  }
}

describe("a cache's Redis key names", () => {
  it('match the stored format, which later releases must be able to read', () => {
    const space = new KeySpace('mtaio', ['sessions'])
    expect({ ...ownKeysOf(space), ...keysFor(space, 'user:7') }).toMatchInlineSnapshot(`
      {
        "clear": "mtaio//clear/sessions",
        "commit": "mtaio/sessions//commit/user:7",
        "deleted": "mtaio//tag-deleted/sessions:user:7",
        "deletedInSlot": "mtaio//{bvg0}tag-deleted/sessions:user:7",
        "entry": "mtaio/sessions:user:7",
        "expired": "mtaio//tag-expired/sessions:user:7",
        "lease": "mtaio/sessions//loading:user:7",
        "marker": "mtaio#//space/sessions",
        "prefixes": "mtaio#//prefixes/sessions",
        "slotted": "mtaio#//{1bz}space/sessions",
        "spare": "mtaio#//spare/sessions",
        "tag": "mtaio#//tag/sessions:user:7",
        "tagInSlot": "mtaio#//{bvg0}tag/sessions:user:7",
        "unused": "mtaio#//unusedspace/sessions",
        "unusedInSlot": "mtaio#//unused{1bz}space/sessions",
        "waiting": "mtaio+018bcfe568000000000000070000/sessions:user:7",
      }
    `)
  })

  it("never collide and always start with the cache's name, for any key, tag, or namespace", async () => {
    const many = { minLength: 10, maxLength: 10 }
    await fc.assert(
      fc.property(root, fc.array(path, many), fc.array(text, many), (cache, paths, names) => {
        const things = new Map([
          ['format', formatKeyOf(cache)],
          ['nodes', nodeListKeyOf(cache)],
        ])
        for (const space of paths.map((each) => new KeySpace(cache, each))) {
          const note = (keys: Record<string, string>, name?: string) => {
            for (const [kind, key] of Object.entries(keys)) things.set(JSON.stringify([kind, space.names, name]), key)
          }
          note(ownKeysOf(space))
          for (const name of names) note(keysFor(space, name), name)
        }
        const keys = [...things.values()].sort()
        expect(keys.filter((key, i) => key === keys[i + 1])).toEqual([])
        // For ACL rules such as `~mtaio*`.
        expect(keys.filter((key) => !key.startsWith(cache))).toEqual([])
      }),
      { numRuns: 300 },
    )
  })

  it('can be parsed back for entries and invalidation signals, but not for other internal keys', async () => {
    await fc.assert(
      fc.property(spaces, text, (space, name) => {
        const path = space.names.join('/')
        const parsed = Object.entries({ ...ownKeysOf(space), ...keysFor(space, name) }).map(([kind, key]) => [
          kind,
          parseKey(space.root, key),
        ])
        expect(Object.fromEntries(parsed)).toEqual({
          entry: { kind: 'entry', path, name },
          clear: { kind: 'clear', path, name: '' },
          deleted: { kind: 'tag-deleted', path, name },
          deletedInSlot: { kind: 'tag-deleted', path, name },
          expired: { kind: 'tag-expired', path, name },
        })
        expect(spaceAt(space.root, path).names).toEqual(space.names)
        expect(space.nameOf(space.keyOf(name))).toBe(name)
      }),
      { numRuns: 1000 },
    )
  })

  it("aren't confused with those of a cache whose name has the same prefix", () => {
    const [shop, other] = [new KeySpace('shop'), new KeySpace('shop2')]
    for (const key of Object.values({ ...ownKeysOf(other), ...keysFor(other, 'k') })) {
      expect([parseKey('shop', key), shop.nameOf(key)]).toEqual([undefined, undefined])
      expect([shop.contains(key), shop.ownsMarker(key), matches(shop.patternBelow, key)]).toEqual([false, false, false])
    }
  })

  it("can coincide for the caches 'shop' and 'shop:prod', but their root lengths differ", () => {
    const [shop, prod] = [new KeySpace('shop'), new KeySpace('shop:prod')]
    expect(shop.keyOf('prod:k')).toBe(prod.keyOf('k'))
    expect(shop.rootLength).not.toBe(prod.rootLength)
  })

  it('are distinct for the temporary keys of two large records with the same version', () => {
    expect(temporaryKeyFor('c', 'c:a', at(1))).not.toBe(temporaryKeyFor('c', 'c:b', at(1)))
  })
})

describe('a namespace', () => {
  /** Two namespaces in one cache. The second is often nested in the first, or has a similar name. */
  const pairs = fc.tuple(spaces, path, fc.constantFrom('within', 'alike', 'any')).map(([space, more, how]) => {
    const { root, names } = space
    const alike = [...names.slice(0, -1), [...names.slice(-1), ...more, 'a'].join('')]
    const other = new KeySpace(root, { within: [...names, ...more], alike, any: more }[how])
    return { space, other, isWithin: names.every((name, i) => other.names[i] === name) }
  })

  it('recognizes only its own entry and marker keys and those of its nested namespaces', async () => {
    await fc.assert(
      fc.property(pairs, text, ({ space, other, isWithin }, name) => {
        const keys = { ...ownKeysOf(other), ...keysFor(other, name) }
        const kindsWhere = (holds: (key: string) => boolean) => Object.keys(keys).filter((kind) => holds(keys[kind]!))
        const markers = ['marker', 'slotted', 'tag', 'tagInSlot']
        expect([space.contains(keys.entry!), matches(space.patternBelow, keys.entry!)]).toEqual([isWithin, isWithin])
        expect(kindsWhere((key) => space.ownsMarker(key))).toEqual(isWithin ? markers : [])
        expect(kindsWhere((key) => space.isTagMarker(key))).toEqual(['tag', 'tagInSlot'])
        expect(kindsWhere((key) => isBackupMarkerKey(key, space.root))).toEqual(['spare'])
        expect(kindsWhere((key) => matches(space.markerPattern, key))).toEqual(expect.arrayContaining(markers))
      }),
      { numRuns: 1000 },
    )
  })

  it('builds a SCAN pattern that matches only its entries with a prefix, escaping glob characters', async () => {
    await fc.assert(
      fc.property(pairs, text, text, fc.boolean(), ({ space, other }, prefix, rest, isPrefixed) => {
        const name = isPrefixed ? prefix + rest : rest
        expect(matches(space.patternOf(prefix), space.keyOf(name))).toBe(name.startsWith(prefix))
        const others = Object.values({ ...ownKeysOf(other), ...keysFor(other, name) })
        const own = other.path === space.path ? [space.keyOf(name)] : []
        expect(others.filter((key) => matches(space.patternOf(), key))).toEqual(own)
      }),
      { numRuns: 1000 },
    )
  })
})

describe('in a Redis Cluster', () => {
  const plainSpaces = fc.tuple(textWithout(/[/{]/), path).map(([name, names]) => new KeySpace(name, names))

  it('a namespace has a marker key in every hash slot', () => {
    const space = new KeySpace('c')
    const slots = Array.from({ length: SLOT_COUNT }, (_, slot) => slot)
    expect(slots.filter((slot) => slotOf(space.markersIn(slot)[0]!) !== slot)).toEqual([])
  })

  it('all keys in one script call share a slot, even if their names contain braces', async () => {
    const hashTagged = path.map((names) => new KeySpace('{shop}', names))
    await fc.assert(
      fc.property(fc.oneof(plainSpaces, hashTagged), text, (space, name) => {
        const slotsOf = (...keys: string[]) => new Set(keys.map((key) => slotOf(key))).size
        const markers = space.markersIn(slotOf(space.keyOf(name)))
        expect(slotsOf(space.keyOf(name), ...markers, unusedKeyBeside(markers[0]!))).toBe(1)
        const tag = space.tagMarkerOf(name, hashTagForTag(name))
        const signals = (['tag-deleted', 'tag-expired'] as const).map((kind) =>
          space.tagSignalOf(kind, name, hashTagForTag(name)),
        )
        expect(slotsOf(tag, unusedKeyBeside(tag), ...signals)).toBe(1)
      }),
      { numRuns: 1000 },
    )
  })

  it('tag markers are spread across shards, even if the tags share a hash tag', () => {
    const shards = [0, 0, 0, 0]
    const space = new KeySpace('c')
    for (let i = 0; i < 1000; i++)
      shards[slotOf(space.tagMarkerOf(`{user}:${i}`, hashTagForTag(`{user}:${i}`))) >> 12]!++
    expect(Math.min(...shards)).toBeGreaterThan(200)
  })
})
