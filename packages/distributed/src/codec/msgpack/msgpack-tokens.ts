/**
 * The MessagePack tokens that this package uses. See https://github.com/msgpack/msgpack/blob/master/spec.md.
 *
 * Objects use msgpackr's record extension, which stored values depend on. The first object with a given list of
 * property names is written as `d4 72 id [names] values…`, and later ones as `id values…`. Record IDs use the tokens
 * 0x40–0x7f, which normally represent small integers.
 */

export const FIRST_RECORD_ID = 0x40
export const RECORD_IDS = 64
/** The tokens from here to `NIL` have a size in their low bits. */
export const FIXMAP = 0x80
export const FIXARRAY = 0x90
export const FIXSTR = 0xa0
export const NIL = 0xc0
export const FALSE = 0xc2
export const TRUE = 0xc3
export const BIN8 = 0xc4
export const BIN16 = 0xc5
export const BIN32 = 0xc6
export const EXT8 = 0xc7
export const EXT16 = 0xc8
export const EXT32 = 0xc9
export const FLOAT64 = 0xcb
export const UINT8 = 0xcc
export const UINT16 = 0xcd
export const UINT32 = 0xce
export const UINT64 = 0xcf
export const INT8 = 0xd0
export const INT16 = 0xd1
export const INT32 = 0xd2
/** Always decodes to a BigInt, because numbers that don't fit in 32 bits are written as floats. */
export const INT64 = 0xd3
export const FIXEXT1 = 0xd4
export const FIXEXT2 = 0xd5
export const FIXEXT4 = 0xd6
export const FIXEXT8 = 0xd7
export const FIXEXT16 = 0xd8
export const STR8 = 0xd9
export const STR16 = 0xda
export const STR32 = 0xdb
export const ARRAY16 = 0xdc
export const ARRAY32 = 0xdd
export const MAP16 = 0xde
export const MAP32 = 0xdf
export const NEGATIVE_FIXINT = 0xe0

export const UNDEFINED_EXTENSION = 0
export const RECORD_EXTENSION = 0x72
export const TIMESTAMP_EXTENSION = 0xff
