/**
 * The Lua that `APPLY` and `INCREMENT` share.
 *
 * Redis runs a script from its first line on every call, and each function, captured variable, and named field then
 * allocates. The scripts are therefore straight code over arrays, and this folder gives names to their steps,
 * positions, and expressions. A step is pasted into the script, so it shares the script's local variables.
 */
import { INVALIDATION_TTL, MARKER_BYTES } from '../marker.js'

/** A stamp or checksum of 0. */
export const NONE = "'\\0\\0\\0\\0'"

// The positions in a marker's array, which the Lua calls `m`. It begins with the fields of `Marker`, in stored order.
export const SWEEP = 1
export const STAMP = 2
export const CLIENT_ID = 3
export const RUN = 4
export const KEPT_UNTIL = 5
export const NEWEST = 6
export const INVALIDATED = 7
export const DELETED = 8
export const CHANGED = 9
export const SEQUENCE = 10
export const PREFIXED = 11
export const EXPIRATIONS = 12
/** The stored value, or `false` if the marker doesn't exist. */
export const TEXT = 13
/** Whether `SAVE_MARKERS` has to write the marker. */
export const IS_CHANGED = 14
/** Whether a namespace's marker differs from its backup. */
const LACKS_BACKUP = 15
const IS_SPACE = 16
/** The `struct` format of the fields from `SWEEP` to `PREFIXED`. */
const LAYOUT = "'>I4c4I4I4ddddddd'"

// A group's array has two counts, and then the markers. Those that stamp the record come first.
const STAMPING_COUNT = 1
const MARKER_COUNT = 2
export const FIRST = 3
export const GROUP_SIZE = `group[${MARKER_COUNT}]`
export const LAST = `${GROUP_SIZE} + ${FIRST - 1}`
export const LAST_STAMPING = `group[${STAMPING_COUNT}] + ${FIRST - 1}`

/** Tests a bit of `flags` with operators, which cost a fraction of a call to `bit.band`. */
export const has = (flag: number): string => `flags % ${2 * flag} >= ${flag}`
export const lacks = (flag: number): string => `flags % ${2 * flag} < ${flag}`
/** Whether the error text in `refusal` is that of a full Redis, which accepts the write after a `DEL`. */
export const YIELDS_TO_DEL = "string.find(refusal, 'OOM command not allowed', 1, true)"
/**
 * `ttl` as an argument. `%d` is faster than `%.0f`, but it doesn't round, and is limited to 32 bits on some servers.
 */
export const TTL_AS_TEXT = "string.format(ttl < 2147483648 and ttl % 1 == 0 and '%d' or '%.0f', ttl)"

/** The XOR of the 32-bit words in a string, and of the position after it, which `read` also returns. */
const xorOf = (text: string, usualLength: number): string =>
  `bxor(read(#${text} == ${usualLength} and '>${'i'.repeat(usualLength / 4)}' or '>' .. string.rep('i', #${text} / 4), ${text}))`

/**
 * Whether `text` has a marker's length and checksum. The 4 is the general expression, worked out for the usual length.
 */
const IS_MARKER = `text and (#text == ${MARKER_BYTES} or #text > ${MARKER_BYTES} and #text <= 204 and #text % 16 == 12)
    and ${xorOf('text', MARKER_BYTES)} == (#text == ${MARKER_BYTES} and 4 or bxor(#text - 3, #text + 1))`

/**
 * Parses the header of `ARGV[1]` (see `../script-arguments.ts`). `count` is the number of markers, `spares` that of
 * their backups, and `before` that of the keys before the operations' own. `at` is the position to parse next.
 */
export const READ_HEADER = `local call, try, pack, read = redis.call, redis.pcall, struct.pack, struct.unpack
local byte, sub, bxor, FOREVER = string.byte, string.sub, bit.bxor, math.huge
local keys, argv, plan = KEYS, ARGV, ARGV[1]
local atomicity, readsWhole, spaces, spares, count, groupCount, now, reserved, newStamp, run, at =
  read('>BBIIIIddc4I', plan)
local before = count + spares`

/** Sets `stored` to the values of the first keys. Lua limits how many arguments a call can have. */
export const fetchKeys = (howMany: string): string => `local stored
local fetched = ${howMany}
for from = 1, fetched, 4000 do
  local values = call('MGET', unpack(keys, from, from + 3999 < fetched and from + 3999 or fetched))
  if from == 1 then stored = values else for i = 1, #values do stored[from + i - 1] = values[i] end end
end`

/**
 * Decodes the `markers`. A missing or corrupt one falls back to its backup. Failing that, it's recreated in memory with
 * a new stamp, and is only stored if an operation changes it. The placeholders save the array's first resizes.
 */
