/**
 * Versions: which of two writes is the newer one. 14 bytes, big endian, compared as unsigned bytes, so that a server's script
 * orders them as this client does:
 *
 *   48-bit ms since the epoch | 16-bit counter | 32-bit writer | 16-bit edition
 *
 * Time and counter come from the writer's `ClusterClock`, and the writer's random bits keep two writers apart.
 *
 * A change that follows from a read gets a *successor* of the version that was read: the same time and counter, and a higher number in
 * the last 48 bits. So it is older than every write and invalidation that the read has not seen. How much higher depends on the kind of
 * change, so that every replica prefers the same one of two concurrent successors, whichever arrives first.
 *
 * The distance between two versions also shows what has happened in between. Renewals and forced loads take steps that are multiples
 * of `GRID`, and that add up to nearly a multiple of `FORCED_LOAD_STEP`. The step of a fill or of any other change does neither.
 */

/** 14 bytes. Never changed once made. */
export type Version = Uint8Array

export const VERSION_BYTES = 14
/**
 * What is derived from a version, weakest first: a new lifetime, a loaded value, the start of a forced load or its result beside other
 * forced loads, and any other change, such as `expire`.
 */
export type Derivation = 'renewal' | 'fill' | 'forced-load' | 'change'

/** Fills of one version are no further apart; the random bits of two writers nearly always are. */
const MAX_SPREAD = 2 ** 20
/** An increment on a server may add as little as 1 to a version, which must not look like a renewal. */
const GRID = 16
/** So large that the steps of many fills and changes, also those of earlier releases, do not add up to it. */
const FORCED_LOAD_STEP = 2 ** 30
/** How far a successor is from its version: `least`, and a random part below `spread` that keeps two successors apart. */
const STEPS: Readonly<Record<Derivation, { readonly least: number; readonly spread: number }>> = {
  // At least 128 renewals in a row stay below a fill.
  renewal: { least: GRID, spread: 2 ** 16 },
  fill: { least: 2 ** 23 + 1, spread: MAX_SPREAD },
  // This step averages `FORCED_LOAD_STEP`, so the steps of many forced loads add up to nearly a multiple of it.
  'forced-load': { least: FORCED_LOAD_STEP - 2 ** 15, spread: 2 ** 16 },
  change: { least: FORCED_LOAD_STEP + 2 ** 25 + 1, spread: MAX_SPREAD },
}
/** The versions that two writers draw in one instant are nearly always further apart than the steps of 1,024 forced loads. */
const MAX_DERIVED_DISTANCE = 1024 * FORCED_LOAD_STEP
export const MAX_COUNTER = 0xffff
const TAIL_RANGE = 2 ** 48
/** Older than every version that a clock gives. */
export const NO_VERSION: Version = new Uint8Array(VERSION_BYTES)

/**
 * Negative when `a` is the older one, positive when it is the newer one, 0 when they are the same.
 *
 * @param atA - where the version stands in `a`
 */
export function compareVersions(a: Uint8Array, b: Uint8Array, atA = 0, atB = 0): number {
  for (let i = 0; i < VERSION_BYTES; i++) {
    const difference = a[atA + i]! - b[atB + i]!
    if (difference !== 0) return difference
  }
  return 0
}

/** The newer one of two, where `undefined` is older than all. */
export function newest(a: Version | undefined, b: Version | undefined): Version | undefined {
  if (a === undefined || b === undefined) return a ?? b
  return compareVersions(a, b) >= 0 ? a : b
}

/** The time of a version, ms since the epoch. @param at - where it stands in `bytes` */
export function timeOf(bytes: Uint8Array, at = 0): number {
  return (bytes[at]! * 0x100 + bytes[at + 1]!) * 0x1_0000_0000 + wordAt(bytes, at + 2)
}

/** Its counter among those of the same millisecond, 0–65535. */
export function counterOf(bytes: Uint8Array, at = 0): number {
  return bytes[at + 6]! * 0x100 + bytes[at + 7]!
}

/** The 32 random bits of the writer. */
export function writerOf(version: Version): number {
  return wordAt(version, 8)
}

/** True if a writer has drawn the version at the time that it shows. Other versions can have been made before their time. */
export function isOfItsTime(version: Version): boolean {
  return counterOf(version) === 0 && version[12] === 0 && version[13] === 0
}

/** Builds a version of its parts; every part must lie in its range. */
export function makeVersion(time: number, counter: number, writer: number, edition = 0): Version {
  const version = new Uint8Array(VERSION_BYTES)
  const high = Math.floor(time / 0x1_0000_0000)
  version[0] = high >>> 8
  version[1] = high
  putWord(version, 2, time)
  version[6] = counter >>> 8
  version[7] = counter
  putWord(version, 8, writer)
  version[12] = edition >>> 8
  version[13] = edition
  return version
}

