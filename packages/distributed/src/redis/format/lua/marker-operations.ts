/**
 * The parts of `APPLY` (`../scripts.ts`) that run an operation on the last marker of its `group`, or on the log of
 * deleted prefixes. Each sets `answer` if that isn't `done`, and may end early with `break`.
 */
import { HOLDS_ORIGINALS, INVALIDATION_TTL } from '../marker.js'
import { Flag, Opcode, ScriptStatus } from '../script-arguments.js'
import {
  CHANGED,
  CLIENT_ID,
  DELETED,
  EXPIRATIONS,
  FIRST,
  GROUP_SIZE,
  has,
  INVALIDATED,
  IS_CHANGED,
  KEPT_UNTIL,
  keep,
  LAST,
  lacks,
  NEWEST,
  PREFIXED,
  RUN,
  SEQUENCE,
  STAMP,
  SWEEP,
  TEXT,
} from './common.js'

const { done: DONE, immortal: IMMORTAL } = ScriptStatus

/** Numbers a change to the marker `m` with the counter in its group's first marker. */
const COUNT_CHANGE = `local root = group[${FIRST}]
    local number = root[${SEQUENCE}] + 1
    if number < now * 1000 then number = now * 1000 end
    root[${SEQUENCE}], root[${IS_CHANGED}] = number, true
    m[${CHANGED}], m[${IS_CHANGED}] = number, true
    ${keep('root', INVALIDATION_TTL)}
    ${keep('m', INVALIDATION_TTL)}`

/** Adds `instant` to the marker's expirations. It mirrors `withExpiration` in `marker.ts`, which explains how. */
const ADD_EXPIRATION = `local list = m[${EXPIRATIONS}]
      if #list == 128 then list = sub(list, 1, 8) .. pack('>d', 0) .. sub(list, 17) end
      list = list .. pack('>dd', instant, now)
      while #list > 112 do
        local best, least
        for from = 1, #list - 16, 16 do
          local _, earlier, _, later = read('>dddd', list, from)
          local loss = (later - earlier) / (math.abs(now - later) + 1000)
          if not best or loss < least then best, least = from, loss end
        end
        list = sub(list, 1, best - 1) .. sub(list, best + 16, best + 23) .. sub(list, best + 8, best + 15) .. sub(list, best + 32)
      end
      m[${EXPIRATIONS}] = list`

/**
 * Sets and deletes `key`, which notifies near caches. The first signal shows that the server accepts both commands, so
 * the later ones need no TTL. They wait in `signals`, and share one `DEL`.
 */
const SIGNAL = `if signals and #signals < 4000 then signals[#signals + 1] = key
    else
      isFull = forceSet(key, '', 1000) or isFull
      call('DEL', key)
      signals = signals or {}
    end`

export const SEND_SIGNALS = `if signals and signals[1] then
  for i = 1, #signals do call('SET', signals[i], '') end
  call('DEL', unpack(signals))
end`

/**
 * If the invalidation misses newer records, the last bit of its client ID is flipped, so that a resend reports them
 * too.
 */
export const INVALIDATE = `if count == 0 or key ~= keys[1] then
    ${SIGNAL}
  end
  if ${GROUP_SIZE} == 0 then break end
  local m, instant, writer = group[${LAST}], read('>dI4', envelope, 3)
  if instant == m[${INVALIDATED}] and writer == m[${CLIENT_ID}] then break end
  if m[${NEWEST}] >= instant then
    answer = pack('>dI4I2', m[${NEWEST}], 0, 0)
    writer = writer % 2 == 0 and writer + 1 or writer - 1
  end
  if action == ${Opcode.delete} and instant > m[${DELETED}] then m[${DELETED}], m[${IS_CHANGED}] = instant, true end
  if instant > m[${INVALIDATED}] then
    m[${INVALIDATED}], m[${CLIENT_ID}] = instant, writer
    if action == ${Opcode.delete} then m[${EXPIRATIONS}] = ''
    else
      ${ADD_EXPIRATION}
    end
    if answer == ${DONE} then
      m[${NEWEST}] = instant
      if action == ${Opcode.delete} and m[${KEPT_UNTIL}] == FOREVER then m[${KEPT_UNTIL}], answer = 0, ${IMMORTAL} end
    end
    ${COUNT_CHANGE}
  end`

export const LOG_PREFIX = `local log = try('GET', key)
  if type(log) ~= 'string' or #log % 16 ~= 0 then log = '' end
  answer = pack('>d', math.max(ttl, #log > 0 and read('>d', log, #log - 15) + 1 or 0))
  isFull = forceSet(key, sub(log, -16368) .. answer .. envelope, ${INVALIDATION_TTL} + 60000) or isFull`

export const MAINTAIN = `local m, id = group[${LAST}], read('>I4', envelope, 11)
  -- Without spares this is a Redis Cluster, where a load makes sure that its marker exists.
  local mayCreate = action == ${Opcode.markPrefix} and spares > 0 or action == ${Opcode.flagOriginals}
  if not m[${TEXT}] and not mayCreate then break end
  if action == ${Opcode.markPrefix} then
    m[${PREFIXED}] = math.max(m[${PREFIXED}], ttl)
    ${COUNT_CHANGE}
  elseif action == ${Opcode.flagOriginals} and m[${RUN}] ~= ${HOLDS_ORIGINALS} then
    m[${RUN}], m[${IS_CHANGED}] = ${HOLDS_ORIGINALS}, true
    ${keep('m', INVALIDATION_TTL)}
  elseif action == ${Opcode.checkRun} and m[${RUN}] ~= run then
    if m[${RUN}] == 0 and ${lacks(Flag.REPLACES_ANYWAY)} or ${has(Flag.KEEPS_OLDER)} then
      m[${RUN}], m[${IS_CHANGED}] = run, true
    elseif ${lacks(Flag.RESTAMPS)} then call('DEL', keys[1], keys[count + 1])
    else m[${STAMP}], m[${RUN}], m[${IS_CHANGED}] = pack('>I4', read('>I4', m[${STAMP}]) % 4294967295 + 1), run, true end
  elseif action == ${Opcode.beginSweep} and (m[${KEPT_UNTIL}] == FOREVER or ${has(Flag.ANY_TTL)}) then
    m[${SWEEP}], m[${IS_CHANGED}] = id, true
  elseif action == ${Opcode.endSweep} and m[${SWEEP}] == id then
    m[${SWEEP}], m[${KEPT_UNTIL}], m[${IS_CHANGED}] = 0, now + ttl, true
  end
  -- After a DEL, a full server allows the marker to be written.
  if m[${IS_CHANGED}] and key ~= keys[1] then call('DEL', key) end`
