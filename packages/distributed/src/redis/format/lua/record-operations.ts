/**
 * The part of `APPLY` (`../scripts.ts`) that runs an operation on a record. Its twin in `embedded/apply-script.ts` has
 * the same steps.
 *
 * Each step either falls through to the next one, or ends the operation with `break`, after setting `answer` if that
 * isn't `done`. `envelope` is the operation's own record, and `head` is the beginning of the stored one.
 */
import {
  CHECKSUM_AT,
  DEPTH_AT,
  EXPIRY_AT,
  FORMAT,
  GAP_FLAGS,
  ROOT_LENGTH_AT,
  STAMP_BYTES,
  STAMPS_AT,
  VERSION_AT,
} from '../envelope.js'
import { Atomicity, Flag, Opcode, ScriptStatus } from '../script-arguments.js'
import { VERSION_BYTES } from '../version.js'
import {
  CHANGED,
  CLAIM,
  FIRST,
  has,
  INVALIDATED,
  LAST,
  LAST_STAMPING,
  lacks,
  NONE,
  STAMP,
  TTL_AS_TEXT,
  YIELDS_TO_DEL,
} from './common.js'

const { done: DONE, older: OLDER, fenced: FENCED, missing: MISSING, full: FULL } = ScriptStatus
/** The last four bits of the version of a forced load's result (`kindOf` in `version.ts`). */
const REFRESH_KIND = 3
/**
 * Lua hashes each string that it builds, so a record that's longer than this gets its stamps in place. Don't lower it:
 * that second command counts as a use, so `allkeys-lfu` then evicts a new tag's marker before its record.
 */
const LONG_RECORD = 1024
/** Lua counts from 1, so a field ends at the offset where the next one begins. */
const VERSION_END = VERSION_AT + VERSION_BYTES

const versionOf = (record: string): string => `sub(${record}, ${VERSION_AT + 1}, ${VERSION_END})`
const checksumOf = (record: string): string => `sub(${record}, ${CHECKSUM_AT + 1}, ${ROOT_LENGTH_AT})`
const isTombstone = (recordFlags: string): string => `${recordFlags} % 2 == 1`
const ENVELOPE_WITH_STAMPS = `sub(envelope, 1, ${STAMPS_AT}) .. stamps .. sub(envelope, ${STAMPS_AT + 1} + #stamps)`
/** `NEEDS_RECORD` and `NEEDS_VALUE` are the highest flags of this script. */
const NEEDS_RECORD_OR_VALUE = `flags >= ${Flag.NEEDS_RECORD}`

const READ_ENVELOPE = "local ownFlags, instant = read('>xBd', envelope)"

/**
 * Sets `head` and its fields, unless the operation doesn't depend on the stored record, or there is none. It fails
 * where it may not read, because any record would replace any other. A patch also needs the stamps, which usually fit
 * in 64 bytes. `heads` keeps what a check has read, because a write to that key usually follows.
 */
const READ_HEAD = `local head, headFormat, headFlags, headInstant
  if action ~= ${Opcode.claim} and (action ~= ${Opcode.check} or expected or ${NEEDS_RECORD_OR_VALUE}) then
    if readsWhole == 1 then head = stored[before + i]
    elseif heads[key] then head = heads[key]
    else
      head = try('GETRANGE', key, '0', action == ${Opcode.patch} and '63' or '${ROOT_LENGTH_AT - 1}')
      if head and head.err then
        if not string.find(head.err, 'WRONGTYPE') then error(head.err) end
        head = false
      end
      if action == ${Opcode.check} then heads[key] = head end
    end
    if head and #head >= ${VERSION_END} then headFormat, headFlags, headInstant = read('>BBd', head) end
    if headFormat ~= ${FORMAT} and headFormat ~= 1 then head = false end
  end`

/**
 * Sets `isThere` if the key already holds this operation's record, as after a resend. Two clients can derive the same
 * version from the same expected version, so a conditional operation also compares checksums.
 */
