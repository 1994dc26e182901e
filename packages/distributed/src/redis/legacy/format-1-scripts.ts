/**
 * The Lua scripts that write format 1 records. Their text must not change, because embedded servers recognize them by
 * digest.
 *
 * Versions are bytes 2–15 of an envelope. They're compared as unsigned bytes, because Lua's `<` on strings depends on
 * the server's locale. The first eight are compared as a float64, which is three times faster and gives the same order
 * as long as the first bit is 0. Other applications' values don't have a version, so any record can replace them.
 */

import type { Script } from '../format/scripts.js'
import type { Version } from '../format/version.js'

/**
 * `held` returns an envelope's first 16 bytes. It fails if it isn't allowed to read them, since any record could
 * otherwise replace any other. `newer` compares the versions at the given positions in two strings.
 */
const VERSIONS = `local call, pcall, unpack, byte, sub = redis.call, redis.pcall, struct.unpack, string.byte, string.sub
local keys, argv = KEYS, ARGV
local function newer(a, i, b, j)
  local x, y = unpack('>d', a, i), unpack('>d', b, j)
  if x ~= y then return x > y end
  for k = 8, 13 do
    x, y = byte(a, i + k), byte(b, j + k)
    if x ~= y then return x > y end
  end
  return false
end
local function held(key)
  local head = pcall('GETRANGE', key, '0', '15')
  if #head == 16 and byte(head) == 1 then return head end
  if head.err and not string.find(head.err, 'WRONGTYPE') then error(head.err) end
end
`

/**
 * Stores records unless newer ones exist.
 *
 * `KEYS` lists the invalidation timestamps that the records must not be older than, and then the records' keys.
 * `ARGV[1]` is the number of timestamps, and `ARGV[2]` is the mode:
 *
 * - `'each'` stores every record that it can.
 * - `'all'` stores all records or none.
 * - `'move'` is like `'each'`, for large records already stored under temporary keys. Those keys come last in `KEYS`,
 *   and only each envelope's first 16 bytes are passed. Redis takes 1.4 ms to pass a megabyte to a script, because Lua
 *   hashes every byte.
 *
 * Three lists follow, each with one item per record:
 *
 * - The envelopes. In `'all'` mode, `''` only checks the key.
 * - The server TTLs in milliseconds. `'0'` means no expiration, and `'-1'` deletes the key without storing anything.
 * - The newest 14-byte version that each key may already hold. `''` means the envelope's own version.
 *
 * Each argument costs server time, so if all records have the same TTL and no expected version, only that TTL follows
 * the envelopes.
 *
 * Returns 1 if everything was stored. Otherwise, it returns an array with either 1 or the conflicting 14-byte version
 * for each record. A timestamp's version is followed by `t`.
 *
 * The script is idempotent: a record that already exists counts as stored. An existing tombstone isn't rewritten,
 * because clients send all timestamps on each new connection, and near caches would drop the affected entries.
 *
 * A full server (`noeviction`) rejects a script's first write if it might need memory, so a tombstone is preceded by a
 * DEL, which doesn't. If a single value is rejected in `'each'` mode, the older value is deleted, because other
 * replicas may have the new one. The new value then takes its place, unless it's larger.
 */
export const SET_IF_NEWER: Script = {
  text: `${VERSIONS}local count, each, move, newest = tonumber(argv[1]), argv[2] ~= 'all', argv[2] == 'move'
local records = (#keys - count) / (move and 2 or 1)
for i = 1, count do
  local head = held(keys[i])
  if head and (not newest or newer(head, 3, newest, 3)) then newest = head end
end
local shared = #argv == 3 + records and argv[3 + records]
local function write(i, head)
  local key, envelope, ttl = keys[count + i], argv[2 + i], shared or argv[2 + records + i]
  if envelope == '' then return end
  if ttl == '-1' then return call('DEL', key) end
  if byte(envelope, 2) % 2 == 1 then
    if head == sub(envelope, 1, 16) then return end
    call('DEL', key)
  end
  if move then
    call('RENAME', keys[count + records + i], key)
    return ttl == '0' and call('PERSIST', key) or call('PEXPIRE', key, ttl)
  end
  local reply = ttl == '0' and pcall('SET', key, envelope) or pcall('SET', key, envelope, 'PX', ttl)
  if not reply.err then return end
  if each and records == 1 then
    local old = pcall('GET', key)
    call('DEL', key)
    if type(old) == 'string' and #old >= #envelope then return write(i) end
  end
  error(reply.err)
end
local conflicts
for i = 1, records do
  local envelope, expected = argv[2 + i], shared and '' or argv[2 + 2 * records + i]
  local head, conflict = held(keys[count + i])
  if expected == '' then conflict = head and newer(head, 3, envelope, 3)
  else conflict = head and newer(head, 3, expected, 1) and sub(head, 3) ~= sub(envelope, 3, 16) end
  if conflict then conflict = sub(head, 3)
  elseif newest and envelope ~= '' and newer(newest, 3, envelope, 3) then conflict = sub(newest, 3) .. 't' end
  if conflict then
    conflicts = conflicts or {}
    conflicts[i] = conflict
  elseif each then write(i, head) end
end
if conflicts then
  for i = 1, records do conflicts[i] = conflicts[i] or 1 end
  return conflicts
end
if not each then
  for i = 1, records do write(i) end
end
return 1
`,
  sha1: 'b954bd6b3a896cd68b31801c53855bdbeb580a0f',
}

