/** Lets tests compare whole spellings. */
import { spellArguments } from '../src/keys/argument-key.js'
import type { ClassMarks } from '../src/names/marks.js'

/** Returns the plain key followed by the signature. Two calls share a result only if this is the same for both. */
export function exactKey(args: readonly unknown[], classes: ClassMarks): string {
  const { plain, signature } = spellArguments(args, classes)
  return signature === '' ? plain : `${plain} ${signature}`
}