const IS_ALREADY_THERE = `isThere = action ~= ${Opcode.check} and headInstant == instant and headVersion == ${versionOf('envelope')}
    if isThere and expected and action ~= ${Opcode.remove} and headFormat == ${FORMAT} then
      isThere = ${lacks(Flag.ONCE)} and ${checksumOf('head')} == ${checksumOf('envelope')}
    end`

/**
 * Answers with the stored version if it's newer than the expected one, or else than the operation's own.
 * `OVER_REFRESHES` drops the expectation for a forced load's result. A gap's version says nothing about what wrote it.
 */
const NEWER_VERSION = `local dropsExpected = ${has(Flag.OVER_REFRESHES)} and action ~= ${Opcode.check}
      and byte(head, ${VERSION_END}) % 16 == ${REFRESH_KIND} and headFlags ~= ${GAP_FLAGS}
    local limit = not dropsExpected and expected or ${versionOf('envelope')}
    if not isThere and headVersion ~= limit and isNewer(headVersion, limit) then answer = headVersion break end`

/** An unconditional write over a record with an earlier instant, which is the usual case, has nothing to compare. */
const COMPARE_VERSIONS = `local isThere
  if head and (expected or action ~= ${Opcode.check} and headInstant >= instant) then
    local headVersion = ${versionOf('head')}
    ${IS_ALREADY_THERE}
    ${NEWER_VERSION}
  end`

/** Enforces `NEEDS_RECORD` and `NEEDS_VALUE`. The expiry has 48 bits, and 0 means never. */
const LACKS_REQUIRED_RECORD = `if ${NEEDS_RECORD_OR_VALUE} and not isThere then
    if ${has(Flag.NEEDS_RECORD)} then
      if not head then answer = ${MISSING} break end
      local wasRead, headVersion = action ~= ${Opcode.check} and expected or ${versionOf('envelope')}, ${versionOf('head')}
      if wasRead ~= headVersion and isNewer(wasRead, headVersion) then answer = ${MISSING} break end
    end
    if ${has(Flag.NEEDS_VALUE)} then
      if not head or #head < ${CHECKSUM_AT} or ${isTombstone('headFlags')} then answer = ${MISSING} break end
      local high, low = read('>I2I4', head, ${EXPIRY_AT + 1})
      if high + low > 0 and high * ${2 ** 32} + low <= now then answer = ${MISSING} break end
    end
  end`

/** A new header only fits the very record that it was made for. */
const LACKS_RECORD_TO_PATCH = `if action == ${Opcode.patch} and not isThere and not (headFormat == ${FORMAT} and ${versionOf('head')} == expected) then
    answer = ${MISSING} break
  end`

/**
 * Answers `fenced` if a marker has changed, or was lost, since the read that the operation is based on, and `older` if
 * one has a newer invalidation than the record. The same loop collects the `stamps`.
 */
const IS_FENCED_OR_OLDER = `local stamps, lastStamping = '', ${LAST_STAMPING}
  for k = ${FIRST}, ${LAST} do
    local m = group[k]
    if sequence then
      local seen = sub(plan, seenAt, seenAt + ${STAMP_BYTES - 1})
      if m[${CHANGED}] > sequence or seen ~= ${NONE} and seen ~= m[${STAMP}] then answer = ${FENCED} break end
      seenAt = seenAt + ${STAMP_BYTES}
    end
    if m[${INVALIDATED}] > instant then answer = ${OLDER} end
    if k <= lastStamping then stamps = k == ${FIRST} and m[${STAMP}] or stamps .. m[${STAMP}] end
  end
  if answer == ${FENCED} or answer == ${OLDER} and ${lacks(Flag.REPLACES_ANYWAY)} then break end`

/**
 * Holds back a write that depends on other operations. With `Atomicity.all`, it waits for the second pass, unless it's
 * the only write and comes last, when the batch's outcome is already known.
 */
const MAY_NOT_WRITE = `if atomicity == ${Atomicity.each} then
    if hasFailedCheck or answer ~= ${DONE} then break end
  elseif atomicity == ${Atomicity.all} and pass == 1 then
    needsSecondPass = needsSecondPass or i < steps or not isAllDone or answer ~= ${DONE}
    if needsSecondPass then break end
  end`

