/**
 * Verifies and updates a counter's checksum in Lua, which has no CRC-32. The usual loop calls `bxor` for each byte, and
 * a call costs far more than an operator. Three facts reduce that to about one call per word that has changed:
 *
 * 1. CRC-32 is linear. The checksums of two counters under one key differ by the unseeded CRC of the counters' XOR, so
 *    an intact counter stands in for the key's seed, and equal words at the start cost nothing.
 * 2. For the same reason, the header's CRC and the payload's take one pass, if their ends are aligned.
 * 3. A word is processed by adding it to the register, and then shifting in four zero bytes. The shift is linear too,
 *    so it's the XOR of one table entry per nibble.
 *
 * CRC-32 takes little-endian words, but the scripts only rely on the big-endian formats of `struct`. The register and
 * the table therefore have their bytes reversed.
 */

const POLYNOMIAL = 0xedb88320
const NIBBLES = [0, 1, 2, 3, 4, 5, 6, 7]

function reverseBytes(word: number): number {
  return (word << 24) | ((word & 0xff00) << 8) | ((word >>> 8) & 0xff00) | (word >>> 24)
}

function shiftInFourZeroBytes(reversed: number): number {
  let register = reverseBytes(reversed)
  for (let bit = 0; bit < 32; bit++) register = (register >>> 1) ^ (register & 1 ? POLYNOMIAL : 0)
  return reverseBytes(register)
}

/** For each of the register's nibbles, the shifted register for each of its 16 values. */
const TABLE = NIBBLES.flatMap((nibble) =>
  Array.from({ length: 16 }, (_, value) => shiftInFourZeroBytes(value << (4 * nibble))),
)

/** Defines `shifted`, which returns the terms of the shifted register, for the caller to pass to `bxor`. */
const DEFINE_SHIFTED = `local TABLE = {${TABLE.join(',')}}
  local function shifted(x)
    if x == 0 then return 0 end
    ${NIBBLES.map((nibble) => `local n${nibble} = x % 16${nibble < 7 ? ` x = (x - n${nibble}) / 16` : ''}`).join('\n    ')}
    return ${NIBBLES.map((nibble) => `TABLE[n${nibble} + ${16 * nibble + 1}]`).join(', ')}
  end`

/**
 * Defines `wordsOf`, which returns a counter's seven header words, its two payload words, and its checksum with the
 * bytes reversed. The checksum covers 27 bytes of the header, so the first word has only three. The last word has the
 * byte before the checksum, and the three after it.
 */
const DEFINE_WORDS_OF = `local function wordsOf(counter)
    local start, third, w2, w3, w4, w5, w6, last, s1, s2, s3, s4, counts, tagCount = read('>HBiiiiiBBBBBHB', counter)
    local p1, p2 = read('>ii', counter, #counter - 7)
    return start * 256 + third, w2, w3, w4, w5, w6, (last * 65536 + counts) * 256 + tagCount, p1, p2,
      ((s4 * 256 + s3) * 256 + s2) * 256 + s1
  end`

/**
 * Defines `mismatch(a, b)`, given an intact counter `b` of the same key and length. It returns the XOR of the checksum
 * that `a` has and the one that it should have, with the bytes reversed.
 */
export const DEFINE_MISMATCH = `${DEFINE_SHIFTED}
  ${DEFINE_WORDS_OF}
  function mismatch(a, b)
    local a1, a2, a3, a4, a5, a6, a7, aPayload1, aPayload2, aSum = wordsOf(a)
    local b1, b2, b3, b4, b5, b6, b7, bPayload1, bPayload2, bSum = wordsOf(b)
    local x = a1 == b1 and 0 or bxor(a1, b1)
    x = bxor(a2, b2, shifted(x))
    x = bxor(a3, b3, shifted(x))
    x = bxor(a4, b4, shifted(x))
    x = bxor(a5, b5, shifted(x))
    x = bxor(a6, b6, aPayload1, bPayload1, shifted(x))
    x = bxor(a7, b7, aPayload2, bPayload2, shifted(x))
    return bxor(aSum, bSum, shifted(x))
  end`

/** The four checksum bytes for a counter whose own are still 0. */
export const checksumFor = (counter: string, intact: string): string =>
  `string.reverse(pack('>I4', mismatch(${counter}, ${intact}) % 4294967296))`