export const READ_MARKERS = `local markers = {false, false}
for i = 1, count do
  local text, spare, isSpace = stored[i], i <= spares and stored[count + i], i <= spaces
  local lacksCopy = i <= spares and text ~= spare
  if not (${IS_MARKER}) then
    text, lacksCopy = spare, i <= spares
    if not (${IS_MARKER}) then text = false end
  end
  if text then
    local sweep, stamp, writer, ownRun, keptUntil, newest, invalidated, deleted, changed, sequence, prefixed =
      read(${LAYOUT}, text, 5)
    markers[i] = {sweep, stamp, writer, ownRun, keptUntil, newest, invalidated, deleted, changed, sequence, prefixed,
      #text == ${MARKER_BYTES} and '' or sub(text, ${MARKER_BYTES + 1}), text, false, lacksCopy, isSpace}
  else markers[i] = {0, newStamp, 0, run, 0, 0, 0, 0, 0, now * 1000, 0, '', false, false, lacksCopy, isSpace} end
end`

/** Parses the `groups`, and replaces each index in them with its marker. */
export const READ_GROUPS = `local groups, lastSize, layout = {false}, 1, '>HHI'
for g = 1, groupCount do
  local high, low = byte(plan, at + 2, at + 3)
  local size = high * 256 + low
  if size ~= lastSize then lastSize, layout = size, '>HH' .. string.rep('I', size) end
  local group = {read(layout, plan, at)}
  for k = ${FIRST}, ${LAST} do group[k] = markers[group[k]] end
  groups[g], at = group, at + 4 + 4 * size
end`

/** Defines `set`, which writes a key with either `redis.call` or `redis.pcall`. A `ttl` of 0 means forever. */
export const DEFINE_SET = `local lastTtl, lastTtlText
local function set(how, key, value, ttl)
  if ttl == 0 then return how('SET', key, value) end
  if ttl ~= lastTtl then lastTtl, lastTtlText = ttl, ${TTL_AS_TEXT} end
  return how('SET', key, value, 'PX', lastTtlText)
end`

/** Defines `isNewer`, which compares two versions. Lua's `<` on strings depends on the server's locale. */
export const DEFINE_IS_NEWER = `local function isNewer(a, b)
  local aInstant, aHigh, aLow = struct.unpack('>dI4I2', a)
  local bInstant, bHigh, bLow = struct.unpack('>dI4I2', b)
  if aInstant ~= bInstant then return aInstant > bInstant end
  return aHigh > bHigh or aHigh == bHigh and aLow > bLow
end`

/**
 * Extends a marker to cover a TTL, plus a margin, so that the next write needn't change it. That also restores its
 * backup, and cancels a sweep.
 */
export const keep = (m: string, ttl: 'ttl' | typeof INVALIDATION_TTL): string => `do
  local needed = ${ttl === 'ttl' ? 'ttl == 0 and FOREVER or now + ttl' : `now + ${ttl}`}
  if needed > ${m}[${KEPT_UNTIL}] then
    ${m}[${KEPT_UNTIL}], ${m}[${IS_CHANGED}] = needed + ${ttl} / 16 + (${m}[${IS_SPACE}] and ${INVALIDATION_TTL} or 1000), true
  end
  if ${m}[${LACKS_BACKUP}] or ${m}[${SWEEP}] ~= 0 then ${m}[${SWEEP}], ${m}[${IS_CHANGED}] = 0, true end
end`

/**
 * Registers a record's `instant` and `ttl` in the markers of its `group` that stamp it. A namespace's bound on versions
 * is set into the future, so that most writes needn't update it.
 */
export const CLAIM = `for k = ${FIRST}, ${LAST_STAMPING} do
  local m = group[k]
  if instant > m[${NEWEST}] then
    m[${NEWEST}], m[${IS_CHANGED}] = m[${IS_SPACE}] and reserved > instant and reserved or instant, true
  end
  ${keep('m', 'ttl')}
end`

export const SAVE_MARKERS = `for i = 1, count do
  local m = markers[i]
  if m[${IS_CHANGED}] then
    local body = pack(${LAYOUT}, unpack(m, ${SWEEP}, ${PREFIXED})) .. m[${EXPIRATIONS}]
    local text = pack('>I4', ${xorOf('body', MARKER_BYTES - 4)} % 4294967296) .. body
    local left = m[${KEPT_UNTIL}] - now
    local ttl = left == FOREVER and 0 or left < 1000 and 1000 or math.ceil(left)
    m[${TEXT}] = text
    set(call, keys[i], text, ttl)
    if i <= spares then set(call, keys[count + i], text, ttl) end
  end
end`

/** Returns the `answers` of all `steps`, followed by the markers. */
export const RETURN_WITH_MARKERS = `for i = 1, count do answers[steps + i] = markers[i][${TEXT}] end
return answers`
