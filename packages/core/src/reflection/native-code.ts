/** Matches how engines print a built-in function. No JavaScript source can, because its body wouldn't parse. */
const NATIVE_FUNCTION = /^function (?:(\w+)|[^(]*)\([\w, ]*\) \{\s*\[native code/

/**
 * Returns the name of a built-in function, given its source text, or `undefined` if it's written in JavaScript. A bound
 * function or a proxy also claims to be native code, but its name is `''`.
 */
export function nativeNameIn(source: string): string | undefined {
  const match = NATIVE_FUNCTION.exec(source)
  return match ? (match[1] ?? '') : undefined
}