/**
 * Like `SET_IF_NEWER`, but also recognizes the versions of format 2 records. Clients briefly write both formats during
 * a migration, and a conditional write must not overlook a newer record in the other format. Format 1 embedded servers
 * don't have this script, but they don't have format 2 records either.
 */
export const SET_IF_NEWEST: Script = {
  text: SET_IF_NEWER.text.replace('byte(head) == 1', '(byte(head) == 1 or byte(head) == 2)'),
  sha1: '20ac526e5eee9be09ee053a52b2e8b4eefe0885a',
}

/** The input to `SET_IF_NEWER` for one key. */
export interface ConditionalWrite {
  readonly envelope: Uint8Array | ''
  /** In milliseconds. */
  readonly ttl: number
  readonly expected?: Version | undefined
}

/** The arguments of `SET_IF_NEWER`. @param timestamps - how many of its keys are timestamps */
export function argumentsOf(
  timestamps: number,
  mode: 'each' | 'all' | 'move',
  writes: readonly ConditionalWrite[],
): (string | Uint8Array)[] {
  const args = [String(timestamps), mode, ...writes.map(({ envelope }) => envelope)]
  const ttl = writes[0]?.ttl
  if (writes.every((write) => write.ttl === ttl && write.expected === undefined)) return [...args, String(ttl)]
  return [...args, ...writes.map((write) => String(write.ttl)), ...writes.map(({ expected = '' }) => expected)]
}

/**
 * Increments a number atomically.
 *
 * `KEYS[1]` is the record's key, and the other keys are the invalidation timestamps that apply to it. `ARGV` holds:
 *
 * 1. A new version.
 * 2. The amount to add.
 * 3. The current time, in milliseconds since the epoch.
 * 4. When a new record expires, in milliseconds since the epoch, or `'0'` for never.
 * 5. A new record's server TTL in milliseconds, or `'0'` for none.
 * 6. The seed for the record's checksum.
 * 7. A version up to which records count as absent, or `''`.
 * 8. `'existing'` to avoid creating a counter if there's no record.
 *
 * Returns the stored 36-byte envelope, whose payload is a float64. An existing number keeps its expiration time. If
 * nothing was changed, it returns one of these instead:
 *
 * - A timestamp's 14-byte version, if the new version is older.
 * - 0, if the value isn't a plain number (it's another type, NaN, tagged, or encrypted).
 * - 1, if there's no record to add to.
 *
 * A full server rejects the new sum until the old one is deleted.
 */
export const INCREMENT_FORMAT_1: Script = {
  text: `${VERSIONS}local T = {[0] = 0, 0x1db71064, 0x3b6e20c8, 0x26d930ac, 0x76dc4190, 0x6b6b51f4, 0x4db26158, 0x5005713c,
  0xedb88320, 0xf00f9344, 0xd6d6a3e8, 0xcb61b38c, 0x9b64c2b0, 0x86d3d2d4, 0xa00ae278, 0xbdbdf21c}
local function checksum(bytes, seed)
  local rest = bit.bnot(seed)
  for i = 1, #bytes do
    rest = bit.bxor(rest, byte(bytes, i))
    rest = bit.bxor(bit.rshift(rest, 4), T[bit.band(rest, 15)])
    rest = bit.bxor(bit.rshift(rest, 4), T[bit.band(rest, 15)])
  end
  return bit.bnot(rest) % 4294967296
end
local own, now, dead = argv[1], tonumber(argv[3]), argv[7]
for i = 2, #keys do
  local head = held(keys[i])
  if head and (dead == '' or newer(head, 3, dead, 1)) then dead = sub(head, 3) end
end
if dead ~= '' and newer(dead, 1, own, 1) then return dead end
local record = pcall('GET', keys[1])
if not record and argv[8] == 'existing' then return 1 end
local sum, left, head, is_new = tonumber(argv[2]), tonumber(argv[5]), nil, true
if record then
  if type(record) ~= 'string' or #record < 28 or byte(record, 1) ~= 1 then return 0 end
  local version, flags = sub(record, 3, 16), byte(record, 2)
  local expiry = 0
  for i = 19, 24 do expiry = expiry * 256 + byte(record, i) end
  local is_live = flags % 2 == 0 and (expiry == 0 or expiry > now) and (dead == '' or newer(record, 3, dead, 1))
  if is_live and (flags ~= 64 or #record ~= 36) then return 0 end
  if not newer(own, 1, version, 1) then
    local edition = byte(version, 13) * 256 + byte(version, 14) + 1
    if edition > 65535 then return version end
    own = sub(version, 1, 12) .. string.char(math.floor(edition / 256), edition % 256)
  end
  if is_live then
    sum = sum + unpack('>d', record, 25)
    if sum - sum ~= 0 then return 0 end
    head = string.char(1, 64) .. own .. sub(record, 17, 24)
    left = expiry == 0 and 0 or expiry - now
    is_new = false
  end
end
if is_new then
  local expiry = tonumber(argv[4])
  head = string.char(1, 64) .. own .. string.char(0, 0) ..
    struct.pack('>I2I4', math.floor(expiry / 4294967296), expiry % 4294967296)
end
local stored = head .. struct.pack('>d', sum)
stored = stored .. struct.pack('>I4', checksum(stored, tonumber(argv[6])))
if not is_new then
  if not pcall('SET', keys[1], stored, 'KEEPTTL').err then return stored end
  call('DEL', keys[1])
end
if left == 0 then call('SET', keys[1], stored)
else call('SET', keys[1], stored, 'PX', left) end
return stored
`,
  sha1: 'baa9d5d8088696384e1c2102817f5f6dcdf1e9bc',
}