/**
 * A version newer than `version` and older than any other write after it, for what is derived from it. So a change that was not seen
 * wins over it, on every replica.
 *
 * @param random - a number in [0, 1), which keeps two successors apart
 */
export function successorOf(version: Version, random: number, derivation: Derivation = 'renewal'): Version {
  const { least, spread } = STEPS[derivation]
  const sum = tailOf(version) + least + GRID * Math.floor((random * spread) / GRID)
  const counter = counterOf(version) + Math.floor(sum / TAIL_RANGE)
  const tail = sum % TAIL_RANGE
  return makeVersion(
    timeOf(version) + (counter >>> 16),
    counter & MAX_COUNTER,
    Math.floor(tail / 0x1_0000),
    tail % 0x1_0000,
  )
}

/** Whether `later` is a successor of `earlier`, or of one of its successors. */
export function isDerivedFrom(later: Version, earlier: Version): boolean {
  return instantOf(later) === instantOf(earlier) && tailOf(later) > tailOf(earlier)
}

/** Whether two versions are fills of the same one. */
export function areSiblings(a: Version, b: Version): boolean {
  return instantOf(a) === instantOf(b) && Math.abs(tailOf(a) - tailOf(b)) < MAX_SPREAD
}

/** Whether `later` is near enough to be `earlier` with a new lifetime. All successors that release 1.0.0 makes are that near. */
export function isWithinRenewals(later: Version, earlier: Version): boolean {
  const distance = tailOf(later) - tailOf(earlier)
  return instantOf(later) === instantOf(earlier) && distance > 0 && distance < STEPS.fill.least
}

/** Whether `later` follows from `earlier` by the steps of one or more forced loads, and besides them only by renewals. */
export function isWithinForcedLoads(later: Version, earlier: Version): boolean {
  const distance = tailOf(later) - tailOf(earlier)
  const loads = Math.round(distance / FORCED_LOAD_STEP)
  const isNear = Math.abs(distance - loads * FORCED_LOAD_STEP) < STEPS.fill.least / 2
  return instantOf(later) === instantOf(earlier) && loads > 0 && isNear && distance % GRID === 0
}

/**
 * Whether `later` may follow from `earlier` by renewals and forced loads alone, with more renewals than the two tests above can
 * recognize. It takes `GRID` fills to return to the grid, and they are as far as about 4,000 renewals.
 */
export function mayBeRenewedFrom(later: Version, earlier: Version): boolean {
  const distance = tailOf(later) - tailOf(earlier)
  if (!isDerivedFrom(later, earlier) || distance % GRID !== 0 || distance > MAX_DERIVED_DISTANCE) return false
  return distance < FORCED_LOAD_STEP || distance % FORCED_LOAD_STEP < GRID * STEPS.fill.least
}

/** Writer and edition as one number of 48 bits. */
function tailOf(version: Version): number {
  return writerOf(version) * 0x1_0000 + version[12]! * 0x100 + version[13]!
}

/** 32 bits, big endian. */
export function wordAt(bytes: Uint8Array, at: number): number {
  return ((bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!) >>> 0
}

/** Writes the lower 32 bits of an integer. */
export function putWord(bytes: Uint8Array, at: number, value: number): void {
  bytes[at] = value >>> 24
  bytes[at + 1] = value >>> 16
  bytes[at + 2] = value >>> 8
  bytes[at + 3] = value
}

/** The newest version that is older than `version`, which must not be `NO_VERSION`. */
export function predecessorOf(version: Version): Version {
  const previous = version.slice()
  let at = VERSION_BYTES - 1
  for (; previous[at] === 0; at--) previous[at] = 0xff
  previous[at]!--
  return previous
}

/**
 * The time and counter of a version, as the float64 that has the same eight bytes. Such numbers are in the same order as their
 * versions, and both Lua and JavaScript compare them in one step. Successors of a version have its instant.
 */
export type Instant = number

const instantView = new DataView(new ArrayBuffer(8))

/** @param at - where the version stands in `bytes` */
export function instantOf(bytes: Uint8Array, at = 0): Instant {
  instantView.setUint32(0, wordAt(bytes, at))
  instantView.setUint32(4, wordAt(bytes, at + 4))
  return instantView.getFloat64(0)
}

/** The oldest version of an instant and a writer. */
export function versionAt(instant: Instant, writer = 0): Version {
  const version = new Uint8Array(VERSION_BYTES)
  instantView.setFloat64(0, instant)
  putWord(version, 0, instantView.getUint32(0))
  putWord(version, 4, instantView.getUint32(4))
  putWord(version, 8, writer)
  return version
}

/** A copy of the version at `at`: a version that is kept must not keep a network buffer. */
export function copyVersion(bytes: Uint8Array, at: number): Version {
  const version = new Uint8Array(VERSION_BYTES)
  for (let i = 0; i < VERSION_BYTES; i++) version[i] = bytes[at + i]!
  return version
}
