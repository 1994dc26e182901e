/**
 * Whether a key matches a KEYS or SCAN pattern. Supports `*`, `?`, `[a-c]`, `[^a]`, and backslash escapes. It only
 * backtracks to the last `*`, so it takes O(pattern × key) time.
 */
export function matchesGlob(pattern: Uint8Array, key: Uint8Array): boolean {
  let p = 0
  let k = 0
  let star = -1
  let retry = 0
  while (k < key.length) {
    if (pattern[p] === STAR) {
      star = p++
      retry = k
      continue
    }
    const next = p < pattern.length ? matchOne(pattern, p, key[k]!) : -1
    if (next >= 0) {
      p = next
      k++
    } else if (star >= 0) {
      p = star + 1
      k = ++retry
    } else return false
  }
  while (pattern[p] === STAR) p++
  return p >= pattern.length
}

const [STAR, QUESTION, OPEN, CLOSE, BACKSLASH, CARET, DASH] = Buffer.from('*?[]\\^-') as unknown as number[]

/** Matches a byte against the pattern element at `p`. Returns the offset of the next element, or −1 on a mismatch. */
function matchOne(pattern: Uint8Array, p: number, byte: number): number {
  const element = pattern[p]
  if (element === QUESTION) return p + 1
  if (element === OPEN) return matchClass(pattern, p + 1, byte)
  const at = element === BACKSLASH && p + 1 < pattern.length ? p + 1 : p
  return pattern[at] === byte ? at + 1 : -1
}

/**
 * Matches a byte against a character class, starting just after its `[`. An unclosed class extends to the end of the
 * pattern.
 */
function matchClass(pattern: Uint8Array, start: number, byte: number): number {
  const isNegated = pattern[start] === CARET
  let p = isNegated ? start + 1 : start
  let isFound = false
  for (; p < pattern.length && pattern[p] !== CLOSE; p++) {
    if (pattern[p] === BACKSLASH && p + 1 < pattern.length) p++
    else if (pattern[p + 1] === DASH && p + 2 < pattern.length) {
      const [one, other] = [pattern[p]!, pattern[p + 2]!]
      isFound ||= byte >= Math.min(one, other) && byte <= Math.max(one, other)
      p += 2
    }
    isFound ||= pattern[p] === byte
  }
  return isFound !== isNegated ? Math.min(p + 1, pattern.length) : -1
}