/** Replaces part of the stored record, and sets its TTL. The longer way is for users whose ACL lacks these commands. */
const overwrite = (offset: number, bytes: string): string => `local bytes = ${bytes}
    local reply = ttl == 0 and try('PERSIST', key) or try('PEXPIRE', key, ${TTL_AS_TEXT})
    if type(reply) == 'table' or type(try('SETRANGE', key, '${offset}', bytes)) == 'table' then
      local record = call('GET', key)
      isFull = forceSet(key, sub(record, 1, ${offset}) .. bytes .. sub(record, ${offset + 1} + #bytes), ttl) or isFull
    end`

/** A patch keeps the stored stamps, because the record is only valid with them. */
const PATCH = `local depth, tagCount = byte(envelope, ${DEPTH_AT + 1}, ${STAMPS_AT})
    local stampsEnd = ${STAMPS_AT} + ${STAMP_BYTES} * (depth + tagCount)
    if #head < stampsEnd then head = call('GETRANGE', key, '0', stampsEnd - 1) end
    stamps = sub(head, ${STAMPS_AT + 1}, stampsEnd)
    ${overwrite(0, ENVELOPE_WITH_STAMPS)}`

/**
 * Handles the `refusal` of a `record`, as `APPLY` describes. Only a script's first write is refused, so the last step
 * of an atomic batch is then its only write.
 */
const AFTER_REFUSAL = `if atomicity == ${Atomicity.each} then answer = ${FULL} break end
      local isAlone = steps == 1 or atomicity == ${Atomicity.all} and i == steps
      local old = isAlone and try('GET', key)
      local fits = ${YIELDS_TO_DEL} and type(old) == 'string' and #old >= #record
      if fits or isAlone and atomicity == ${Atomicity.none} and ${lacks(Flag.KEEPS_OLDER)} then call('DEL', key) end
      if not fits then error(refusal) end
      set(call, key, record, ttl)`

const STORE = `local isLong = #envelope > ${LONG_RECORD}
    local record = (isLong or ${isTombstone('ownFlags')}) and envelope or ${ENVELOPE_WITH_STAMPS}
    local refusal = set(try, key, record, ttl).err
    if refusal then
      ${AFTER_REFUSAL}
    end
    if isLong and stamps ~= '' and try('SETRANGE', key, '${STAMPS_AT}', stamps) ~= #record then
      set(call, key, ${ENVELOPE_WITH_STAMPS}, ttl)
    end`

/** Shared commits never force a tombstone, because its `DEL` would make a full server accept the other commits. */
const WRITE_RECORD = `if readsWhole == 0 and heads[key] then heads[key] = nil end
  if action == ${Opcode.store} then
    if ${isTombstone('ownFlags')} and ${lacks(Flag.KEEPS_OLDER)} and atomicity ~= ${Atomicity.each} then
      isFull = forceSet(key, envelope, ttl, atomicity == ${Atomicity.none}) or isFull
    elseif isFull and atomicity == ${Atomicity.none} then answer = ${FULL} break
    elseif ${has(Flag.MOVED)} then
      call('RENAME', keys[before + steps + i], key)
      ${overwrite(STAMPS_AT, 'stamps')}
    else
      ${STORE}
    end
  elseif action == ${Opcode.patch} then
    ${PATCH}
  elseif action == ${Opcode.remove} then
    call('DEL', key)
    answer = ${DONE} break
  end`

export const CHANGE = `${READ_ENVELOPE}
  ${READ_HEAD}
  ${COMPARE_VERSIONS}
  ${LACKS_REQUIRED_RECORD}
  ${LACKS_RECORD_TO_PATCH}
  ${IS_FENCED_OR_OLDER}
  if action == ${Opcode.check} then break end
  ${MAY_NOT_WRITE}
  if isThere and action ~= ${Opcode.remove} and ${lacks(Flag.RESTAMPS)} then break end
  ${WRITE_RECORD}
  ${CLAIM}`
