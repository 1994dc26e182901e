/** JSON serialization for `codec: 'json'`. Clients can read this format regardless of their own `codec` setting. */
import { quoted } from '@mtaio/core/engine'
import { MAX_CONTAINERS } from './encoded.js'

const QUOTE = 0x22
const BACKSLASH = 0x5c
const OPEN_BRACKET = 0x5b
const OPEN_BRACE = 0x7b

/** @throws Error if JSON can't represent the value, such as a function, a BigInt, or a circular reference */
export function toJson(value: unknown): string {
  const text: string | undefined = JSON.stringify(value)
  if (text === undefined) {
    const what = typeof value === 'object' ? 'an object whose toJSON returns nothing' : quoted(value)
    throw new Error(`JSON cannot represent ${what}: store plain data`)
  }
  checkContainers(text)
  return text
}

/** @throws Error if the text isn't valid JSON or has more than `MAX_CONTAINERS` objects and arrays */
export function fromJson(text: string): unknown {
  checkContainers(text)
  return JSON.parse(text)
}

function checkContainers(text: string): void {
  if (text.length <= 2 * MAX_CONTAINERS) return
  let containers = 0
  let isInString = false
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i)
    if (code === BACKSLASH) i++
    else if (code === QUOTE) isInString = !isInString
    else if (!isInString && (code === OPEN_BRACKET || code === OPEN_BRACE)) containers++
  }
  if (containers > MAX_CONTAINERS) throw new Error(`it has more than ${MAX_CONTAINERS} objects`)
}
