/**
 * The part of `INCREMENT` (`../scripts.ts`) that increments one counter. `fresh` is the counter to store if none
 * exists, and `record` is the stored one. See `../envelope.ts` for the positions in them, and add 1 for Lua.
 *
 * Each step either falls through to the next one, or ends the operation with `break`, after setting `answer` if that
 * isn't `notANumber`.
 */
import { FORMAT, MIN_TTL, NUMBER_CODEC, STAMPS_AT } from '../envelope.js'
import { Flag, ScriptStatus } from '../script-arguments.js'
import { checksumFor, DEFINE_MISMATCH } from './checksum.js'
import { CLAIM, FIRST, has, INVALIDATED, LAST, NONE, STAMP, YIELDS_TO_DEL } from './common.js'

const { older: OLDER, missing: MISSING, full: FULL } = ScriptStatus
/** The flags of a record that holds a plain number. */
const NUMBER_FLAGS = NUMBER_CODEC << 4

/** Sets the `stamps`, and `invalidated` to the markers' latest invalidation. Answers `older` if that's too recent. */
const IS_OLDER = `local instant, stamps, invalidated = read('>d', fresh, 3), '', 0
  for k = ${FIRST}, ${LAST} do
    local m = group[k]
    if m[${INVALIDATED}] > invalidated then invalidated = m[${INVALIDATED}] end
    stamps = k == ${FIRST} and m[${STAMP}] or stamps .. m[${STAMP}]
  end
  if invalidated > instant then answer = ${OLDER} break end`

/**
 * Nothing is read from a damaged header, because its expiry and version would outlive the call, in the key's TTL and in
 * the markers. The checksum's functions are only defined once a counter needs them.
 */
const IS_DAMAGED = `if #record < ${STAMPS_AT} or byte(record) ~= ${FORMAT} then break end
    if not mismatch then ${DEFINE_MISMATCH} end
    if #record == #fresh and mismatch(record, fresh) ~= 0 then break end`

/**
 * Sets `isKnown` if the record shows what became of the counter, which a gap or an outdated stamp doesn't. Sets
 * `isLive` if it's a current value, which must then be a plain number.
 */
const CLASSIFY = `local recordFlags, recordInstant, staleMinutes, high, low = read('>xBdxxxxxxI2I2I4', record)
    local expiry = high * 4294967296 + low
    if recordFlags % 2 == 1 then isKnown = recordFlags == 1 and recordInstant > 0
    else
      isKnown = sub(record, ${STAMPS_AT + 1}, ${STAMPS_AT} + #stamps) == stamps
      isLive = isKnown and (expiry == 0 or expiry > now) and not (invalidated > recordInstant)
    end
    if isLive and (recordFlags ~= ${NUMBER_FLAGS} or #record ~= #fresh) then break end`

/** Sets a `version` above the record's, and its `instant`. Answers with the record's version if there is none. */
const NEXT_VERSION = `local version = sub(fresh, 3, 16)
    if isLive and ${has(Flag.KEEPS_TIME)} then
      -- See incrementedVersionOf in version.ts.
      local timeHigh, timeLow, step = read('>I2I4I2', record, 3)
      if step % 32768 == 32767 then
        local time = timeHigh * 4294967296 + timeLow + 1
        timeHigh, timeLow, step = math.floor(time / 4294967296), time % 4294967296, step - 32767
      end
      version = pack('>I2I4I2', timeHigh, timeLow, step + 1) .. sub(version, 9)
      instant = read('>d', version)
    end
    if not (instant > recordInstant or isNewer(version, sub(record, 3, 16))) then
      local edition = read('>I2', record, 15) + 1
      -- Skip the kinds that mark a load or an expiry (version.ts).
      edition = edition + math.max(0, 5 - edition % 16)
      if edition > 65535 then answer = sub(record, 3, 16) break end
      version, instant = sub(record, 3, 14) .. pack('>I2', edition), recordInstant
    end`

/** Sets the `sum`, the `lifetime` fields of the header, and the `ttl`. `sum - sum` is 0 for every finite number. */
const ADD_UP = `local base = isLive and record or fresh
    local sum, lifetime = read('>d', fresh, #fresh - 7), sub(base, 17, 24)
    if isLive then
      sum = sum + read('>d', record, #record - 7)
      if sum - sum ~= 0 then break end
      if mode == 'touch' then
        high, low = read('>I2I4', fresh, 19)
        expiry, lifetime = high * 4294967296 + low, sub(record, 17, 18) .. sub(fresh, 19, 24)
      end
      ttl = expiry == 0 and 0 or math.max(${MIN_TTL}, math.ceil(expiry - now) + staleMinutes * 60000)
    end`

const BUILD_COUNTER = `local start = sub(fresh, 1, 2) .. version .. lifetime
    local rest = sub(fresh, 29, ${STAMPS_AT}) .. stamps .. pack('>d', sum)
    counter = start .. ${checksumFor(`start .. ${NONE} .. rest`, 'base')} .. rest`

/**
 * A full Redis refuses a new sum until the old one is deleted, and then accepts every write. It mustn't get new
 * counters that way. In a shared call, a refusal answers `full` instead of failing the other increments.
 */
const STORE_COUNTER = `if isFull and not isLive then answer = ${FULL} break end
  local refusal = set(try, key, counter, ttl).err
  if refusal then
    isFull = true
    if isLive and ${YIELDS_TO_DEL} then call('DEL', key)
    elseif steps > 1 then answer = ${FULL} break end
    set(call, key, counter, ttl)
  end
  if i < steps then written[key] = counter end`

export const INCREMENT_ONE = `${IS_OLDER}
  local record = written[key] or stored[before + i]
  local counter, isLive, isKnown
  if record then
    ${IS_DAMAGED}
    ${CLASSIFY}
    ${NEXT_VERSION}
    ${ADD_UP}
    ${BUILD_COUNTER}
  else counter = sub(fresh, 1, ${STAMPS_AT}) .. stamps .. sub(fresh, -8) end
  if not isLive and mode == 'touch' then break end
  if not isKnown and mode == 'existing' then answer = ${MISSING} break end
  ${STORE_COUNTER}
  ${CLAIM}
  answer = counter`
