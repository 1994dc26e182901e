/** Spells the strings and property names in a key. */

/** Up to this length, a loop finds characters to escape faster than `JSON.stringify` does. */
const SHORT_TEXT = 40
const SPACE = 0x20
const QUOTE = 0x22
const BACKSLASH = 0x5c
const FIRST_SURROGATE = 0xd800

/** Returns the same as `JSON.stringify`, which is several times slower for a name or an ID. */
export function quote(text: string): string {
  return isShortAndPlain(text) ? `"${text}"` : JSON.stringify(text)
}

/** A quick test that passes only strings without surrogates and without anything that JSON escapes. */
export function isShortAndPlain(text: string): boolean {
  if (text.length > SHORT_TEXT) return false
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index)
    if (code < SPACE || code === QUOTE || code === BACKSLASH || code >= FIRST_SURROGATE) return false
  }
  return true
}
